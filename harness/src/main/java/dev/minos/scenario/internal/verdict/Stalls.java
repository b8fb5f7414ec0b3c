package dev.minos.scenario.internal.verdict;

import dev.minos.scenario.Clause;
import dev.minos.scenario.Observations;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the stalls so far mean for the verdict. Only the first few of each kind are kept. */
record Stalls(List<Clause> failures, List<Clause> excused, List<String> outages, long outageCount) {
    static final Stalls NONE = new Stalls(List.of(), List.of(), List.of(), 0);
    private static final int MOST = 10;

    Stalls and(List<LivenessViolation> more, Liveness.Rule rule, MachineLoad machine) {
        if (rule.isAsserted()) {
            Observations judged = LivenessViolation.observations(more, machine);
            return new Stalls(
                    first(failures, judged.storeFailureReasons()),
                    first(excused, judged.untestedReasons()),
                    outages,
                    outageCount);
        }
        List<String> sentences = more.stream().map(LivenessViolation::sentence).toList();
        return new Stalls(failures, excused, first(outages, sentences), outageCount + more.size());
    }

    Observations observations() {
        String named = outages.stream().map(outage -> "Outage: " + outage + ".").collect(Collectors.joining(" "));
        long further = outageCount - outages.size();
        String remark = named + (further > 0 ? " Further outages: " + further + "." : "");
        return Observations.of(failures, excused)
                .and(excused.isEmpty() ? Observations.NONE : MachineLoad.OVERLOADED)
                .and(new Observations(List.of(), List.of(), List.of(), false, remark));
    }

    private static <T> List<T> first(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).limit(MOST).toList();
    }
}
