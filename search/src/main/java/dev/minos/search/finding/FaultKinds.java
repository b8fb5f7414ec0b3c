package dev.minos.search.finding;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.support.NthFile;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Pairs;
import java.util.List;
import java.util.stream.Stream;

/** The kinds of fault by which findings differ. They are the families, except where one family has unrelated faults. */
final class FaultKinds {
    private FaultKinds() {}

    static List<String> names() {
        List<String> others = FaultKind.verbs(kind -> kind != FaultKind.UNSYNC_DROP);
        return of(Stream.concat(others.stream(), Stream.of("unsync-drop all strict")));
    }

    /** Returns the sorted kinds of these fault lines. */
    static List<String> of(Stream<String> faults) {
        return faults.flatMap(FaultKinds::ofLine).distinct().sorted().toList();
    }

    private static Stream<String> ofLine(String fault) {
        String kind = Pairs.families(Stream.of(fault), false).stream()
                .filter(family -> !family.equals(FaultFamily.DISK.text()) && !family.equals(FaultFamily.ADMIN.text()))
                .findFirst()
                .orElse(FaultKind.nameOf(fault));
        return CrashRecord.isStrict(fault) ? Stream.of(kind, FaultFamily.STRICT_DISK.text()) : Stream.of(kind);
    }

    /** Returns the call at which a plan strikes if it is a trial of the sweep, without the number of its file; otherwise "". */
    static String callOf(List<String> plan) {
        List<String> calls = steps(plan)
                .flatMap(step -> Stream.ofNullable(step.trigger()))
                .flatMap(trigger -> NthFile.parse(trigger.argument()).stream())
                .map(NthFile::step)
                .distinct()
                .toList();
        return calls.size() == 1 ? calls.get(0) : "";
    }

    static List<String> ofPlan(List<String> plan) {
        return of(steps(plan).map(step -> step.fault().line()));
    }

    /** A plan that this release cannot read has none. */
    private static Stream<Plan.Step> steps(List<String> plan) {
        try {
            return plan.stream().map(Plan.Step::parse).toList().stream();
        } catch (IllegalArgumentException noStep) {
            return Stream.empty();
        }
    }
}
