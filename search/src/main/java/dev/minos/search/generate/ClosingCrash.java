package dev.minos.search.generate;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Target;
import dev.minos.search.generate.SearchParameters.Chance;
import java.util.ArrayList;
import java.util.List;

/** Ends an episode with a crash of all nodes if a fault needs that, and sometimes otherwise if restarts are cheap. */
public final class ClosingCrash {
    private ClosingCrash() {}

    static Strategy.Draft after(Strategy.Draft draft, DrawContext context) {
        boolean isOwed = false;
        boolean isSafe = !draft.steps().isEmpty() && draft.traffic() != TrafficProfile.TOUR;
        boolean mayRefuseWrites = false;
        for (Plan.Step step : draft.steps()) {
            FaultKind kind = FaultKind.of(step.fault());
            boolean restartsAll =
                    kind.impact().restartsNodes() && step.fault().targets().contains(Target.Role.ALL);
            isOwed = kind.risk().isLatent() || (isOwed && !(restartsAll && step.start() != Plan.Start.WITH));
            isSafe &= !FaultFamily.takesAMember(kind);
            mayRefuseWrites |= kind.impact() == Impact.MAY_END;
        }
        Choices choices = context.choices();
        double chance = draft.traffic() == TrafficProfile.USUAL
                ? Chance.CLOSING_RESTART * context.profile().ease()
                : 0;
        if (context.suddenCrashes().isEmpty() || !isSafe || !(isOwed || choices.chance(chance))) {
            return draft;
        }
        FaultTemplate crash = choices.leastTried(
                "restart",
                context.suddenCrashes(),
                FaultTemplate::verb,
                one -> one.needs().isEmpty() ? 1 : 3);
        List<Plan.Step> steps = new ArrayList<>(draft.steps());
        long pause = context.overhang(steps, kind -> kind.risk().isLatent());
        long writing = choices.between(50, 400);
        // After an I/O error, a store may refuse writes until it is restarted, so the crash cannot wait for one.
        When when =
                mayRefuseWrites ? When.then(pause + context.serving() + writing) : context.afterWrites(pause, writing);
        steps.add(when.inject(context.aim(crash, "all"), 1));
        return new Strategy.Draft(draft.traffic(), steps);
    }
}
