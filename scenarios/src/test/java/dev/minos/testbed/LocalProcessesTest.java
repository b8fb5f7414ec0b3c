package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalProcessesTest {
    @TempDir
    private Path directory = Path.of("");

    private boolean isolatesClusters(String arguments, String... moreLines) throws IOException {
        Path file = Files.writeString(
                directory.resolve("store.yaml"), """
                # Comments do not count: {peers}, localhost:8001
                name: store
                description: Is never started, with {peers} or {data}.
                status: {get: /status}
                requests:
                  read:
                    default: {get: '/{key}', answers: [{status: 200, means: ok, value: /value}, {status: 404, means: absent}]}
                  write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
                peers: {each: '{id}'}
                command: [sh, -c, 'store --id={number} %s']
                """.formatted(arguments) + String.join("\n", moreLines));
        return Places.of(file.toString()).isolatesClusters();
    }

    @Test
    void clustersRunAtOnceUnaskedOnlyIfMinosChoosesAllTheirAddressesAndDirectories() throws IOException {
        assertTrue(isolatesClusters("--data={data} --peers={peers} --plugins=/tmp/build --wal={home}/wal/{id}"));
        assertTrue(isolatesClusters("--data={data} --peers={peers} --plugins=/tmp/build-1001/2048/lib"));

        assertTrue(isolatesClusters("--data={data}", "nodes: 1"));
        assertFalse(isolatesClusters("--data={data}"));
        assertFalse(isolatesClusters("--peers={peers}"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --metrics=900{number}"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --coordinator=localhost:2181"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --gossip-port 7946"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --log=/tmp/{id}"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --wal={here}/wal-{id}"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --gossip=7946"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --listen :7946"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --metrics={number}900"));
        assertFalse(isolatesClusters("--data={data} --peers={peers} --tag \" #1\" --log=/tmp/{id}"));
    }
}
