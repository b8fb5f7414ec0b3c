package dev.minos.kv.client.internal.call;

/** The client's logger. It has a class of its own, so that a process without failures does not load a logging system. */
public final class ClientLog {
    private static final System.Logger LOGGER = System.getLogger("dev.minos.kv.client");

    private ClientLog() {}

    public static void info(String line) {
        LOGGER.log(System.Logger.Level.INFO, line);
    }

    public static void warn(String line) {
        LOGGER.log(System.Logger.Level.WARNING, line);
    }
}
