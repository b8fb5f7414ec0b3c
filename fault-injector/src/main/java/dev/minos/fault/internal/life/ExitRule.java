package dev.minos.fault.internal.life;

import dev.minos.fault.internal.life.ProcessEvent.Kind;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the exits and the crash lines of one node. The result is a pure function of the node's events, and an
 * instance is the state of that function after some of them. It belongs to one thread at a time.
 *
 * <p>A process is excused if it met an injected error and has not served normally since, whatever it logs. Its
 * successor inherits no excuse, so it must recover. Damaged files excuse every process that starts on them, because it
 * may read them at any time. A process that starts while it cannot reach its peers may give up, but not by a signal.
 * Once they are back, that excuse is late: it lasts a little longer, and only if the process names the peers as its
 * reason. A segmentation fault is never excused. SIGBUS can be, because the kernel reports an I/O error in a mapped
 * file with it.
 */
public final class ExitRule {
    /** A process that has begun to shut down may still acknowledge writes for a moment. */
    private static final Duration WRITING = Duration.ofSeconds(2);

    /** A status is weaker evidence than a write, but a replica may offer no other. */
    private static final Duration FOLLOWING = Duration.ofSeconds(5);

    /**
     * A process that used to take writes may refuse them because it is shutting down, or because it is no longer the
     * leader.
     */
    private static final Duration DRAINING = Duration.ofSeconds(30);

    /** A wait for the peers that began before they were back may still time out. */
    private static final Duration TIMING_OUT = Duration.ofSeconds(30);

    private static final int SIGSEGV = 139;

    /** The exit codes of SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV and SIGSYS. */
    private static final Set<Integer> FATAL = Set.of(132, 133, 134, 135, 136, SIGSEGV, 159);

    private static final Pattern NEVER_EXCUSED =
            Pattern.compile("(?i)\\bSIGSEGV\\b|segmentation (fault|violation)|: SEGV |\\bsignal:? 11\\b"
                    + "|(Address|Memory|Thread)Sanitizer: |WARNING: DATA RACE|\\.\\w+:\\d+:\\d+: runtime error: ");

    /** The faults that are active, or after whose healing the node has yet to serve normally, by their numbers. */
    private final Map<Integer, Excuse> faults = new LinkedHashMap<>();

    private final Set<Integer> requestedCodes = new HashSet<>();
    private @Nullable Excuse error;
    private @Nullable String cutOffBy;
    private @Nullable ProcessEvent reconnection;
    private boolean hasRun;
    private boolean hasWritten;
    private boolean isRestarting;
    private boolean isJoining;
    private boolean hasRefused;
    private boolean isDamaged;
    private boolean startedDamaged;

    public enum Verdict {
        REQUESTED,
        EXCUSED,
        CRASH
    }

    /**
     * The verdict on one exit or crash line.
     *
     * @param excuse a phrase that names the excuse, such as "after 'disk-full'"; empty if there is none
     * @param isLate whether the peers were back, so that the excuse fails if the process names another reason
     */
    public record Judgement(Verdict verdict, String excuse, boolean isLate) {
        public static final Judgement REFUSED = excused("on a start, as 'log.allow' permits");
        static final Judgement REQUESTED = new Judgement(Verdict.REQUESTED, "", false);
        static final Judgement CRASH = new Judgement(Verdict.CRASH, "", false);

        private static Judgement excused(String excuse) {
            return new Judgement(Verdict.EXCUSED, excuse, false);
        }

        public boolean isCrash() {
            return verdict == Verdict.CRASH;
        }
    }

    /** An error or a fault, and the first signs of service since it ended. */
    private final class Excuse {
        final ProcessEvent cause;
        final Map<Kind, Long> firstNanos = new EnumMap<>(Kind.class);
        boolean hasEnded;

        Excuse(ProcessEvent cause) {
            this.cause = cause;
            this.hasEnded = cause.kind() == Kind.MET_ERROR;
        }

        boolean expiresAt(ProcessEvent sign) {
            Long first = firstNanos.get(sign.kind());
            return first != null
                    && sign.nanos() - first
                            >= (sign.kind() == Kind.WROTE ? WRITING : hasWritten ? DRAINING : FOLLOWING).toNanos();
        }

        boolean notes(ProcessEvent sign) {
            return hasEnded && firstNanos.putIfAbsent(sign.kind(), sign.nanos()) == null;
        }

        Judgement judgement() {
            return Judgement.excused("after '" + cause.fault() + "'");
        }
    }

    ExitRule() {}

    /** Returns whether the exit code is that of a signal which a program raises against itself. */
    public static boolean isFatal(int code) {
        return FATAL.contains(code);
    }

    /** Judges every exit among the events. */
    public static Map<ProcessEvent, Judgement> ofExits(List<ProcessEvent> events) {
        Map<ProcessEvent, Judgement> exits = new LinkedHashMap<>();
        ExitRule rule = new ExitRule();
        for (ProcessEvent event : events) {
            rule.apply(event);
            if (event.kind() == Kind.EXITED) {
                exits.put(event, rule.ofExit(event.number()));
            }
        }
        return exits;
    }

    /**
     * Judges a line that looks like a crash.
     *
     * @param endByte where the line ends in the log
     * @param allows whether the store's description allows the line after the fault of this event
     */
    public static Judgement ofLine(
            List<ProcessEvent> events, String line, long endByte, Predicate<ProcessEvent> allows) {
        if (NEVER_EXCUSED.matcher(line).find()) {
            return Judgement.CRASH;
        }
        ExitRule rule = new ExitRule();
        events.stream().filter(event -> event.logBytes() < endByte).forEachOrdered(rule::apply);
        return rule.injectedError()
                .or(() -> rule.faults.values().stream()
                        .filter(fault -> allows.test(fault.cause))
                        .findFirst()
                        .map(Excuse::judgement))
                .or(() -> rule.missingPeers().filter(excuse -> hasExcusedExitAfter(events, endByte)))
                .orElse(Judgement.CRASH);
    }

    /** Returns the faults after which the node has yet to serve normally, once these events have happened. */
    public static List<ProcessEvent> recentFaults(List<ProcessEvent> events) {
        ExitRule rule = new ExitRule();
        events.forEach(rule::apply);
        return rule.faults.values().stream().map(fault -> fault.cause).toList();
    }

    /**
     * Returns whether the next exit after this log position is excused. The lines of a process that cannot reach its
     * peers are excused only if it does give up.
     */
    private static boolean hasExcusedExitAfter(List<ProcessEvent> events, long endByte) {
        return ofExits(events).entrySet().stream()
                .filter(exit -> exit.getKey().logBytes() >= endByte)
                .findFirst()
                .map(Map.Entry::getValue)
                .filter(exit -> exit.verdict == Verdict.EXCUSED)
                .isPresent();
    }

    /** Judges an exit of the current process. Many stores respond to SIGTERM with 1 or 143, so those count as requested. */
    Judgement ofExit(int code) {
        if (code == SIGSEGV) {
            return Judgement.CRASH;
        }
        if (isFatal(code)) {
            return injectedError().orElse(Judgement.CRASH);
        }
        if (requestedCodes.contains(code) || requestedCodes.contains(ProcessEvent.ANY_CODE)) {
            return Judgement.REQUESTED;
        }
        if (hasRefused) {
            return Judgement.REFUSED;
        }
        Optional<Judgement> peers = missingPeers().filter(excuse -> !(excuse.isLate && isJoining));
        return injectedError()
                .or(() -> peers)
                .orElse(isJoining ? Judgement.excused("before it had joined") : Judgement.CRASH);
    }

    private Optional<Judgement> missingPeers() {
        return Optional.ofNullable(cutOffBy)
                .map(fault ->
                        new Judgement(Verdict.EXCUSED, "on a start during '" + fault + "'", reconnection != null));
    }

    private Optional<Judgement> injectedError() {
        return Optional.ofNullable(
                error != null ? error.judgement() : startedDamaged ? Judgement.excused("on its damaged files") : null);
    }

    /** Returns false if the event can change no judgement, so that it need not be kept. */
    boolean apply(ProcessEvent event) {
        boolean matters = true;
        switch (event.kind()) {
            case STARTED -> start();
            case SIGTERM, SIGKILL -> requestedCodes.add(ProcessEvent.ANY_CODE);
            case EXIT_REQUESTED -> requestedCodes.add(event.number());
            case EXITED -> {
                isRestarting = false;
                if (reconnection != null && event.nanos() - reconnection.nanos() > TIMING_OUT.toNanos()) {
                    cutOffBy = null;
                }
            }
            case MET_ERROR -> {
                matters = error == null || !error.firstNanos.isEmpty();
                if (matters) {
                    error = new Excuse(event);
                }
            }
            case DAMAGED, REPAIRED -> isDamaged = event.kind() == Kind.DAMAGED;
            case JOINING -> isJoining = true;
            case REFUSED -> hasRefused = true;
            case CUT_OFF -> {
                matters = isRestarting && (cutOffBy == null || reconnection != null);
                if (matters) {
                    cutOffBy = event.fault();
                    reconnection = null;
                }
            }
            case RECONNECTED -> {
                matters = isRestarting && cutOffBy != null && reconnection == null;
                if (matters) {
                    reconnection = event;
                }
            }
            case FAULT_HERE, FAULT_ELSEWHERE -> faults.put(event.number(), new Excuse(event));
            case HEALED -> Optional.ofNullable(faults.get(event.number())).ifPresent(fault -> fault.hasEnded = true);
            case CAME_UP -> {
                matters = isRestarting;
                if (matters) {
                    cutOffBy = null;
                }
                isRestarting = false;
            }
            case WROTE, FOLLOWED -> matters = serve(event);
        }
        return matters;
    }

    private void start() {
        // The time for a shutdown belonged to the previous process, so one sign of service is enough here.
        faults.values().removeIf(fault -> !fault.firstNanos.isEmpty());
        requestedCodes.clear();
        error = null;
        cutOffBy = null;
        isJoining = false;
        hasRefused = false;
        isRestarting = hasRun;
        hasRun = true;
        hasWritten = false;
        startedDamaged = isDamaged;
    }

    private boolean serve(ProcessEvent sign) {
        boolean matters = faults.values().removeIf(fault -> fault.expiresAt(sign));
        if (sign.kind() == Kind.WROTE && !hasWritten) {
            hasWritten = true;
            matters = true;
        }
        for (Excuse fault : faults.values()) {
            matters |= fault.notes(sign);
        }
        if (error != null && error.expiresAt(sign)) {
            error = null;
            return true;
        }
        return (error != null && error.notes(sign)) || matters;
    }

    /** Returns whether a sign of service could change a judgement. */
    boolean awaitsService() {
        return isRestarting || error != null || !faults.isEmpty();
    }

    boolean isRestarting() {
        return isRestarting;
    }

    boolean hasRefused() {
        return hasRefused;
    }

    boolean hasMetError() {
        return error != null;
    }

    boolean isDamaged() {
        return isDamaged;
    }
}
