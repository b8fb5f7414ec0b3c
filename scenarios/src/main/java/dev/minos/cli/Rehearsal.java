package dev.minos.cli;

import dev.minos.checker.Linearizability;
import dev.minos.cli.check.SampleHistories;
import dev.minos.kv.client.KvClient;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Runs the short commands once, so that the launcher can list and archive their classes. The argument is an empty
 * directory, which {@code MINOS_HOME} names too.
 */
final class Rehearsal {
    private static final String STATE = """
            {"pid":1,"started":"never","http":{"n1":"http://127.0.0.1:1"}}""";

    private Rehearsal() {}

    public static void main(String[] arguments) throws IOException, URISyntaxException, ClassNotFoundException {
        Path home = Path.of(arguments[0]);
        String histories = SampleHistories.writeTo(home.resolve("histories")).toString();
        run("check", histories);
        run("check", "--json", "--model", "cas-register", histories);
        run("check", "--witness", histories);
        run("check", SampleHistories.writeRandomTo(home.resolve("random")).toString());
        Files.writeString(home.resolve("cluster.json"), STATE);
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Thread server = new Thread(() -> serve(node));
            server.setDaemon(true);
            server.start();
            String endpoint = "127.0.0.1:" + node.getLocalPort();
            run("kv", "get", "k", "--endpoint", endpoint);
            run("kv", "get", "k", "--endpoint", endpoint, "--json");
            run("kv", "put", "k", "v", "--endpoint", endpoint);
            run("kv", "list", "--endpoint", endpoint);
        }
        loadRest(Linearizability.class, "dev/minos/");
        loadRest(KvClient.class, "dev/minos/");
        loadRest(RunVerdict.class, "dev/minos/scenario/internal/(record/|judge/(mode|verdict|stored)/|explain/)");
        loadRest(Main.class, "dev/minos/cli/(check|support|kv)/");
        Main.main(new String[] {"--version"});
    }

    private static void run(String... words) {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        Main.execute(nowhere, nowhere, words);
    }

    /**
     * Loads all classes of these packages in a jar. The first class that the archive lacks costs a command a fifth of
     * its time, because every jar is opened.
     */
    private static void loadRest(Class<?> inJar, String packages)
            throws IOException, URISyntaxException, ClassNotFoundException {
        Pattern wanted = Pattern.compile("(" + packages + ".*)\\.class");
        try (ZipFile jar = new ZipFile(new File(
                inJar.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                Matcher name = wanted.matcher(entry.getName());
                if (name.matches()) {
                    Class.forName(name.group(1).replace('/', '.'), false, inJar.getClassLoader());
                }
            }
        }
    }

    /** Stands in for a node, which would take seconds to start: redirects a request, then answers it. */
    private static void serve(ServerSocket node) {
        for (boolean redirect = true; !node.isClosed(); redirect = !redirect) {
            try (Socket client = node.accept()) {
                BufferedReader request =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
                if (request.lines().noneMatch(String::isEmpty)) {
                    continue; // The request ended within its headers.
                }
                String response = (redirect ? "HTTP/1.1 307 Temporary Redirect" : "HTTP/1.1 200 OK")
                        + "\r\nLocation: http://127.0.0.1:" + node.getLocalPort()
                        + "\r\nMinos-Node: n1\r\nETag: \"1\"\r\nContent-Type: application/json\r\nConnection: close"
                        + "\r\nContent-Length: 13\r\n\r\n{\"version\":1}";
                client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                request.transferTo(Writer.nullWriter());
            } catch (IOException closed) {
                // The client retries, unless the rehearsal is over.
            }
        }
    }
}
