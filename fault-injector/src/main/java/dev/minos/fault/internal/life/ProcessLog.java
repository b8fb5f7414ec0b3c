package dev.minos.fault.internal.life;

import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import java.io.IOException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the life of each process of one node. Safe for use by many threads. The lock order is the process, this log,
 * then the disk. Clients never wait for this log's lock.
 */
public final class ProcessLog {
    private final Path log;
    private final Runnable updating;
    private final List<ProcessEvent> events = new ArrayList<>();
    private final ExitRule rule = new ExitRule();
    private final List<Exposure> exposures = new ArrayList<>();

    /** The time of the latest sign of service of each kind that has yet to be recorded. */
    private final Map<Kind, Long> signs = new ConcurrentHashMap<>();

    private volatile @Nullable String cutOffBy;

    private @Nullable NodeProcess foreign;
    private volatile @Nullable Life current;
    private long logBytes;
    private volatile long startedNanos = System.nanoTime();
    private volatile BooleanSupplier isJoining = () -> false;
    private volatile boolean mayGiveUp = true;
    private volatile Refusals refusals = (file, soFar) -> false;

    /** Counts the injected errors that the node has met. */
    public interface ErrorCount {
        /**
         * The count for errors that cannot be observed. It always grows, so that the fault's node and time alone
         * decide.
         */
        ErrorCount UNSEEN = System::nanoTime;

        long get() throws IOException;
    }

    /** Recognizes a process that has refused to start, and expects to be started again. */
    public interface Refusals {
        /** Returns whether the log ends with a reason that the store's description allows after these events. */
        boolean ends(Path log, List<ProcessEvent> events);
    }

    public ProcessLog(Path log) {
        this(log, () -> {});
    }

    /** @param updating writes what the node has printed into its log, if that does not happen at once */
    public ProcessLog(Path log, Runnable updating) {
        this.log = log;
        this.updating = updating;
    }

    /** Makes the log hold every line that the node has printed so far. */
    public void updateLog() {
        updating.run();
    }

    /**
     * Returns a log for a user's own implementation of a process. That process records nothing here, and is only told
     * that it may exit.
     */
    public static ProcessLog ofForeign(NodeProcess process) {
        ProcessLog lives = new ProcessLog(process.log());
        lives.foreign = process;
        return lives;
    }

    /** Returns whether the starts and exits of the node are recorded here. */
    public synchronized boolean hasProcesses() {
        return current != null;
    }

    /** Returns whether the latest process has exited. This takes no lock. */
    boolean isDown() {
        Life latest = current;
        return latest != null && latest.exit != null;
    }

    /** The life of one process. A new instance stands for a node that has not started yet. */
    public final class Life {
        private volatile ExitRule.@Nullable Judgement exit;
        private volatile boolean isSignalled;

        /** Records a start, just before it happens, and this process's exit if that has not been reported yet. */
        public Life next(OptionalInt exitCode) {
            exitCode.ifPresent(this::exited);
            synchronized (ProcessLog.this) {
                add(Kind.STARTED, 0, "");
                startedNanos = System.nanoTime();
                current = new Life();
                return current;
            }
        }

        /** Records SIGTERM or SIGKILL, just before it is sent. */
        public void signal(Kind signal) {
            isSignalled = true;
            add(signal, 0, "");
        }

        public boolean isSignalled() {
            return isSignalled;
        }

        /** Records the exit once. Returns whether it was requested or excused. */
        public boolean exited(int code) {
            synchronized (ProcessLog.this) {
                if (exit == null) {
                    if (isJoining.getAsBoolean()) {
                        add(Kind.JOINING, 0, "");
                    }
                    refresh();
                    updateLog();
                    if (rule.isRestarting()
                            && rule.ofExit(code).isCrash()
                            && !ExitRule.isFatal(code)
                            && refusals.ends(log, events)) {
                        add(Kind.REFUSED, 0, "");
                    }
                    add(Kind.EXITED, code, "");
                    exit = rule.ofExit(code);
                }
                return !exit.isCrash();
            }
        }

        /** See {@link NodeProcess#wasEnded}. */
        public boolean wasEnded() {
            synchronized (ProcessLog.this) {
                refresh();
                return isSignalled
                        || (exit != null
                                ? !exit.isCrash()
                                : equals(current) && !rule.ofExit(1).isCrash());
            }
        }
    }

    /** The period in which a fault injects errors. */
    public final class Exposure implements AutoCloseable {
        private final String fault;
        private final ErrorCount errors;
        private long seen;

        private Exposure(String fault, ErrorCount errors) {
            this.fault = fault;
            this.errors = errors;
        }

        private boolean hasNewErrors() {
            long before = seen;
            try {
                seen = errors.get();
                return seen != before;
            } catch (IOException hostIsOutOfReach) {
                return true;
            }
        }

        @Override
        public void close() {
            synchronized (ProcessLog.this) {
                refresh();
                exposures.remove(this);
            }
        }
    }

    /** Begins a period in which a fault injects errors. Call it before the first error can occur. */
    public synchronized Exposure expose(String fault, ErrorCount errors) {
        Optional.ofNullable(foreign).ifPresent(NodeProcess::foreseeEnd);
        observe();
        Exposure exposure = new Exposure(fault, errors);
        boolean ignored = exposure.hasNewErrors();
        exposures.add(exposure);
        return exposure;
    }

    /** Records that the current process is asked to exit with this code, or with {@link ProcessEvent#ANY_CODE}. */
    public void requestExit(int code) {
        Optional.ofNullable(foreign).ifPresent(NodeProcess::foreseeEnd);
        add(Kind.EXIT_REQUESTED, code, "");
    }

    public synchronized void damaged(boolean now) {
        if (now != isDamaged()) {
            add(now ? Kind.DAMAGED : Kind.REPAIRED, 0, "");
        }
    }

    public synchronized boolean isDamaged() {
        return rule.isDamaged();
    }

    /** Sets the condition under which the node counts as joining. The condition must not block. */
    public void joinsWhile(BooleanSupplier condition) {
        isJoining = condition;
    }

    void recognize(Refusals ofStore) {
        refusals = ofStore;
    }

    synchronized boolean hasRefused() {
        return rule.hasRefused();
    }

    /** Declares that the node must wait for its peers, so that their absence excuses nothing. */
    public void neverGivesUp() {
        mayGiveUp = false;
    }

    public synchronized List<ProcessEvent> events() {
        refresh();
        return List.copyOf(events);
    }

    /** Notes a sign of service, unless the request that showed it may have gone to an earlier process. */
    void saw(Kind sign, long requestedNanos) {
        if (requestedNanos - startedNanos > 0) {
            signs.put(sign, requestedNanos);
        }
    }

    /** Updates the fault that keeps the node from its peers, if any. */
    synchronized void cutOffBy(Supplier<@Nullable String> fault) {
        refresh();
        cutOffBy = fault.get();
        if (cutOffBy == null) {
            keep(new ProcessEvent(Kind.RECONNECTED, System.nanoTime(), logBytes, 0, ""));
        }
    }

    boolean isCutOff() {
        return cutOffBy != null;
    }

    Duration sinceStart() {
        return Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    public synchronized boolean hasMetError() {
        return rule.hasMetError();
    }

    synchronized void add(Kind kind, int number, String fault) {
        observe();
        keep(new ProcessEvent(kind, System.nanoTime(), logBytes, number, fault));
    }

    /** Records the errors and the service since the last call, if they can matter. */
    synchronized void refresh() {
        if (!exposures.isEmpty() || rule.awaitsService()) {
            observe();
        }
    }

    /**
     * Records the signs of service and the errors since the last call. A new error may be the cause of every line that
     * the node has logged since then.
     */
    private void observe() {
        long before = logBytes;
        updateLog();
        try {
            logBytes = Files.size(log);
        } catch (IOException | ClosedFileSystemException e) {
            // The node has no log yet, or its host is out of reach.
        }
        for (Kind sign : List.of(Kind.CAME_UP, Kind.WROTE, Kind.FOLLOWED)) {
            Long nanos = signs.remove(sign);
            // A replica that meets no more errors on a failing disk has stopped writing, whatever its status says.
            if (nanos != null && (sign != Kind.FOLLOWED || exposures.isEmpty())) {
                keep(new ProcessEvent(sign, nanos, logBytes, 0, ""));
            }
        }
        for (Exposure exposure : exposures) {
            if (exposure.hasNewErrors()) {
                keep(new ProcessEvent(Kind.MET_ERROR, System.nanoTime(), before, 0, exposure.fault));
            }
        }
        String fault = cutOffBy;
        if (mayGiveUp && fault != null) {
            keep(new ProcessEvent(Kind.CUT_OFF, System.nanoTime(), before, 0, fault));
        }
    }

    private void keep(ProcessEvent event) {
        if (rule.apply(event)) {
            events.add(event);
        }
    }
}
