package dev.minos.kv.http.ui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCertificates;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.Browser;
import dev.minos.testing.TakesLong;
import io.undertow.Handlers;
import io.undertow.Undertow;
import io.undertow.server.handlers.proxy.LoadBalancingProxyClient;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page at /ui with a large store, over HTTPS, and with a broken cluster. */
@TakesLong
final class UiClusterIT {
    @TempDir
    Path directory;

    @Test
    void aPageOfAMillionKeysTakesAboutOneRequestARow() throws Exception {
        try (Browser browser = Browser.start();
                TestCluster cluster = TestCluster.processes(directory, 1)) {
            for (int batch = 0; batch < 1000; batch++) {
                String keys =
                        names("\"f%03d/k".formatted(batch / 10) + "%04d\":\"v\"", batch % 10 * 1000, 1000).stream()
                                .collect(Collectors.joining(",", "{", "}"));
                cluster.acknowledged("POST", "/key", keys);
            }
            UiPage page = new UiPage(browser, cluster);
            browser.open(cluster.uri("n1", "/ui").toString());
            page.awaitRows(names("f%03d/", 0, 50));
            long listings = browser.requests().stream()
                    .filter(url -> url.contains("/key?"))
                    .count();
            assertTrue(listings <= 2 * 51, listings + " requests");
            page.click("#next");
            page.awaitRows(names("f%03d/", 50, 50));
            assertEquals(true, browser.run("return document.querySelector('#next').disabled"));
            page.click("#rows li:last-child a");
            page.awaitRows(names("k%04d", 0, 50));
            page.click("#next");
            page.awaitRows(names("k%04d", 50, 50));
            browser.picture("ui-million");
            page.click("#previous");
            page.awaitRows(names("k%04d", 0, 50));
            browser.find("#prefix").sendKeys("k987");
            page.awaitRows(names("k%04d", 9870, 10));
        }
    }

    @Test
    void overHttpsAForwardingFollowerServesThePageUnderAnotherName() throws Exception {
        TestCertificates tls = TestCertificates.make(directory);
        List<String> flags = new ArrayList<>(tls.flags());
        flags.addAll(List.of("--on-follower", "forward", "--election-timeout", "2s..4s"));
        try (Browser browser = Browser.start("--ignore-certificate-errors");
                TestCluster cluster =
                        TestCluster.prepareSecured(directory, 2, tls, "unused", flags.toArray(String[]::new))) {
            cluster.start().makeLeader("n2");
            cluster.put("k", "old");
            UiPage page = new UiPage(browser, cluster);
            browser.open(cluster.uri("n1", "/ui#key=k").toString().replace("127.0.0.1", "localhost"));
            page.awaitText("#value", "old");
            page.appendAndSave("er");
            page.awaitText("#modes tr:first-child td:nth-child(2)", "older");
            page.awaitText("#modes tr:first-child td:nth-child(2)", "from n2");
            page.awaitText("#modes tr:last-child td:last-child", "older");
        }
    }

    private static List<String> names(String format, int first, int count) {
        return IntStream.range(first, first + count).mapToObj(format::formatted).toList();
    }

    @Test
    void aMemberThatIsCutOffShowsAStaleReadAndALastOneStillShowsItsKeys() throws Exception {
        try (Browser browser = Browser.start();
                TestCluster cluster = TestCluster.prepare(directory, 3, "--election-timeout", "2s..4s")) {
            cluster.ids().forEach(id -> cluster.node(id).runWithFailpoints());
            cluster.start().makeLeader("n2");
            cluster.put("k", "old");
            cluster.awaitStale("n1", "k", "old");
            cluster.rules("n1", "PUT", "/elections", "{\"point\":\"elections\",\"action\":\"block\"}");
            cluster.rules("n1", "PUT", "/appends", "{\"point\":\"appends\",\"action\":\"block\"}");
            UiPage page = new UiPage(browser, cluster);
            browser.open(cluster.uri("n1", "/ui#key=k").toString());
            page.awaitText("#modes tr:last-child td:last-child", "old");
            page.awaitText("#value", "old");
            page.appendAndSave(" and new");
            page.awaitText("#outcome.ok", "Saved");
            page.awaitText("#modes tr:first-child td:last-child.failed", "oldstale read");
            page.awaitText("#modes tr:first-child td:nth-child(3).unknown", "No value");
            page.awaitText("#modes tr:last-child td:nth-child(3)", "old and new");
            assertEquals(List.of(), page.texts("#modes td:nth-child(3).failed"));
            browser.picture("ui-partition");

            cluster.kill("n2");
            cluster.kill("n3");
            page.awaitText("#summary", "No leader");
            page.awaitText("#members tr:last-child", "no connection");
            page.awaitText("#listing.unknown", "state of n1");
            page.awaitRows(List.of("k"));
            page.appendAndSave("!");
            page.awaitText("#outcome.failed", "nothing was written");
            browser.size(420, 900).picture("ui-no-leader");
        }
    }

    @Test
    void behindAProxyThatEndsTlsThePageReadsWritesAndFollowsChanges() throws Exception {
        TestCertificates tls = TestCertificates.make(directory);
        try (Browser browser = Browser.start("--ignore-certificate-errors");
                TestCluster cluster = TestCluster.embedded(directory, 1)) {
            Undertow proxy = Undertow.builder()
                    .addHttpsListener(0, "127.0.0.1", tls.showing(tls))
                    .setHandler(Handlers.proxyHandler(new LoadBalancingProxyClient().addHost(cluster.uri("n1", ""))))
                    .build();
            proxy.start();
            try {
                UiPage page = new UiPage(browser, cluster);
                page.put("k", "old");
                int port = ((InetSocketAddress) proxy.getListenerInfo().get(0).getAddress()).getPort();
                browser.open("https://localhost:" + port + "/ui#key=k");
                page.awaitText("#value", "old");

                page.appendAndSave("er");
                page.awaitText("#outcome.ok", "Saved");
                assertEquals("older", page.valueOf("k"));
                page.put("later", "v");
                page.awaitRows(List.of("k", "later"));
                browser.picture("ui-proxy");
            } finally {
                proxy.stop();
            }
        }
    }
}
