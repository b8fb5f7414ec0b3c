package dev.minos.search.generate;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Target;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.scenario.internal.execute.data.ValueLimits;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.system.internal.spi.Range;
import dev.minos.system.internal.spi.ValueSize;
import java.util.Objects;

/**
 * Draws the data of one workload in an episode. Each choice takes its turns anew for each kind of workload, with and
 * without restarts, so that each of its options soon meets all of those.
 */
public record DataChoices(DrawContext context, Strategy.Draft draft, Pairs.Kind kind) {
    /** A value of this size crosses a page. */
    private static final int PAGE = 9 << 10;

    private static final int SHORTEST = 32;
    private static final int BYTES_PER_SECOND = 2 << 20;

    /** Draws every key that the workload declares, within what the traffic allows. */
    Scenario of(Scenario clients) {
        WorkloadKind workload = clients.workload().kind();
        Scenario drawn = clients;
        int steps = 0;
        for (Range declared : workload.ranges()) {
            String key = declared.key();
            boolean isOptional =
                    workload.settingKeys().contains(key) && !workload.settings().containsKey(key);
            if (draft.traffic().keeps(key) || (isOptional && !uses(key, Decay.STRONG))) {
                continue;
            }
            int value = draw(draft.traffic().narrowed(declared, kind));
            steps = key.equals(Data.MAX_STEPS) ? value : steps;
            // Long transactions on a few keys would do little but deadlock.
            int least = key.equals("keys") && value > 1 ? (draft.traffic().saturates() ? steps : 2 * steps) : 0;
            drawn = Data.with(drawn, key, Math.max(least, value));
        }
        return drawn;
    }

    /** Returns the largest value in bytes, if the store takes it, or 0 for values without padding. */
    int valueBytes(Workload clients) {
        TrafficProfile traffic = draft.traffic();
        // Values beyond a page would spoil the timing of elections, or the rate of writes.
        boolean isQuick =
                traffic == TrafficProfile.SPREAD || traffic == TrafficProfile.FILLING || mayLeaveANodeBehind();
        if (traffic == TrafficProfile.IMPATIENT
                || traffic.saturates()
                || wouldResendTooOften()
                || !uses("padding " + isQuick, isQuick ? Decay.STRONG : 1)) {
            return 0;
        }
        int bytes = isQuick
                ? PAGE
                : draw(Objects.requireNonNull(
                        WorkloadReader.ranges(clients.kind()).get(ValueSize.KEY)));
        // Each snapshot may copy all keys, and a closed loop writes thousands of them.
        int all = context.cluster().snapshotsOften() ? 2 << 20 : 32 << 20;
        boolean writesOnce = "1".equals(clients.kind().settings().get(Data.WRITES_PER_KEY));
        int keys = clients.groups().get(0).rate() == 0 ? 10_000 : writesOnce ? 200 : 20;
        return Math.min(writesOnce ? Math.max(PAGE, bytes) : bytes, all / Math.max(keys, clients.keys()));
    }

    /** Pads values to at most so many bytes, as far as the store takes them. Every third episode has one fixed size. */
    public static Scenario padded(Scenario fitted, int bytes, ValueLimits limits) {
        int most = bytes == 0 ? 0 : Math.min(bytes, limits.largest(fitted.workload()));
        if (most == 0) {
            return fitted;
        }
        Scenario slowed = bytes > 2 * PAGE ? Workloads.scaled(fitted, 0.4) : fitted;
        int fixed = Math.min(most, BYTES_PER_SECOND / Math.max(1, Workloads.rate(slowed)));
        return fitted.seedOr(1) % 3 == 0
                ? Data.withValueSize(slowed, fixed, fixed)
                : Data.withValueSize(slowed, SHORTEST, most);
    }

    /** Returns whether it leaves so much data that later episodes on its cluster would be slow. */
    public static boolean isBulky(Scenario fitted) {
        return fitted.workload().kind().valueSize().most() > 2 * PAGE;
    }

    /**
     * Returns whether padded values could keep a node from catching up. A store may resend what a node has missed with
     * every heartbeat. If the search has made heartbeats more frequent and a link fault deposes the leader, padded values arrive faster than that node
     * can reject them, and it never catches up. A follower that only lags by many writes has nothing to reject.
     */
    private boolean wouldResendTooOften() {
        boolean isLag = draft.traffic() == TrafficProfile.FILLING && draft.waitsForManyWrites();
        return context.cluster().hasShortenedTimeouts()
                && !isLag
                && draft.steps().stream()
                        .anyMatch(step -> FaultKind.of(step.fault()).impact().isOnLinks());
    }

    /**
     * Returns whether the faults may leave a node behind. With shortened timeouts, any fault at a part of the cluster
     * may depose its leader, though for a shorter time than a fault of links.
     */
    private boolean mayLeaveANodeBehind() {
        return context.cluster().hasShortenedTimeouts()
                && context.size() > 1
                && draft.steps().stream()
                        .anyMatch(step -> !step.fault().targets().contains(Target.Role.ALL));
    }

    private boolean restarts() {
        return draft.steps().stream()
                .anyMatch(step -> FaultKind.of(step.fault()).impact().restartsNodes());
    }

    /**
     * Draws whether the workload uses an optional feature. Lasting traffic mostly has the optional features, since
     * retired and padded keys fill pages that stay untouched.
     */
    private boolean uses(String feature, double odds) {
        boolean lasts = draft.traffic() == TrafficProfile.LASTING;
        boolean hasErrors = draft.steps().stream()
                .anyMatch(step -> FaultKind.of(step.fault()).impact() == Impact.MAY_END);
        double ratio = !lasts ? odds : 1 / (hasErrors ? Decay.RARE : Decay.HALF);
        return !context.choices().either(subject("without " + feature + " at " + ratio), ratio);
    }

    private int draw(Range range) {
        return context.choices().within(subject(range.key() + " to " + range.most()), range);
    }

    private String subject(String choice) {
        return choice + " of " + kind + (restarts() ? " with restarts" : "");
    }
}
