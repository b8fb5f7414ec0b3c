package dev.minos.scenario.internal.execute.event;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Disk;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.SnapshotReceipts;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.fault.internal.plan.Events;
import dev.minos.fault.internal.support.DiskCall;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.reach.Situations;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.SampleFile;
import dev.minos.scenario.internal.record.log.LogTemplates;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.system.Capability;
import dev.minos.system.NodeStatus;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ActivitySource;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Observes a running cluster. It follows each node's process and log on a thread of its own, listens to the disks, and
 * receives the statuses and faults. It is thread-safe.
 */
public final class EventMonitor implements Events, AutoCloseable {
    private static final Set<Event> OF_STATUS =
            Set.of(Event.ELECTION, Event.NEW_LEADER, Event.CATCH_UP, Event.COMMIT, Event.WRITE);
    private static final Set<Event> OF_PROCESS = Set.of(Event.RESTART, Event.SNAPSHOT, Event.LOG);
    private static final long ARMED_NANOS = Duration.ofMillis(2).toNanos();
    private static final long IDLE_NANOS = Duration.ofMillis(50).toNanos();
    /** A log on another host is polled so many times less often, because each poll is a round trip. */
    private static final int REMOTE_FACTOR = 10;

    private final SystemUnderTest system;
    private final Path directory;
    private final LongSupplier clock;
    private final ToLongFunction<String> logStarts;
    private final SampleFile file;
    private final SampleFile logTimes;
    private final Supplier<LongSupplier> writes;
    private final Runnable sampleNow;
    private final Situations situations;
    private final List<Pattern> snapshots;
    private final EventLog log;
    private final Elections elections;
    private final Recoveries recoveries;
    private final LogTemplates templates = new LogTemplates();
    private final Map<String, String> fixed = new ConcurrentHashMap<>();
    private final Map<String, NodeProcess> processes = new ConcurrentHashMap<>();
    private final List<Thread> followers = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();
    private final StepCounts steps = new StepCounts();
    private final CallList calls = new CallList();
    private final FsyncTimes fsyncs = new FsyncTimes();
    private final AtomicInteger turns = new AtomicInteger();
    private volatile boolean isClosed;

    /**
     * Starts to observe a cluster that is running.
     *
     * @param logStarts how many bytes of a node's log belong to earlier runs on the cluster
     * @param writes starts a count of acknowledged writes
     * @param sampleNow asks for the statuses without delay
     */
    public static EventMonitor start(
            SystemUnderTest system,
            RunFacts run,
            ToLongFunction<String> logStarts,
            Supplier<LongSupplier> writes,
            Runnable sampleNow,
            Situations situations)
            throws IOException {
        EventMonitor monitor = new EventMonitor(system, run, logStarts, writes, sampleNow, situations);
        system.nodes().forEach(monitor::attach);
        return monitor;
    }

    private EventMonitor(
            SystemUnderTest system,
            RunFacts run,
            ToLongFunction<String> logStarts,
            Supplier<LongSupplier> writes,
            Runnable sampleNow,
            Situations situations)
            throws IOException {
        this.system = system;
        this.directory = run.directory().path();
        this.clock = run.clock();
        this.logStarts = logStarts;
        this.writes = writes;
        this.sampleNow = sampleNow;
        this.situations = situations;
        this.snapshots = system.logRules().snapshots();
        this.file = SampleFile.create(directory.resolve(RunEvents.FILE));
        this.logTimes = SampleFile.create(directory.resolve(RunEvents.LOG_TIMES));
        this.log = new EventLog(event -> write(file, event), clock);
        this.elections = new Elections(log);
        this.recoveries = new Recoveries(log, writes, this::isRunning);
    }

    private static void write(SampleFile file, ObjectNode line) {
        try {
            file.write(line);
        } catch (IOException diskFull) {
            // No verdict depends on these files, and triggers fire without them.
        }
    }

    /** Returns whether a node is running. A node or service that is not a process of the testbed counts as running. */
    private boolean isRunning(String node) {
        NodeProcess process = processes.get(node);
        return process == null || process.isAlive();
    }

    private void attach(String node) {
        NodeProcess process;
        try {
            process = system.cluster().process(node);
        } catch (UnsupportedOperationException notOurs) {
            return;
        }
        processes.put(node, process);
        Disk disk = system.cluster().disk(node);
        if (disk != null && disk.observe((operation, path) -> log.happened(Event.FILE, node, operation + " " + path))) {
            disks.add(disk);
            if (disk.steps() != null) {
                fsyncs.observe(node);
            }
            listen(disk, call -> {
                if (!call.step().operation().equals(FileStep.READ)) {
                    steps.add(call.step(), clock.getAsLong());
                }
                if (call.step().operation().equals(FileStep.FSYNC)) {
                    fsyncs.add(node, clock.getAsLong());
                }
                calls.add(node, call);
                return log.called(node, call);
            });
        }
        LogTail tail = new LogTail(process.log());
        long pid = pid(process);
        Thread thread = Threads.daemon("events-" + node, () -> follow(node, process, pid, tail));
        followers.add(thread);
        thread.start();
    }

    private void listen(Disk disk, @Nullable Function<DiskCall, BooleanSupplier> listener) {
        DiskSteps source = disk.steps();
        if (source != null) {
            source.listen(listener).forEach(steps::addEarlier);
        }
    }

    private void follow(String node, NodeProcess process, long firstPid, LogTail tail) {
        int factor = process.log().getFileSystem().equals(FileSystems.getDefault()) ? 1 : REMOTE_FACTOR;
        // The log on another host has not been masked.
        Secrets secrets = Secrets.of(system);
        long known = firstPid;
        long dated = -1;
        for (boolean isLast = false; !isLast; ) {
            isLast = isClosed;
            long pid = pid(process);
            if (pid >= 0 && pid != known) {
                known = pid;
                elections.restarted(node);
                recoveries.restarted(node);
            }
            boolean hasMore = tail.read(line -> logged(node, secrets.masked(line)));
            if (tail.seen() != dated || isLast) {
                dated = tail.seen();
                date(node, dated);
            }
            if (!hasMore && !isClosed) {
                LockSupport.parkNanos(factor * (log.awaits(OF_PROCESS) ? ARMED_NANOS : IDLE_NANOS));
            }
        }
    }

    private void date(String node, long bytes) {
        ObjectNode line = JsonNodeFactory.instance.objectNode().put("time", clock.getAsLong());
        write(logTimes, line.put("node", node).put("bytes", Math.max(0, bytes - logStarts.applyAsLong(node))));
    }

    private static long pid(NodeProcess process) {
        try {
            return process.pid();
        } catch (IllegalStateException notStarted) {
            return -1;
        }
    }

    private void logged(String node, String line) {
        log.happened(Event.LOG, node, line);
        if (snapshots.stream().anyMatch(pattern -> pattern.matcher(line).find())) {
            String detail = SnapshotReceipts.detail(snapshots, line);
            log.happened(Event.SNAPSHOT, node, detail);
            if (SnapshotReceipts.isReceipt(detail)) {
                situations.snapshotReceived();
            }
        }
        templates.add(line);
    }

    /** Takes a node's latest status, which is null if the node did not respond. */
    public void status(String node, @Nullable NodeStatus status) {
        if (status == null) {
            elections.failed(node);
            recoveries.failed(node);
        } else {
            elections.answered(status);
            recoveries.answered(status);
            situations.status(status);
        }
    }

    /** Marks the end of the warm-up. */
    public void beginFaults() {
        calls.begin("");
    }

    @Override
    public void injecting(Fault fault) {
        calls.begin(fault.line());
    }

    public void fault(FaultLog.Entry entry) {
        recoveries.fault(entry, elections.leader());
        situations.fault(entry);
        if (entry.phase() == FaultLog.Phase.INSTALLED
                && Alias.in(entry.intent()).contains(Alias.NEXT)) {
            turns.incrementAndGet();
        }
    }

    /** Returns whether a trigger waits for an event that shows in the statuses. */
    public boolean awaitsStatus() {
        return log.awaits(OF_STATUS);
    }

    /** Binds the alias {@code first-leader} to this node, and the numbered followers to the others. */
    public void bind(String leader) {
        fixed.put(Alias.FIRST_LEADER, leader);
        List<String> others = new ArrayList<>(system.nodes());
        others.remove(leader);
        for (int i = 0; i < others.size(); i++) {
            fixed.put(Alias.follower(i + 1), others.get(i));
        }
    }

    @Override
    public Watch watch(Trigger trigger) throws CannotInjectException {
        if (trigger.event() == Event.SNAPSHOT && snapshots.isEmpty()) {
            throw new CannotInjectException("this system does not declare which log lines show a snapshot");
        }
        if (trigger.event() == Event.SNAPSHOT
                && !trigger.argument().isEmpty()
                && !SnapshotReceipts.areShownBy(snapshots)) {
            throw new CannotInjectException("no pattern of 'log.snapshot' has the group 'received'");
        }
        if (trigger.event() == Event.FILE && disks.isEmpty()) {
            throw new CannotInjectException("file operations are seen only on FUSE disks of this machine");
        }
        Watch watch = switch (trigger.event()) {
            case WRITE -> elections.watchRise(trigger, situations::writes);
            case COMMIT -> elections.watchRise(trigger, () -> situations.writes() + elections.commits());
            case LEADER ->
                system.capabilities().contains(Capability.LEADER)
                        ? elections.watchLeader()
                        : new TrafficWatch(system.cluster().network(), system.nodes(), clock);
            default -> log.watch(trigger);
        };
        followers.forEach(LockSupport::unpark);
        sampleNow.run();
        return watch;
    }

    @Override
    public @Nullable String node(String alias) {
        return switch (alias) {
            case Alias.PREVIOUS_LEADER -> elections.previousLeader();
            case Alias.LAST_RESTARTED -> recoveries.lastRestarted();
            case Alias.NEXT -> system.nodes().get(turns.get() % system.nodes().size());
            case Alias.BUSIEST ->
                ForwardingSystem.find(system, ActivitySource.class)
                        .map(ActivitySource::busiest)
                        .orElse(null);
            default -> fixed.get(alias);
        };
    }

    @Override
    public LongSupplier countWrites() {
        return writes.get();
    }

    /** Reads the last log lines and writes the disk calls, their steps and the rare log templates. */
    @Override
    public void close() throws IOException, InterruptedException {
        isClosed = true;
        disks.forEach(disk -> disk.observe(null));
        disks.forEach(disk -> listen(disk, null));
        followers.forEach(LockSupport::unpark);
        try (file;
                logTimes) {
            for (Thread follower : followers) {
                follower.join(1_000);
            }
        }
        if (!disks.isEmpty()) {
            Files.writeString(new RunDirectory(directory).fsyncs(), fsyncs.json());
            Files.writeString(directory.resolve(RunEvents.CALLS), calls.json());
            Files.writeString(directory.resolve(RunEvents.STEPS), steps.json().toPrettyString() + "\n");
        }
        ObjectNode rare = JsonNodeFactory.instance.objectNode();
        templates.rare().forEach(rare::put);
        Files.writeString(directory.resolve(RunEvents.TEMPLATES), rare.toPrettyString() + "\n");
    }
}
