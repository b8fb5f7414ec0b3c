package dev.minos.kv.startup;

import dev.minos.kv.support.Reasons;
import java.net.BindException;
import java.nio.file.Path;

/** Why a node did not start, in one sentence, with the exit code that tells an operator what to do. */
public record StartFailure(ExitCode code, String message) {
    /** What the node was doing when it failed. */
    public enum Stage {
        DATA_DIRECTORY,
        RAFT,
        NETWORK
    }

    public static StartFailure of(Stage stage, Exception failure, Path data) {
        String text = Reasons.ofRootCause(failure);
        if (FullDisk.explains(text, data)) {
            return new StartFailure(ExitCode.BROKEN, FullDisk.withSpaceLeft(text, data));
        }
        return switch (stage) {
            case DATA_DIRECTORY -> new StartFailure(ExitCode.DATA, text);
            case NETWORK -> new StartFailure(ExitCode.UNAVAILABLE, text);
            case RAFT -> isTakenAddress(failure) ? new StartFailure(ExitCode.UNAVAILABLE, text) : ofRaft(text, data);
        };
    }

    private static StartFailure ofRaft(String text, Path data) {
        if (text.contains("direct buffer memory")) {
            String advice = "too little direct memory: each Raft group needs 8 MiB, so raise -XX:MaxDirectMemorySize";
            return new StartFailure(ExitCode.BROKEN, advice + " in MINOS_JAVA_OPTS. " + text);
        }
        if (text.contains("library cannot be loaded")) {
            return new StartFailure(ExitCode.BROKEN, text);
        }
        return new StartFailure(ExitCode.DATA, "the data in " + data + " cannot be used: " + text);
    }

    private static boolean isTakenAddress(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException
                    || String.valueOf(cause.getMessage()).contains("Failed to bind")) {
                return true;
            }
        }
        return false;
    }
}
