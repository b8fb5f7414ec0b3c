package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SearchedPlaceTest {
    @Test
    void aStoreThatNeedsNamespacesHasNoFaultsOfAProxy(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("spaced.yaml"), """
                name: spaced
                description: Its nodes need addresses of their own.
                network: namespace
                command: [store, '{http}']
                status: {get: /ready}
                requests:
                  read: {consistent: {get: '/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}}
                  write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
                """);
        SearchedPlace spaced = searched(file.toString());

        assertNotNull(spaced.obstacle(Fault.parse("reset n1")));
        assertNull(spaced.obstacle(Fault.parse("isolate n1")));
        assertNull(searched("minos").obstacle(Fault.parse("reset n1")));
    }

    private static SearchedPlace searched(String system) throws IOException {
        Place place = Places.of(system);
        return SearchedPlace.of(place, new Clusters(place, 1, Links.AS_NEEDED, null), null, Set.of(), "");
    }
}
