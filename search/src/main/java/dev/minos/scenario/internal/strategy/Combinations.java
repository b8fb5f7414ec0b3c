package dev.minos.scenario.internal.strategy;

import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.generate.Choices;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.FaultFamily;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.FaultTemplate.Effect;
import dev.minos.scenario.internal.generate.FaultTemplate.Shape;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.scenario.internal.generate.SearchParameters.Chance;
import dev.minos.scenario.internal.generate.SearchParameters.Decay;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import dev.minos.scenario.internal.generate.When;
import dev.minos.scenario.internal.result.RunEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One to three random faults, of which each later one is placed in relation to the one before, and
 * sometimes a degraded network or disk behind them.
 */
public final class Combinations implements Strategy {
    /** More than the snapshot intervals that are drawn most, with several writes in a log entry. */
    private static final int MANY_WRITES = 150;

    private static final int FEW_WRITES = 15;
    /** For a store whose snapshot interval cannot be set; 1,000 entries is a common one. */
    static final int FLOOD = 1_200;

    private static final int MAX_LOG_LINES = 40;
    private static final int SHORTEST_LOG_TEXT = 16;
    private static final int LONGEST_LOG_TEXT = 60;

    /** Regular expressions for the rare log lines that have followed a fault, by its verb. */
    private final Map<String, Set<String>> logLines = new HashMap<>();

    private List<String> services = List.of();

    /** How a fault is placed in relation to the one before. */
    private enum Relation {
        /** At an event that the other one causes. */
        TRIGGERED,
        /** Just before the other one heals, so that its node is needed at once, with the state that it has. */
        HANDOVER,
        OVERLAPPING,
        AFTERWARDS
    }

    /** @param hold in milliseconds; with {@code longest} above it, the step waits for writes */
    private record Step(FaultTemplate fault, String node, long hold, long longest) {}

    /** From now on, some faults hit these services in place of a node. */
    @Override
    public void started(List<String> services) {
        this.services = List.copyOf(services);
    }

    @Override
    public String name() {
        return "combinations";
    }

    /** It is never 0, so that every cluster has something to run. */
    @Override
    public double share(DrawContext context) {
        return context.anytimeFaults().isEmpty()
                ? Share.LEAST / 10
                : context.elects() && Chains.suit(context) ? Share.COMBINATIONS_BESIDE_CHAINS : Share.COMBINATIONS;
    }

    @Override
    public Draft draw(DrawContext context) {
        return draw(context, 1);
    }

    /** Draws so many in a row. */
    public static Function<DrawContext, Draft> rounds(int rounds) {
        return context -> new Combinations().draw(context, rounds);
    }

    Draft draw(DrawContext context, int rounds) {
        List<Plan.Step> steps = new ArrayList<>();
        for (int round = 0;
                (round < rounds || context.hasRoomAfter(steps))
                        && !context.anytimeFaults().isEmpty();
                round++) {
            // Clients read what one round has left before the next can change it.
            long margin = context.profile().margin();
            When start = round < rounds
                    ? When.then(round == 0 ? 0 : margin)
                    : context.afterWrites(context.overhang(steps, any -> true), 2 * margin);
            int count = context.choices().leastTried("steps", List.of(2, 1, 3), Decay.SLIGHT);
            steps.addAll(new Round(context).steps(start, count));
        }
        return new Draft(TrafficProfile.USUAL, steps);
    }

    /** After more than two faults, it is unknown which one has caused a line. */
    @Override
    public void learn(Outcome any) {
        if (any.events().strikes().size() <= 2) {
            for (RunEvents.Strike strike : any.events().strikes()) {
                sawAfter(strike.verb(), any.events().templates());
            }
        }
    }

    public void sawAfter(String verb, Set<String> templates) {
        Set<String> known = logLines.computeIfAbsent(verb, unused -> new LinkedHashSet<>());
        templates.stream()
                .flatMap(Combinations::expression)
                .limit(MAX_LOG_LINES - known.size())
                .forEach(known::add);
    }

    /** The longest stretch of plain words in a log template, which as a regular expression matches itself. */
    private static Stream<String> expression(String template) {
        return Arrays.stream(template.split("[^A-Za-z _-]+| after | within | until "))
                .map(String::strip)
                .max(Comparator.comparingInt(String::length))
                .filter(text -> text.length() >= SHORTEST_LOG_TEXT)
                .map(text -> text.substring(0, Math.min(text.length(), LONGEST_LOG_TEXT))
                        .strip())
                .stream();
    }

    /** Draws one combination. */
    private final class Round {
        private final DrawContext context;
        private final Repertoire repertoire;
        private final Choices choices;
        private final List<String> nodes;
        private final long failover;
        private final long scale;

        private final List<Plan.Step> steps = new ArrayList<>();
        private final List<FaultTemplate> drawn = new ArrayList<>();
        private long length;

        Round(DrawContext context) {
            this.context = context;
            repertoire = context.repertoire();
            choices = context.choices();
            nodes = context.nodes();
            failover = context.failover();
            scale = context.scale();
        }

        List<Plan.Step> steps(When start, int count) {
            FaultTemplate background = choices.chance(Chance.BACKGROUND) ? background() : null;
            Relation next = count == 1 ? null : relation();
            FaultTemplate first = fault(next == Relation.TRIGGERED ? Round::causesEvents : any -> true);
            Step step = add(start, first, firstNode(first), next);
            for (int i = 1; next != null && !survivable().isEmpty(); i++) {
                Relation relation = next;
                next = i + 1 == count ? null : relation();
                step = follow(step, relation, next);
            }
            if (background != null && !drawn.contains(background)) {
                steps.set(0, When.with(200).move(steps.get(0)));
                steps.add(0, start.inject(context.aim(background, choices.any(nodes)), length + 400));
            }
            return steps;
        }

        private Relation relation() {
            return choices.leastTried("relation", List.of(Relation.values()), Decay.SLIGHT);
        }

        private @Nullable FaultTemplate background() {
            List<FaultTemplate> degrading = context.anytimeFaults(fault -> fault.effect() == Effect.DEGRADES);
            return degrading.isEmpty() ? null : leastTried("background", degrading);
        }

        private static boolean causesEvents(FaultTemplate fault) {
            return fault.effect() != Effect.DEGRADES;
        }

        private FaultTemplate fault(Predicate<FaultTemplate> suits) {
            return leastTried("fault", Choices.preferring(survivable(), suits));
        }

        /** A node that loses data while another one has lost data or is removed can destroy the quorum for good. */
        private List<FaultTemplate> survivable() {
            return context.anytimeFaults(fault -> drawn.stream()
                    .noneMatch(other ->
                            fault.takesAMember() && other.takesAMember() && (fault.losesData() || other.losesData())));
        }

        private FaultTemplate leastTried(String subject, List<FaultTemplate> faults) {
            // Only some clusters have the means for a family, so it weighs more there. Every Maelstrom cluster has
            // them, and there the weight goes only to the background: alone, such faults change no leader.
            int withMeans = repertoire.carriesMessages() && subject.equals("fault") ? 1 : 3;
            List<Need> means = context.cluster().needs().stream().sorted().toList();
            FaultFamily family = choices.family(
                    subject + " family with " + means,
                    faults,
                    one -> one.weight() * (one.templates().get(0).needs().isEmpty() ? 1 : withMeans));
            return choices.fault(subject, family.among(faults), any -> 1);
        }

        /** Not beside the name of another node, which may be the same one. */
        private boolean canAimAtBusiest(FaultTemplate fault) {
            return context.aimsAtBusiest() && nodes.size() > 1 && !fault.namesTwo();
        }

        private String firstNode(FaultTemplate fault) {
            // A name hits the leader too, one time in three.
            if (canAimAtBusiest(fault) && choices.either("target", 1)) {
                return Alias.BUSIEST;
            }
            return repertoire.reportsLeader() && choices.either("target", Decay.SLIGHT)
                    ? nodes.get(0)
                    : context.other(repertoire.reportsLeader() ? nodes.get(0) : "");
        }

        private Step follow(Step before, Relation relation, @Nullable Relation next) {
            // Some episodes keep to one family, as in swarm testing: faults of other kinds can hide its bugs.
            FaultFamily family = choices.chance(Chance.SAME_FAMILY) ? FaultFamily.of(before.fault()) : null;
            // Nodes that are down already cannot crash.
            Effect effect = before.fault().effect();
            boolean areDown = (effect == Effect.CRASHES_QUORUM || (effect.restarts() && nodes.size() == 1))
                    && (relation == Relation.HANDOVER || relation == Relation.OVERLAPPING);
            FaultTemplate fault = fault(one -> causesEvents(one)
                    && (family == null || FaultFamily.of(one) == family)
                    && !(areDown && one.effect().restarts()));
            When triggered = relation == Relation.TRIGGERED ? trigger(before) : null;
            if (triggered != null) {
                String node =
                        choices.chance(Chance.NODE_OF_EVENT) && !fault.namesTwo() ? Alias.IT : nextNode(before, fault);
                return add(triggered, fault, node, next);
            }
            When start = switch (relation) {
                case HANDOVER -> When.with(Math.max(0, before.hold() - choices.between(20, 200)));
                case OVERLAPPING, TRIGGERED -> When.with(choices.between(5, (double) before.hold()));
                case AFTERWARDS -> When.then(choices.between(1, scale * 0.5));
            };
            return add(start, fault, nextNode(before, fault), next);
        }

        /** The node that leads by then, another one than before, or the same again. */
        private String nextNode(Step before, FaultTemplate fault) {
            boolean canAimAtLeader = repertoire.reportsLeader() && nodes.size() > 1 && !fault.namesTwo();
            if (canAimAtLeader && choices.chance(Chance.NEXT_AT_LEADER)) {
                return "leader";
            }
            if (canAimAtBusiest(fault) && choices.chance(Chance.NEXT_AT_LEADER)) {
                return Alias.BUSIEST;
            }
            return nodes.contains(before.node()) && !fault.equals(before.fault()) && choices.chance(Chance.SAME_NODE)
                    ? before.node()
                    : context.other(before.node());
        }

        /** An event that this step can cause and the system can show; null if there is none. */
        private @Nullable When trigger(Step before) {
            Effect effect = before.fault().effect();
            boolean mayHitLeader = !before.node().startsWith("follower")
                    || Set.of(Shape.OTHER, Shape.ALL_LINKS)
                            .contains(before.fault().shape());
            List<String> lines =
                    List.copyOf(logLines.getOrDefault(before.fault().verb(), Set.of()));
            List<Event> events = new ArrayList<>();
            for (Event event : Event.values()) {
                boolean isLikely = switch (event) {
                    case ELECTION, NEW_LEADER -> mayHitLeader && nodes.size() > 1;
                    case RESTART -> effect.restarts();
                    case CATCH_UP -> effect != Effect.INSTANT && effect.leavesQuorum() && nodes.size() > 1;
                    case SNAPSHOT -> context.cluster().options().containsKey("snapshot-every");
                    case LOG -> !lines.isEmpty();
                    case FILE -> context.has(Need.DISK);
                    case LEADER, WRITE, COMMIT -> false;
                };
                if (isLikely && repertoire.events().contains(event)) {
                    events.add(event);
                }
            }
            if (events.isEmpty()) {
                return null;
            }
            Event event = choices.leastTried("event", events, Event::text, any -> 1);
            String argument = event == Event.FILE
                    ? choices.leastTried("file", FileStep.OPERATIONS, 1)
                    : event == Event.LOG ? choices.any(lines) : "";
            long delay = choices.chance(Chance.RIGHT_AT_EVENT) ? 0 : choices.between(10, scale * 0.5);
            long limit = before.longest() + failover + (effect.restarts() ? 3000 : 500);
            return When.with(0).on(event, argument, delay, limit);
        }

        private Step add(When start, FaultTemplate fault, String node, @Nullable Relation next) {
            Effect effect = fault.effect();
            // The events that follow a fault are those of nodes.
            String service = next == Relation.TRIGGERED ? null : services(fault);
            long hold;
            int writes = 0;
            if (effect == Effect.INSTANT) {
                hold = 300;
            } else if (effect == Effect.DEGRADES) {
                hold = choices.between(scale * 0.7, scale * 2.0);
            } else if (service != null) {
                // A lease that a service holds must have time to end.
                hold = choices.between(failover * 0.7, failover * 1.5);
            } else if (repertoire.promises().tolerates() == 0) {
                // No write is owed meanwhile, but the fault should sometimes outlast the store's own timeouts.
                hold = choices.between(effect.restarts() ? 50 : 400, (double) Generator.LONGEST_SCALE_MILLIS);
            } else if (!effect.leavesQuorum() || (nodes.size() < 3 && services.isEmpty())) {
                hold = effect.restarts() ? choices.between(50, 300) : choices.between(failover * 0.7, failover * 2.0);
            } else if (next == Relation.HANDOVER) {
                // Its end must be known in advance.
                hold = choices.between(failover * 0.7, failover * 2.5);
            } else {
                // Too short for a failover, long enough for one, or long enough for the node to need a snapshot.
                boolean mayFlood = !repertoire.options().contains("snapshot-every") && !repertoire.carriesMessages();
                List<Integer> counts =
                        List.of(FEW_WRITES, MANY_WRITES, 0, FLOOD).subList(0, mayFlood ? 4 : 3);
                writes = choices.leastTried("writes", counts, Decay.MILD);
                // A leader with a long lease acknowledges writes while it is cut off, which must not end the fault.
                double least = failover > scale ? 1.2 : 0.5;
                hold = writes == 0
                        ? choices.between(50, failover * 0.7)
                        : choices.between(failover * least, failover * 1.5);
            }
            long longest = writes == 0 ? hold : hold + 2 * failover + 10L * writes;
            Fault aimed = service == null
                    ? context.aim(fault, node)
                    : fault.at(fault.namesTwo() ? node : service, service, failover, choices);
            steps.add(start.inject(aimed, hold, writes, longest));
            drawn.add(fault);
            length += hold;
            return new Step(fault, node, hold, longest);
        }

        /** The services that a fault hits in place of its node, or of the other end of its link; null if it hits none. */
        private @Nullable String services(FaultTemplate fault) {
            boolean isOnLink = fault.shape() == Shape.LINK || fault.shape() == Shape.BOTH_WAYS;
            boolean isPossible = !services.isEmpty() && (isOnLink || fault.removesOne());
            if (!isPossible || choices.either(isOnLink ? "link to node" : "fault at node", isOnLink ? 2 : Decay.HALF)) {
                return null;
            }
            // A node that reaches one member of its coordinator misses nothing.
            return isOnLink || choices.chance(Chance.ALL_SERVICES) ? String.join(",", services) : choices.any(services);
        }
    }
}
