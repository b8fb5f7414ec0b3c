package dev.minos.search.generate;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.search.generate.SearchParameters.Millis;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Makes the scenarios of an episode from the faults of a strategy and from choices that no strategy makes. */
record Composer(DrawContext context) {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A few such values fill a page. */
    private static final int TOUR_VALUE_BYTES = 1_000;

    /** The usual clients of watches would take a minute for the writes of a lag. */
    private static final int CROWD_OF_A_LAG = 4;

    /** @param isAlone whether no other workload shares the processors */
    Generator.Part part(String workload, Strategy.Draft draft, boolean isAlone) {
        TrafficProfile traffic = draft.traffic();
        long failover = switch (traffic) {
            case IMPATIENT -> Millis.USUAL_FAILOVER / 12;
            case SPREAD -> context.profile().election() + context.profile().slack();
            default -> context.failover();
        };
        Scenario clients = context.source(workload).draw(context.size(), failover, context.choices());
        Pairs.Kind kind = Pairs.Kind.of(workload);
        int valueBytes = 0;
        if (Workloads.mayVary(clients) && traffic == TrafficProfile.TOUR) {
            clients = Workloads.with(clients, SECOND, traffic.groups(clients.workload(), context));
            clients = kind == Pairs.Kind.REGISTERS ? Data.with(clients, Data.WRITES_PER_KEY, 1) : clients;
            valueBytes = TOUR_VALUE_BYTES;
        } else if (Workloads.mayVary(clients)) {
            DataChoices data = new DataChoices(context, draft, kind);
            double factor = isAlone || kind == Pairs.Kind.REGISTERS ? 1 : kind == Pairs.Kind.OTHER ? 0.3 : 0.5;
            Duration timeout = traffic.saturates()
                            || (traffic == TrafficProfile.USUAL && draft.steps().isEmpty())
                    ? SECOND.multipliedBy(3)
                    : traffic == TrafficProfile.SPREAD
                            ? underElections(clients.workload().timeout())
                            : clients.workload().timeout();
            ClientChoices crowd = new ClientChoices(context, draft);
            Workload usual = clients.workload()
                    .withGroups(Workloads.scaled(traffic.groups(clients.workload(), context), factor));
            if (draft.waitsForManyWrites() && workload.equals(WorkloadSource.WATCH)) {
                usual = usual.withGroups(Workloads.crowded(usual.groups(), CROWD_OF_A_LAG));
            }
            Workload drawn = isAlone ? usual.withGroups(crowd.alone(usual)) : usual;
            clients = data.of(Workloads.with(clients, timeout, crowd.withRareReads(drawn)));
            valueBytes = data.valueBytes(clients.workload());
        }
        // After a violation, such an episode does not wait for its replicas to converge.
        boolean stops = clients.workload().kind().isOfRegisters()
                && !traffic.saturates()
                && traffic != TrafficProfile.USUAL
                && traffic != TrafficProfile.IMPATIENT;
        return new Generator.Part(workload, under(draft, stops ? clients.withStopAtViolation() : clients), valueBytes);
    }

    /**
     * Returns the clients' timeout for an episode with elections. Clients that all wait for a deposed leader leave its
     * successor without work. Clients that give up much sooner than a heavy store elects leave it a backlog of
     * abandoned requests.
     */
    private Duration underElections(Duration drawn) {
        StoreProfile profile = context.profile();
        long least = profile.isHeavy() ? Math.max(Millis.LEAST_HEAVY_TIMEOUT, context.scale() / 2) : 0;
        long most = Math.max(Millis.PATIENT_CLIENT, context.scale());
        return Duration.ofMillis(Math.min(most, Math.max(least, drawn.toMillis())));
    }

    private Scenario under(Strategy.Draft faults, Scenario clients) {
        TrafficProfile traffic = faults.traffic();
        // A change of members needs a majority of the old and of the new ones.
        boolean changesMembers =
                faults.steps().stream().anyMatch(step -> FaultFamily.MEMBERSHIP.has(FaultKind.of(step.fault())));
        Duration recovery = Duration.ofSeconds(changesMembers ? 25 : 0);
        Duration within = Collections.max(List.of(clients.timing().recoverWithin(), recovery));
        // The steps of a tour wait for writes themselves.
        long usual = context.profile().margin() - (traffic == TrafficProfile.TOUR ? Millis.LEAST_MARGIN : 0);
        Duration margin = Duration.ofMillis(usual * (traffic == TrafficProfile.IMPATIENT ? 2 : 1));
        // A verdict needs ten reads, which one idle client sends in two seconds.
        boolean isIdle = new ClientChoices(context, faults).isFree()
                && clients.workload().groups().stream().anyMatch(group -> Workloads.isIdle(group, context.size()));
        Duration lead = SECOND.multipliedBy(isIdle ? 2 : traffic == TrafficProfile.FILLING ? 1 : 0);
        Duration warmUp = traffic.saturates() ? Duration.ZERO : Collections.max(List.of(margin, lead));
        Duration time = traffic.time().plusSeconds(faults.workloads().size() / 2);
        return ScenarioBuilder.of(clients, draft -> {
            draft.timing =
                    new Timing(warmUp, faults.steps().isEmpty() ? time : Timing.AS_PLANNED, margin, within, false);
            draft.schedule = List.of();
            draft.plan = new Plan(faults.steps());
            draft.until = null;
            draft.evidence = List.of();
            draft.reach = List.of();
            draft.nodeOptions = context.cluster().options();
        });
    }
}
