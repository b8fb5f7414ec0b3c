package dev.minos.search.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.explain.FaultWords;
import dev.minos.scenario.internal.judge.failure.CrashKey;
import dev.minos.scenario.internal.record.MinosVersion;
import dev.minos.scenario.internal.shrink.Rate;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.sweep.Sweep;
import dev.minos.search.sweep.SweepRecord;
import dev.minos.search.sweep.Tour;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A line of a search's journal. Exactly one part is present. */
public record Entry(
        @Nullable Start start,
        @Nullable Scope scope,
        @Nullable Episode episode,
        @Nullable Finding finding,
        @Nullable End end,
        @Nullable Tour tour,
        SweepRecord.@Nullable Attempt attempt,
        @Nullable Undecided undecided) {
    /**
     * @param shard such as {@code 1/4}
     * @param continues the journals whose outcomes this one replaces; null in those of releases that wrote no {@link End}
     * @param version that of Minos; it and the rest are empty in the journals of earlier releases
     * @param build the store's, as the user names it
     * @param known the reason for each known finding, by its name
     */
    public record Start(
            String system,
            String command,
            long seed,
            String shard,
            @JsonSetter(nulls = Nulls.SET) @Nullable List<String> continues,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String version,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String started,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String build,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> known) {
        public Start(String system, String command, long seed, String shard, String build, KnownFindings known) {
            this(
                    system,
                    command,
                    seed,
                    shard,
                    List.of(),
                    MinosVersion.current(),
                    Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                    build,
                    known.entries().stream()
                            .collect(Collectors.toMap(KnownFindings.Known::name, KnownFindings.Known::reason)));
        }

        public Sweep.Part partOfSweep() {
            String[] numbers = shard.split("/", 2);
            return new Sweep.Part(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]), build);
        }

        Start continuing(List<String> journals) {
            return new Start(system, command, seed, shard, journals, version, started, build, known);
        }
    }

    /**
     * An episode without a verdict that was kept.
     *
     * @param run its directory, relative to the search's
     * @param error the commonest error of its clients, with its count; empty if they had none
     */
    public record Undecided(String run, String reason, String error) {}

    /** The outcome of an invocation, which decides its exit code. */
    public record End(Conclusion outcome, String sentence) {}

    /**
     * What the search can try. A later entry replaces an earlier one of its journal.
     *
     * @param faults their first words, such as {@code isolate}
     * @param omitted what it cannot try, each with the reason
     * @param needsFailover whether it passes only if another node has taken over from a leader
     * @param needsCrashPoint whether it passes only if a fault has struck at a step
     * @param hasCrashPoints whether faults can strike at steps; false in the journals of earlier releases
     * @param replication the situations of replication that it can aim at; empty in the journals of earlier releases
     */
    public record Scope(
            List<String> workloads,
            List<String> faults,
            List<String> events,
            List<String> omitted,
            boolean needsFailover,
            boolean needsCrashPoint,
            boolean hasCrashPoints,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> replication) {}

    /**
     * @param choices what the generator chose
     * @param conclusion as in {@code verdict.json}
     * @param reason why it did not pass; empty if it did
     * @param failover the failover time that was assumed, in milliseconds
     * @param situations pairs of a fault and an event that was in progress when it struck, such as {@code kill restart};
     *     the fault alone if there was none
     * @param events the kinds of event that occurred
     * @param finding the key of its finding; empty if it has none
     * @param leaderChanges how often a node was seen to become the leader; 0 in the journals of earlier releases
     * @param measuring whether its fault only served to measure the failover time, or to outlast a staleness bound
     * @param failedOver whether another node took over from a leader, and acknowledged a write
     * @param steps the steps by which the store changes its files, as far as they were learned in this episode
     * @param struck the faults that struck at such a step, each as {@code FAULT at STEP}
     * @param companions the workloads that ran beside {@code workload}, as far as they have a verdict
     * @param profile what had been measured of the store by its end; null in the journals of earlier releases
     * @param results null if it could not run, and in the journals of earlier releases
     * @param time null if it could not run, and in the journals of earlier releases
     * @param strategy the name of the strategy that drew it; empty in the journals of earlier releases
     * @param replication the situations of replication that it reached; empty in the journals of earlier releases
     */
    public record Episode(
            long number,
            String workload,
            int nodes,
            List<String> plan,
            List<String> choices,
            String conclusion,
            String reason,
            long operations,
            long millis,
            long failover,
            List<String> situations,
            List<String> events,
            String finding,
            int leaderChanges,
            boolean measuring,
            boolean failedOver,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> steps,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> struck,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> companions,
            @Nullable Time time,
            @Nullable StoreProfile profile,
            @Nullable Results results,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String strategy,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> replication) {
        /** Returns the part of its plan that took effect, from 0 to 1. Earlier releases did not record that. */
        public double part() {
            return time == null || plan.isEmpty() ? 1 : Math.min(1, (double) time.faults() / plan.size());
        }

        /** Returns the workloads that have a verdict. */
        public List<String> tested() {
            boolean hasVerdict = !finding.isEmpty() || conclusion.equals(Conclusion.EXPECTED.text());
            return hasVerdict
                    ? Stream.concat(Stream.of(workload), companions.stream()).toList()
                    : List.of();
        }
    }

    /**
     * @param countsFor the {@link Finding#run} of its finding; empty if it has none
     * @param known the names of all known findings that its workloads showed
     * @param cleared the earlier or known findings whose scenario it ran and passed, by their {@link Finding#id}
     * @param findings each finding that it counts for, as its key followed by its run
     * @param covered its failures that known findings covered
     * @param recurred the known findings whose scenario it ran, and which covered its failure
     */
    public record Results(
            List<Outcome> workloads,
            String countsFor,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> known,
            List<String> cleared,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> findings,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Covered> covered,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> recurred) {}

    /**
     * @param faults the kinds of fault in the episode
     * @param broad whether the entry has only the key that 0.5.0 gave the failure
     * @param generic whether nothing but a symptom that other bugs may share, and the faults, made the entry match
     */
    public record Covered(String entry, String key, List<String> faults, boolean broad, boolean generic) {}

    /**
     * @param struck the kinds of fault in a finding's episode
     * @param settings the node options that the search had changed, each as {@code NAME=VALUE}
     * @param trace the log around its crash
     * @param title the failure in one line; it and the rest are empty in the journals of earlier releases
     * @param story the recorded facts that lead to the failure, a line each
     * @param replay the run that the evidence comes from, relative to the search's directory; empty if that is the episode
     * @param conditions those of the search that no replay has shown to be needless, such as a short election timeout
     * @param account null in the journals of earlier releases
     */
    public record Details(
            List<String> releasedKeys,
            List<String> struck,
            List<String> settings,
            List<String> trace,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String title,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> story,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String replay,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> conditions,
            @Nullable Account account) {
        public Details(List<String> releasedKeys, List<String> struck, List<String> settings, List<String> conditions) {
            this(releasedKeys, struck, settings, List.of(), "", List.of(), "", conditions, null);
        }

        Details without(String condition) {
            List<String> rest = conditions.stream()
                    .filter(other -> !other.equals(condition))
                    .toList();
            return new Details(releasedKeys, struck, settings, trace, title, story, replay, rest, account);
        }
    }

    /** What a store should have done, and what it did, in a sentence or two each. */
    public record Account(String expected, String happened) {}

    /** @param reason why the workload did not pass; empty if it did */
    public record Outcome(String workload, String conclusion, String reason) {}

    /**
     * @param faults how many took effect in an episode
     * @param phases the milliseconds of each of its phases
     * @param afterMillis from the start of the search to its end
     */
    public record Time(int faults, Map<String, Long> phases, long afterMillis) {}

    /**
     * A failed episode that was kept. A later entry with its key and run replaces it.
     *
     * @param sentence the verdict of the episode that was kept
     * @param counterexample its anomalies, as text
     * @param run its directory, relative to the search's
     * @param afterMillis from the start of the search to the end of that episode
     * @param cause its story in one text; in the journals of earlier releases, the faults around its counterexample
     * @param symptoms its key, and those of the symptoms that came with it
     * @param faults the {@link FaultKinds} that it may need
     * @param minimal whether shrinking has shown that it needs all of them
     * @param known the name of the known finding that covers it; empty if it is new
     */
    public record Finding(
            String key,
            String description,
            String sentence,
            List<String> counterexample,
            String run,
            long afterMillis,
            Reproduction reproduction,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String cause,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> symptoms,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> faults,
            boolean minimal,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String known,
            Details details) {
        public Finding {
            // Earlier releases stored no symptoms, faults or details.
            if (symptoms.isEmpty()) {
                symptoms = List.of(key);
                faults = FaultKinds.ofPlan(reproduction.withoutFaults() ? List.of() : reproduction.plan());
            }
            details = Objects.requireNonNullElse(details, new Details(List.of(), faults, List.of(), List.of()));
        }

        /** Returns a name that is the same in every search. */
        @JsonProperty
        public String id() {
            return known.isEmpty() ? "finding-%08x".formatted((key + identifyingFaults() + call()).hashCode()) : known;
        }

        /** Returns what happened and under which fault, without the conditions of the search. */
        String headline() {
            String title = details.title().isEmpty() ? description : details.title();
            return call().isEmpty() ? title : title + ", at the call '" + call() + "'";
        }

        /** Returns this failure in a sentence or two. Earlier releases stored only the verdict of its run. */
        String happened() {
            return details.account() == null ? sentence : details.account().happened();
        }

        List<String> identifyingFaults() {
            return Identity.is(CrashKey.SPECIFIC, key) ? List.of() : faults;
        }

        /** Returns the disk call that identifies a finding of the sweep; empty for any other, and for a specific crash. */
        String call() {
            return identifyingFaults().isEmpty() ? "" : FaultKinds.callOf(reproduction.plan());
        }

        /**
         * Returns the identity by which failures are grouped. It is wider than the finding's entry, since a new finding
         * has already failed the search.
         */
        Identity identity() {
            return new Identity(symptoms, faults, null, true, call());
        }

        Identity.Failure failure() {
            return new Identity.Failure(key, details.releasedKeys(), details.struck(), faults, minimal, call());
        }

        /**
         * Returns the finding with the result of its replays. Only a run that failed again shows that the other kinds
         * of fault are not needed.
         */
        Finding replayed(Reproduction other, boolean isReproduced, boolean isMinimal) {
            List<String> kinds = FaultKinds.ofPlan(other.withoutFaults() ? List.of() : other.plan());
            boolean isShown = (isReproduced || other.withoutFaults()) && faults.containsAll(kinds);
            return with(other, isShown ? kinds : faults, isShown && isMinimal, known, details);
        }

        /** Returns this finding as another run has shown it. */
        Finding shownBy(Evidence evidence, String replay) {
            return new Finding(
                    key,
                    description,
                    evidence.sentence(),
                    evidence.counterexample(),
                    run,
                    afterMillis,
                    reproduction,
                    String.join("\n", evidence.story()),
                    symptoms,
                    faults,
                    minimal,
                    known,
                    new Details(
                            details.releasedKeys(),
                            details.struck(),
                            details.settings(),
                            evidence.trace(),
                            evidence.title(),
                            evidence.story(),
                            replay,
                            details.conditions(),
                            evidence.account()));
        }

        Finding knownAs(String name) {
            return with(reproduction, faults, minimal, name, details);
        }

        Finding without(String condition) {
            return with(reproduction, faults, minimal, known, details.without(condition));
        }

        private Finding with(Reproduction other, List<String> kinds, boolean isMinimal, String name, Details more) {
            return new Finding(
                    key,
                    description,
                    sentence,
                    counterexample,
                    run,
                    afterMillis,
                    other,
                    cause,
                    symptoms,
                    kinds,
                    isMinimal,
                    name,
                    more);
        }
    }

    /**
     * How to see a finding again.
     *
     * @param scenario the file, relative to the search's directory
     * @param plan its faults
     * @param failed in how many of the replays on fresh clusters it failed in the same way
     * @param withoutFaults whether a run without any fault failed too
     * @param nearest the faults of the episode around its violation, if the plan is too long to show
     * @param rounds how often the plan runs at most; 0 in the journals of earlier releases
     */
    public record Reproduction(
            String scenario,
            List<String> plan,
            String command,
            int replays,
            int failed,
            boolean withoutFaults,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> nearest,
            int rounds) {
        static Reproduction of(
                dev.minos.scenario.internal.shrink.Reproduction result,
                String scenario,
                String command,
                List<String> nearest) {
            return new Reproduction(
                    scenario,
                    result.scenario().plan().lines(),
                    command,
                    result.rate().replays(),
                    result.rate().failed(),
                    result.failsWithoutFaults(),
                    nearest,
                    result.scenario().rounds());
        }

        /** Returns the faults to show, a line each. */
        public List<String> shown() {
            return nearest.isEmpty()
                    ? plan.stream().map(FaultText::step).toList()
                    : nearest.stream().map(FaultWords::of).toList();
        }

        /**
         * Returns what the reader must know about the faults of {@link #shown}. The result is empty if they are simply
         * the plan.
         */
        public String remark() {
            if (plan.isEmpty()) {
                return withoutFaults || failed > 0
                        ? "none: it fails without any fault"
                        : "none: it first failed before any fault, though a counterexample may be from later";
            }
            return withoutFaults
                    ? "not needed: it also failed without any fault"
                    : nearest.isEmpty() ? "" : plan.size() + " in the scenario; these were nearest to the violation";
        }

        double rate() {
            return (double) failed / Math.max(1, replays);
        }

        public String text() {
            return new Rate(failed, 0, replays).text()
                    + (rounds > 1 ? ", with up to " + rounds + " rounds of its faults" : "");
        }
    }

    public static Entry of(Start start) {
        return new Entry(start, null, null, null, null, null, null, null);
    }

    public static Entry of(Scope scope) {
        return new Entry(null, scope, null, null, null, null, null, null);
    }

    public static Entry of(Episode episode) {
        return new Entry(null, null, episode, null, null, null, null, null);
    }

    public static Entry of(Finding finding) {
        return new Entry(null, null, null, finding, null, null, null, null);
    }

    public static Entry of(Tour tour) {
        return new Entry(null, null, null, null, null, tour, null, null);
    }

    public static Entry of(SweepRecord.Attempt attempt) {
        return new Entry(null, null, null, null, null, null, attempt, null);
    }

    public static Entry of(End end) {
        return new Entry(null, null, null, null, end, null, null, null);
    }

    public static Entry of(Undecided undecided) {
        return new Entry(null, null, null, null, null, null, null, undecided);
    }
}
