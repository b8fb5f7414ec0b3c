package dev.minos.kv.raft.transport;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Keeps a leader from taking its own pause for the silence of a follower, at which Ratis would step down as soon as it
 * resumes. A follower that was not asked gets one more timeout to respond. Reads and the lease count only real responses.
 * Any thread.
 */
final class PauseTolerance {
    private final long createdNanos = System.nanoTime();
    private long askedNanos = System.nanoTime();
    private boolean hasResponded;
    private boolean hasEverResponded;

    synchronized void responded() {
        hasResponded = true;
        hasEverResponded = true;
    }

    synchronized void asking(LogAppender appender) {
        excuse(appender);
        askedNanos = System.nanoTime();
    }

    private synchronized boolean excuse(LogAppender appender) {
        long unaskedMillis = (System.nanoTime() - askedNanos) / 1_000_000;
        if ((hasResponded && unaskedMillis > appender.getServer().properties().minRpcTimeoutMs())
                || isConnecting(appender)) {
            hasResponded = false;
            appender.getFollower().updateLastRpcResponseTime();
            return true;
        }
        return false;
    }

    /**
     * A new leader's first requests wait for connections and TLS handshakes, so they get four timeouts instead of one.
     * Entries and heartbeats have a connection each.
     */
    private boolean isConnecting(LogAppender appender) {
        var timeouts = appender.getServer().properties();
        long ageMillis = (System.nanoTime() - createdNanos) / 1_000_000;
        return ageMillis < 3L * timeouts.maxRpcTimeoutMs()
                && Math.min(
                                ageMillis,
                                appender.getFollower().getLastRpcResponseTime().elapsedTimeMs())
                        > timeouts.minRpcTimeoutMs() * 3L / 4
                && appender.getServer().getRaftConf().getPeer(appender.getFollowerId()) != null
                && (hasEverResponded || !appender.getServer().getInfo().isLeaderReady());
    }

    /** Ratis' check may be the first thread to resume. It calls only {@code getFollower}, which is final, hence a proxy. */
    LogAppender around(LogAppender appender) {
        return (LogAppender) Proxy.newProxyInstance(
                LogAppender.class.getClassLoader(), new Class<?>[] {LogAppender.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return arguments[0] == proxy || arguments[0] == appender;
                    }
                    if (method.getName().equals("getFollower") && excuse(appender)) {
                        appender.triggerHeartbeat();
                    }
                    try {
                        return method.invoke(appender, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }
}
