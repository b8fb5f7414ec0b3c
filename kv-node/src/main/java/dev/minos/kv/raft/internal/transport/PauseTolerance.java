package dev.minos.kv.raft.internal.transport;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Keeps a leader from taking its own pause for the silence of a follower, at which Ratis would step down as soon as it
 * resumes. A follower that was not asked gets one more timeout to respond. Reads and the lease count only real responses.
 * Any thread.
 */
final class PauseTolerance {
    private long askedNanos = System.nanoTime();
    private boolean hasResponded;

    synchronized void responded() {
        hasResponded = true;
    }

    synchronized void asking(LogAppender appender) {
        excuse(appender);
        askedNanos = System.nanoTime();
    }

    private synchronized boolean excuse(LogAppender appender) {
        long unaskedMillis = (System.nanoTime() - askedNanos) / 1_000_000;
        if (hasResponded && unaskedMillis > appender.getServer().properties().minRpcTimeoutMs()) {
            hasResponded = false;
            appender.getFollower().updateLastRpcResponseTime();
            return true;
        }
        return false;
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
