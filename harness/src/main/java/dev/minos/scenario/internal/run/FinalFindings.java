package dev.minos.scenario.internal.run;

import dev.minos.scenario.Check;
import dev.minos.scenario.Clause;
import dev.minos.scenario.Observations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ReadBack;
import dev.minos.scenario.internal.reuse.Rereads;
import dev.minos.scenario.internal.verdict.Checks;
import dev.minos.scenario.internal.verdict.LivenessViolation;
import dev.minos.scenario.internal.verdict.LossProof;
import dev.minos.scenario.internal.verdict.Thrown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Collects the results of the {@link FinalChecks}. A check counts as not made until it has ended. Belongs to one thread. */
final class FinalFindings {
    static final String INTERRUPTED = "the run was interrupted";

    private final Scenario scenario;
    private final ClientContext context;
    private final LongSupplier clock;
    private final long fromNanos;
    /** By check, what the store did not do in time. */
    private final Map<String, List<LivenessViolation>> late = new LinkedHashMap<>();

    private final Set<String> ended = new HashSet<>();
    private final Map<String, String> obstacles = new HashMap<>();
    private String whyNotEnded = "an earlier check had failed";
    private Observations found = Observations.NONE;
    private Observations otherReads = Observations.NONE;
    private @Nullable Check durability;

    FinalFindings(Scenario scenario, ClientContext context, LongSupplier clock) {
        this.scenario = scenario;
        this.context = context;
        this.clock = clock;
        this.fromNanos = clock.getAsLong();
        List.of(Checks.FINAL_WRITES, Checks.FINAL_READS, Checks.CONVERGENCE)
                .forEach(check -> late.put(check, new ArrayList<>()));
    }

    /** A check has ended. That counts only if no earlier failure has cut its time short. */
    void made(String check, @Nullable String obstacle) {
        if (isInTime()) {
            ended.add(check);
        }
        obstacles.compute(check, (same, earlier) -> earlier == null ? obstacle : earlier);
    }

    boolean isInTime() {
        return late.values().stream().allMatch(List::isEmpty);
    }

    /** Failures of reads, each of which belongs to the check that its meaning names. */
    void late(List<String> failures) {
        for (String failure : failures) {
            late(
                    context.reason(failure).kind() == Clause.Kind.DIVERGED ? Checks.CONVERGENCE : Checks.FINAL_READS,
                    List.of(failure));
        }
    }

    void late(String check, List<String> failures) {
        failures.forEach(failure -> late.computeIfAbsent(check, none -> new ArrayList<>())
                .add(new LivenessViolation(context.reason(failure), fromNanos, clock.getAsLong())));
    }

    /** All but the lost writes. */
    void read(ReadBack.Result read) {
        late(context.failures(read));
        String violation = read.violation();
        if (violation != null && !read.lost().isEmpty()) {
            obstacles.put(Checks.OTHER_READS, "writes were lost, and " + violation);
        } else if (violation != null) {
            otherReads(Observations.of(List.of(Clause.Kind.OTHER.saying(violation)), List.of()));
        }
        if (!read.unread().isEmpty() && !context.isDecided()) {
            String why = "not every key was read at every node (" + String.join(", ", read.unread()) + ")";
            obstacles.put(Checks.FINAL_READS, why);
            obstacles.put(Checks.CONVERGENCE, why);
        }
    }

    /** A store that withholds keys has not passed. Keys that Minos had no time for leave only this check open. */
    void durability(ReadBack.@Nullable Result read, @Nullable String limitation) {
        String obstacle = limitation;
        if (read != null && !read.undecided().isEmpty()) {
            int count = read.undecided().size();
            obstacle = "the acknowledged writes to " + count + (count == 1 ? " key" : " keys")
                    + (read.isWithheld() ? " could not be read back" : " were not read back, for lack of time");
            if (read.isWithheld() && !context.isDecided() && !LossProof.isIntended(scenario, context.workload())) {
                add(Observations.of(List.of(), List.of(Clause.Kind.OTHER.saying(obstacle))));
            }
        }
        durability = Checks.of(
                Checks.DURABILITY,
                "",
                read == null || read.lost().isEmpty() ? null : read.lost().sentence(),
                obstacle);
    }

    void earlierKeys(Rereads rereads) {
        late(rereads.lagging().stream()
                .map(replica -> context.meaning(Clause.Kind.DIVERGED, replica))
                .toList());
        Observations wrong = Observations.of(
                rereads.violations().stream()
                        .map(Clause.Kind.CHANGED_KEY::saying)
                        .toList(),
                rereads.unread().stream().map(Clause.Kind.OTHER::saying).toList());
        otherReads(wrong);
    }

    void threw(Throwable thrown) {
        whyNotEnded = "the final reads of the workload '"
                + context.workload().kind().word() + "' threw " + Thrown.text(thrown);
        add(new Observations(List.of(), List.of(whyNotEnded), List.of(), false, ""));
    }

    /** What is wrong with reads outside the history. */
    void otherReads(Observations wrong) {
        otherReads = otherReads.and(wrong);
    }

    private void add(Observations more) {
        found = found.and(more);
    }

    /** The nodes have not had their time, so what they did not do proves nothing. */
    void cutShort(String why) {
        whyNotEnded = why;
        ended.clear();
        late.values().forEach(List::clear);
    }

    /** @param judge says what missed deadlines mean in this run */
    Observations observations(Function<List<LivenessViolation>, Observations> judge) throws InterruptedException {
        // A signal that ends the testbed ends its nodes too, perhaps a moment earlier.
        if (!isInTime() && context.state().interruptedSoon()) {
            cutShort(INTERRUPTED);
        }
        Observations all = Observations.NONE;
        for (Map.Entry<String, List<LivenessViolation>> check : late.entrySet()) {
            all = all.and(Checks.listed(
                    check.getKey(),
                    judge.apply(check.getValue()),
                    ended.contains(check.getKey()) ? obstacles.get(check.getKey()) : whyNotEnded));
        }
        if (context.otherReads().hasReads() || !otherReads.equals(Observations.NONE)) {
            all = all.and(Checks.listed(
                    Checks.OTHER_READS,
                    otherReads,
                    durability == null ? whyNotEnded : obstacles.get(Checks.OTHER_READS)));
        }
        return all.and(Checks.listing(
                        List.of(durability == null ? Checks.of(Checks.DURABILITY, "", null, whyNotEnded) : durability)))
                .and(found);
    }
}
