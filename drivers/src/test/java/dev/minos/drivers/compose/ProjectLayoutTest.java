package dev.minos.drivers.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectLayoutTest {
    @TempDir
    Path directory;

    @Test
    void findsTheNodesAmongOtherServices() throws IOException {
        ProjectLayout layout = Projects.layout(directory, """
                services:
                  kv10: {image: 'example/etcd:3.5', command: 'etcd --listen-client-urls http://0.0.0.0:4001', links: [kv2]}
                  kv2: {image: 'example/etcd:3.4', command: etcd --name=two}
                  kv-init: {image: example/etcd, command: etcdctl put a b}
                  web: {image: nginx, deploy: {replicas: 3}}
                  debug: {image: example/etcd, profiles: [never-active], network_mode: host}
                """);

        assertEquals(
                "n1 is kv2:2379, n2 is kv10:4001; beside them service.kv-init (job), service.web-1 (proxy), service.web-2 (proxy), service.web-3 (proxy)",
                layout.toString());
        assertEquals("two", layout.instance("n1").service().id());
        assertEquals("kv10", layout.instance("n2").service().id());
    }

    @Test
    void asksWhereTheNodesAreNotPlain() throws IOException {
        String yaml = "services: {left: {image: one}, right: {image: other}}";

        assertTrue(String.valueOf(assertThrows(SystemFileException.class, () -> Projects.layout(directory, yaml))
                        .getMessage())
                .contains("--compose-nodes"));
        assertTrue(String.valueOf(
                        assertThrows(SystemFileException.class, () -> Projects.layout(directory, yaml, "rigt"))
                                .getMessage())
                .contains("'right'"));
        assertEquals(
                "n1 is right:7000; beside them service.left",
                Projects.layout(directory, yaml, "right:7000").toString());
    }

    @ParameterizedTest
    @CsvSource({
        "b, 2379, 10.9.0.3:2379",
        "Fixed, 80, 10.9.0.2:80",
        "minos-n2, 2379, 10.9.0.3:2379",
        "10.9.0.3, 2379, 10.9.0.3:2379",
        "localhost, 12379, 10.9.0.3:2379",
        "localhost, 2379, unresolved",
        "10.5.0.7, 2379, unresolved"
    })
    void anAnnouncedAddressLeadsIntoTheCopyOrNowhere(String host, int port, String expected) throws IOException {
        ProjectLayout layout = Projects.layout(
                directory,
                "services: {a: {image: etcd, container_name: fixed}, b: {image: etcd, ports: ['12379:2379']}}");

        InetSocketAddress address =
                new Subnet(layout, "10.9.0.0/24", "").resolve(layout, InetSocketAddress.createUnresolved(host, port));

        assertEquals(
                expected, address.isUnresolved() ? "unresolved" : address.getHostString() + ":" + address.getPort());
    }
}
