package dev.minos.fault.internal.effect;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ProcessFault;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessEffectTest {
    private static <T> T fake(Class<T> type, Function<String, @Nullable Object> resultOfMethod) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> resultOfMethod.apply(method.getName())));
    }

    @Test
    void aPauseThatAKillOvertakesIsSkipped(@TempDir Path directory) {
        AtomicBoolean isAlive = new AtomicBoolean(true);
        NodeProcess process = fake(NodeProcess.class, method -> switch (method) {
            case "isAlive" -> isAlive.get();
            case "pid" -> 7L;
            case "hashCode" -> 7;
            case "pause" -> {
                isAlive.set(false);
                throw new IllegalStateException("node n1 is not running");
            }
            default -> false;
        });
        Cluster cluster = fake(Cluster.class, method -> switch (method) {
            case "process" -> process;
            case "disk" -> null;
            default -> directory;
        });

        assertThrows(
                CannotInjectException.class,
                new ProcessEffect(cluster, ProcessFault.Verb.PAUSE, List.of("n1"))::install);
    }
}
