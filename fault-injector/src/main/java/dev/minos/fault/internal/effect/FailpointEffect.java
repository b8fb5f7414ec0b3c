package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.Failpoint;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.RaftControl;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A rule in some nodes, proven by the nodes' own counts of what it hit, or by their end. */
public final class FailpointEffect extends NodeEffect {
    /** The exit code of a process that a failpoint has ended. */
    private static final int CRASHED = 86;
    /** And of one that ends itself, because its log cannot be synced. */
    private static final int GAVE_UP = 70;

    private static final Duration END = Duration.ofSeconds(5);
    private static final Duration GLANCE = Duration.ofMillis(300);
    private static final int TRIES = 3;
    /** Of a node that has just been started: about fifteen seconds. */
    private static final int TRIES_AT_FIRST = 50;

    private static final AtomicLong NAMES = new AtomicLong();

    private final RaftControl raft;
    private final Failpoint.Rule rule;
    private final String name = "fault-" + NAMES.incrementAndGet();
    private final SortedMap<String, Long> pids = new TreeMap<>();
    private final SortedMap<String, String> facts = new TreeMap<>();
    private final SortedMap<String, String> leftOut = new TreeMap<>();
    private final List<ProcessLog.Exposure> exposures = new ArrayList<>();
    private long hits;
    private boolean healed = true;
    private boolean countLost;

    public FailpointEffect(Cluster cluster, RaftControl raft, Failpoint.Rule rule, List<String> nodes) {
        super(cluster, nodes);
        this.raft = raft;
        this.rule = rule;
    }

    private boolean crashes() {
        return rule.action().equals("crash");
    }

    private boolean breaksTheDisk() {
        return rule.action().equals("fail") && rule.point().equals("log-sync");
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            NodeProcess process = cluster.process(node);
            if (process.isAlive() && !process.isPaused()) {
                pids.put(node, process.pid());
                if (crashes()) {
                    process.lives().requestExit(CRASHED);
                } else if (breaksTheDisk()) {
                    exposures.add(process.lives().expose("fail log-sync", ProcessLog.ErrorCount.UNSEEN));
                }
                if (ask(node, TRIES_AT_FIRST, () -> put(node)) == null) {
                    pids.remove(node);
                }
            }
            if (!pids.containsKey(node)) {
                leftOut.put(node, "left out: " + process.describe());
            }
        }
        if (pids.isEmpty()) {
            throw new CannotInjectException("none of " + aimedAt + " is running: " + leftOut);
        }
    }

    private boolean put(String node) throws IOException {
        raft.put(node, name, rule);
        return true;
    }

    private interface Question<T> {
        T ask() throws IOException;
    }

    /**
     * Asks more than once: other faults may end a node, or make it stand still, amid the question, and one that has just
     * been started does not listen yet.
     *
     * @return null when the node has ended meanwhile or stands still
     */
    private <T> @Nullable T ask(String node, int tries, Question<T> question) throws IOException {
        for (int i = 1; ; i++) {
            try {
                return question.ask();
            } catch (IOException e) {
                NodeProcess process = cluster.process(node);
                if (Waiting.until(() -> hasEnded(node) || process.isPaused(), GLANCE)) {
                    return null;
                }
                if (i >= tries) {
                    throw e;
                }
            }
        }
    }

    @Override
    public Evidence installed() throws IOException {
        facts.clear();
        facts.putAll(leftOut);
        boolean proven = true;
        for (String node : pids.keySet()) {
            Boolean there = hasCrashed(node)
                    ? Boolean.TRUE
                    : ask(node, TRIES, () -> raft.hits(node).containsKey(name));
            proven &= there == null || there;
            if (there == null) {
                facts.put(node, "accepted the rule, then exited or was paused");
            } else {
                facts.put(node, hasCrashed(node) ? "crashed" : there ? "rule installed" : "rule not installed");
            }
        }
        return new Evidence(proven, facts);
    }

    @Override
    public void undo() throws IOException {
        facts.clear();
        hits = 0;
        List<String> started = new ArrayList<>();
        for (String node : pids.keySet()) {
            NodeProcess process = cluster.process(node);
            if (!hasCrashed(node) && process.isAlive() && isTheSame(node)) {
                takeAway(node);
            } else if (!hasCrashed(node) && crashes() && isTheSame(node)) {
                healed = false;
                facts.put(node, "exited unexpectedly: " + process.describe());
            } else if (!hasCrashed(node)) {
                countLost = true;
                facts.put(node, "restarted or exited meanwhile, which cleared its rules");
            }
            if (hasCrashed(node)) {
                hits++;
                facts.put(node, "crashed as intended");
                started.add(node);
            }
        }
        exposures.forEach(ProcessLog.Exposure::close);
        ForEach.forEach(started, node -> Supervisor.startUnlessAlive(cluster, node));
        for (String node : started) {
            healed &= await(() -> cluster.isUp(node) || ProcessEffect.isHindered(cluster, node));
        }
    }

    /**
     * Asked more than once: other faults may end the node amid the request, which is then neither refused nor answered, and
     * an answer may be lost although the rule is gone.
     */
    private void takeAway(String node) throws IOException {
        long count = 0;
        @Nullable IOException failure = null;
        for (int i = 0; i < TRIES; i++) {
            try {
                @Nullable Long now = raft.hits(node).get(name);
                if (now != null) {
                    count = now;
                    raft.delete(node, name);
                }
                hits += count;
                facts.put(node, "the rule hit " + count + " times");
                return;
            } catch (IOException e) {
                failure = e;
            }
            if (Waiting.until(() -> hasEnded(node), crashes() ? END : GLANCE)) {
                // Of a crash that was wanted the caller takes care.
                if (!hasCrashed(node)) {
                    countLost = true;
                    facts.put(node, "was killed meanwhile, which cleared its rules");
                }
                return;
            }
        }
        throw failure == null ? new IOException(node + " was not queried") : failure;
    }

    private boolean hasEnded(String node) {
        return !cluster.process(node).isAlive() || !isTheSame(node);
    }

    private boolean isTheSame(String node) {
        Long before = pids.get(node);
        return before != null && cluster.process(node).pid() == before;
    }

    private boolean hasCrashed(String node) {
        OptionalInt code = cluster.process(node).exitCode();
        return (crashes() || breaksTheDisk())
                && isTheSame(node)
                && code.isPresent()
                && code.getAsInt() == (crashes() ? CRASHED : GAVE_UP);
    }

    @Override
    public Evidence undone() throws IOException {
        boolean gone = true;
        for (String node : pids.keySet()) {
            NodeProcess process = cluster.process(node);
            if (process.isAlive() && !process.isPaused() && isTheSame(node)) {
                Boolean still = ask(node, TRIES, () -> raft.hits(node).containsKey(name));
                gone &= still == null || !still;
            }
        }
        return new Evidence(healed && gone, facts);
    }

    @Override
    public @Nullable String fruitless() {
        return hits > 0 || countLost ? null : "the rule was active but never hit";
    }
}
