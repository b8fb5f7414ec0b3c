package dev.minos.fault;

import dev.minos.fault.internal.effect.FailpointEffect;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A fault at a named point inside some nodes; only for nodes that support failpoints.
 *
 * <pre>
 * block appends n3                       messages are lost: n3 is sent no log entries and no heartbeats
 * delay votes all from n2 300ms          n2's requests for votes arrive late
 * fail snapshot-chunks n3 times 2        the sender gets an error
 * delay log-sync leader 100ms            a slow disk; block: it hangs; fail: it is broken
 * block elections followers              they do not request votes
 * crash snapshot-chunks n3 after 1       n3 exits at the second chunk of the next snapshot that it receives
 * </pre>
 *
 * @param from the senders whose messages are affected; null for all
 */
public record Failpoint(
        Action action, Point point, Target target, @Nullable Target from, Measure measure) implements Fault {

    /** The action applied at the point. */
    public enum Action {
        DELAY,
        BLOCK,
        FAIL,
        /** The process exits as if killed; healed by a start. */
        CRASH;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The point at which the action applies. */
    public enum Point {
        APPENDS,
        VOTES,
        SNAPSHOT_CHUNKS,
        LOG_SYNC,
        ELECTIONS;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        boolean hasSender() {
            return this == APPENDS || this == VOTES || this == SNAPSHOT_CHUNKS;
        }
    }

    /** The delay, how many passes are skipped first, and how many are then affected. */
    public record Measure(Duration delay, long after, long times) {
        static final long NO_END = Long.MAX_VALUE;

        public Measure {
            Durations.notNegative(delay);
            if (after < 0 || times < 1) {
                throw new IllegalArgumentException("'after' must be at least 0 and 'times' at least 1");
            }
        }
    }

    /** The rule sent to a node; {@code from} is empty for all senders. */
    public record Rule(String point, String action, List<String> from, Measure measure) {
        public Rule {
            from = List.copyOf(from);
        }
    }

    public Failpoint {
        if (from != null && !point.hasSender()) {
            throw new IllegalArgumentException("'from' does not apply to " + point.text());
        }
        if (action == Action.DELAY == measure.delay().isZero()) {
            throw new IllegalArgumentException("'delay' requires a duration; other actions take none");
        }
    }

    @Override
    public List<Target> targets() {
        return from == null ? List.of(target) : List.of(target, from);
    }

    @Override
    public String line() {
        StringBuilder line = new StringBuilder(action.text());
        line.append(' ').append(point.text()).append(' ').append(target.text());
        if (from != null) {
            line.append(" from ").append(from.text());
        }
        if (!measure.delay().isZero()) {
            line.append(' ').append(Durations.text(measure.delay()));
        }
        if (measure.after() > 0) {
            line.append(" after ").append(measure.after());
        }
        if (measure.times() != Measure.NO_END) {
            line.append(" times ").append(measure.times());
        }
        return line.toString();
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        Target nodes = Target.of(target.resolve(scope).toArray(String[]::new));
        @Nullable
        Target senders = from == null ? null : Target.of(from.resolve(scope).toArray(String[]::new));
        return new Failpoint(action, point, nodes, senders, measure);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        RaftControl raft = cluster.raft();
        if (raft == null) {
            throw new CannotInjectException("the nodes of this cluster have no failpoints");
        }
        String obstacle = raft.failpointsObstacle();
        if (obstacle != null) {
            throw new CannotInjectException(obstacle);
        }
        Scope scope = Scope.of(cluster);
        Rule rule = new Rule(point.text(), action.text(), from == null ? List.of() : from.resolve(scope), measure);
        return new FailpointEffect(cluster, raft, rule, target.resolve(scope));
    }
}
