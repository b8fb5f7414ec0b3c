package dev.minos.scenario.internal.judge.service;

import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the stalls so far mean for the verdict. Only the first few of each kind are kept. */
record Stalls(List<Note> failures, List<Note> excused, List<String> outages, long outageCount, boolean metOverload) {
    static final Stalls NONE = new Stalls(List.of(), List.of(), List.of(), 0, false);
    private static final int MOST = 10;

    Stalls and(List<LivenessViolation> more, Liveness.Rule rule, MachineLoad machine) {
        if (rule.isAsserted()) {
            Notes judged = LivenessViolation.judged(more, machine);
            return new Stalls(
                    first(failures, judged.with(Effect.STORE_FAILED)),
                    first(excused, judged.with(Effect.UNTESTED)),
                    outages,
                    outageCount,
                    metOverload || more.stream().anyMatch(late -> late.metOverload(machine)));
        }
        List<String> sentences = more.stream().map(LivenessViolation::sentence).toList();
        return new Stalls(failures, excused, first(outages, sentences), outageCount + more.size(), metOverload);
    }

    Notes notes() {
        String named = outages.stream().map(outage -> "Outage: " + outage + ".").collect(Collectors.joining(" "));
        long further = outageCount - outages.size();
        String remark = named + (further > 0 ? " Further outages: " + further + "." : "");
        return new Notes(failures)
                .and(new Notes(excused))
                .and(metOverload ? Notes.of(MachineLoad.OVERLOADED) : Notes.NONE)
                .and(Notes.remark(remark));
    }

    private static <T> List<T> first(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).limit(MOST).toList();
    }
}
