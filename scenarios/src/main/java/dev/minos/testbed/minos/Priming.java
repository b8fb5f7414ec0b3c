package dev.minos.testbed.minos;

import dev.minos.fault.internal.support.Threads;
import dev.minos.system.ReadMode;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import java.time.Duration;
import java.util.List;

/**
 * Sends requests to new nodes until their JVMs have compiled the code that serves them. Under a light load that would
 * take most of a scenario, whose latencies would then be those of the interpreter. Its keys are in no history.
 */
public final class Priming {
    /** The option of a cluster that asks for it. Only the testbed sets it. */
    public static final String OPTION = "primed";

    /** A node compiles a method after about 60 calls. */
    private static final int ROUNDS = 70;

    private static final Duration LONGEST = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private Priming() {}

    public static void run(SystemUnderTest system) {
        long deadline = System.nanoTime() + LONGEST.toNanos();
        List<Thread> clients = system.members().stream()
                .map(node -> Threads.start("priming-" + node, () -> send(system, node, deadline)))
                .toList();
        clients.forEach(client -> Threads.join(client, LONGEST.multipliedBy(3)));
    }

    private static void send(SystemUnderTest system, String node, long deadline) {
        String key = "priming-" + node;
        try (SystemClient client = system.client(node, TIMEOUT)) {
            for (int round = 0; round < ROUNDS && System.nanoTime() < deadline; round++) {
                client.execute(round % 2 == 0 ? new Request.Write(key, "a") : new Request.Cas(key, "a", "b"));
                ReadMode.STANDARD.forEach(mode -> client.execute(new Request.Read(key, mode.name())));
            }
            client.execute(new Request.Delete(key));
        }
    }
}
