package dev.minos.report;

import dev.minos.fault.internal.support.Trees;
import dev.minos.report.internal.data.RunDirectories;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.report.internal.messages.MessagesSection;
import dev.minos.report.internal.server.ListedSearch;
import dev.minos.report.internal.server.Loopback;
import dev.minos.report.internal.server.RunsIndex;
import dev.minos.report.internal.server.RunsPage;
import dev.minos.scenario.internal.judge.stored.Standing;
import io.undertow.Undertow;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.BlockingHandler;
import io.undertow.server.handlers.form.FormData;
import io.undertow.server.handlers.form.FormDataParser;
import io.undertow.server.handlers.form.FormParserFactory;
import io.undertow.util.Headers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Serves all runs to the browser, on loopback only. No file is ever replaced, and deleting needs the token of a page
 * that this server has made. A request with another host name is rejected, so that no foreign page can reach the server
 * through a name of its own. The class is thread-safe.
 */
public final class RunsServer implements AutoCloseable {
    private static final Set<String> PAGES = Set.of(ReportPage.FILE, ComparisonPage.FILE, MessagesSection.FILE);
    private static final String ZIP = ".zip";

    private final Path root;
    private final Function<Path, Optional<ListedSearch>> searches;
    private final RunsIndex index;
    private final Loopback loopback = new Loopback();
    private final Undertow server;

    /** The runs that this server has deleted. A double click asks twice. */
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();

    private RunsServer(Path root, int port, Function<Path, Optional<ListedSearch>> searches) throws IOException {
        this.root = root;
        this.searches = searches;
        this.index = new RunsIndex(root, searches);
        server = Loopback.start(port, new BlockingHandler(this::handle));
    }

    /**
     * Serves the runs below this directory.
     *
     * @param port 0 for any free one
     * @throws IOException when there is no such directory or the port is taken
     */
    public static RunsServer start(Path root, int port) throws IOException {
        return start(root, port, directory -> Optional.empty());
    }

    /** Serves the runs below this directory, and the searches that the function recognises. This method is not API. */
    public static RunsServer start(Path root, int port, Function<Path, Optional<ListedSearch>> searches)
            throws IOException {
        return new RunsServer(root.toRealPath(), port, searches);
    }

    public String address() {
        return Loopback.address(server);
    }

    @Override
    public void close() {
        server.stop();
    }

    private void handle(HttpServerExchange exchange) {
        try {
            route(exchange);
        } catch (NoSuchFileException e) {
            Loopback.send(exchange, 404, "No such run or file.");
        } catch (IOException | UncheckedIOException e) {
            Loopback.send(exchange, 500, String.valueOf(e.getMessage()));
        }
    }

    private void route(HttpServerExchange exchange) throws IOException {
        String path = exchange.getRelativePath();
        String method = exchange.getRequestMethod().toString();
        if (method.equals("POST") && path.equals("/delete")) {
            delete(exchange);
        } else if (!method.equals("GET")) {
            Loopback.send(exchange, 405, "Only GET is allowed.");
        } else if (path.equals("/")) {
            String run = query(exchange, "deleted");
            Loopback.sendHtml(
                    exchange,
                    new RunsPage(index.entries(), filter(exchange), loopback.token())
                            .html(deleted.contains(run) ? run : ""));
        } else if (path.startsWith("/run/")) {
            run(exchange, path.substring("/run/".length()));
        } else {
            Loopback.send(exchange, 404, "Not found.");
        }
    }

    private static RunsIndex.Filter filter(HttpServerExchange exchange) {
        return new RunsIndex.Filter(
                query(exchange, "scenario"),
                query(exchange, "system"),
                query(exchange, "verdict"),
                query(exchange, "q"));
    }

    private static String query(HttpServerExchange exchange, String name) {
        return Objects.requireNonNullElse(Loopback.query(exchange, name), "");
    }

    private void run(HttpServerExchange exchange, String path) throws IOException {
        if (path.endsWith("/" + ReportPage.FILE)) {
            Path directory = inside(path.substring(0, path.length() - ReportPage.FILE.length() - 1));
            if (!standing(directory).hasEnded()) {
                Loopback.sendHtml(exchange, html(directory));
                return;
            }
            // A stored page is never replaced: it may show files that are gone, and the timestamps of a copy do not
            // tell its age.
            if (!Files.exists(directory.resolve(ReportPage.FILE))) {
                Page.write(directory.resolve(ReportPage.FILE), html(directory));
            }
        }
        if (path.endsWith(ZIP)) {
            zip(exchange, inside(path.substring(0, path.length() - ZIP.length())));
            return;
        }
        Path file = inside(path);
        if (Files.isDirectory(file)) {
            Loopback.sendHtml(exchange, listing(file));
        } else {
            sendFile(exchange, file);
        }
    }

    private String html(Path directory) throws IOException {
        Optional<ListedSearch> search = searches.apply(directory);
        if (search.isPresent()) {
            return search.get().html();
        }
        if (!RunDirectories.isRun(directory) && !RunDirectories.isSuite(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        return ReportPage.html(directory);
    }

    /** Streams all files of a run as one zip file. */
    private static void zip(HttpServerExchange exchange, Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        String name = String.valueOf(directory.getFileName()).replaceAll("[^A-Za-z0-9._-]", "_");
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/zip");
        exchange.getResponseHeaders().put(Headers.CONTENT_DISPOSITION, "attachment; filename=\"" + name + ".zip\"");
        try (ZipOutputStream zip = new ZipOutputStream(exchange.getOutputStream());
                Stream<Path> files = Files.walk(directory)) {
            // Links are not followed, because one that leads out of the run would add its target to the zip file.
            for (Path file : files.filter(f -> Files.isRegularFile(f, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .toList()) {
                zip.putNextEntry(new ZipEntry(name + "/" + directory.relativize(file)));
                Files.copy(file, zip);
                zip.closeEntry();
            }
        }
    }

    /** Returns the file that a request names. It must lie below the root, whatever links and dots the path contains. */
    private Path inside(String path) throws IOException {
        if (path.indexOf('\0') >= 0) {
            throw new NoSuchFileException(path);
        }
        Path file = root.resolve(path).normalize();
        if (!file.startsWith(root) || file.equals(root) || !file.toRealPath().startsWith(root)) {
            throw new NoSuchFileException(path);
        }
        return file;
    }

    private String listing(Path directory) throws IOException {
        List<Markup> rows = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory, 4)) {
            for (Path file :
                    files.filter(Files::isRegularFile).sorted().limit(2_000).toList()) {
                String name = directory.relativize(file).toString();
                String from = path(file);
                rows.add(Markup.of(
                        "<tr><th scope=\"row\"><a href=\"/run/{}\">{}</a></th><td class=\"n\">{}</td>"
                                + "<td><a href=\"/run/{}\" download>download</a></td></tr>",
                        RunsPage.address(from),
                        Formats.visible(name, 200),
                        Formats.count(Files.size(file)),
                        RunsPage.address(from)));
            }
        }
        Markup main = Markup.of(
                """
                <header class="top"><span class="brand">Minos</span> <a href="/">all runs</a></header>
                <main><h1>{}</h1><p><a href="/run/{}.zip" download>Download as a zip file</a></p>
                <div class="scroll" tabindex="0" role="group" aria-label="Files"><table>
                <thead><tr><th scope="col">file</th><th scope="col" class="n">bytes</th><th scope="col"></th></tr></thead><tbody>{}</tbody></table></div></main>
                """,
                Formats.visible(root.relativize(directory).toString(), 200),
                RunsPage.address(path(directory)),
                rows);
        return Page.still("Files – Minos", main);
    }

    /** Returns the file's path relative to the root, with slashes. */
    private String path(Path file) {
        return root.relativize(file).toString().replace('\\', '/');
    }

    private static void sendFile(HttpServerExchange exchange, Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        boolean text =
                Stream.of(".json", ".jsonl", ".log", ".xml", ".yaml", ".txt").anyMatch(name::endsWith);
        String type = PAGES.contains(name)
                ? "text/html; charset=utf-8"
                : text ? "text/plain; charset=utf-8" : "application/octet-stream";
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, type);
        exchange.setResponseContentLength(Files.size(file));
        Files.copy(file, exchange.getOutputStream());
    }

    private void delete(HttpServerExchange exchange) throws IOException {
        exchange.setMaxEntitySize(16_384);
        FormDataParser parser =
                FormParserFactory.builder().withDefaultCharset("UTF-8").build().createParser(exchange);
        FormData form = parser == null ? new FormData(0) : parser.parseBlocking();
        String run = first(form, "run");
        if (!loopback.isToken(first(form, "token"))) {
            Loopback.send(exchange, 403, "Missing or wrong token. Reload the list of runs and try again.");
            return;
        }
        delete(exchange, Objects.requireNonNullElse(run, ""));
    }

    private synchronized void delete(HttpServerExchange exchange, String run) throws IOException {
        if (run.isEmpty() || index.entry(run) == null) {
            if (deleted.contains(run)) {
                confirm(exchange, run);
            } else {
                Loopback.send(exchange, 404, "No such run.");
            }
            return;
        }
        Path directory = inside(run);
        Path parent = Objects.requireNonNull(directory.getParent());
        // Later runs of a suite or a search may use the cluster in this directory.
        boolean isPart = searches.apply(parent).isPresent() || RunDirectories.isSuite(parent);
        if (isRunning(directory) || (isPart && isRunning(parent))) {
            Loopback.send(exchange, 409, "The run, its suite or its search is still running.");
            return;
        }
        // If deleting fails halfway, the rest must not pass for a run.
        Path bin = Files.createTempDirectory(parent, ".deleted-");
        Files.move(directory, bin.resolve("files"), StandardCopyOption.ATOMIC_MOVE);
        Trees.remove(bin);
        Path latest = root.resolve("latest");
        if (Files.isSymbolicLink(latest) && !Files.exists(latest)) {
            Files.delete(latest);
        }
        deleted.add(run);
        confirm(exchange, run);
    }

    private static void confirm(HttpServerExchange exchange, String run) {
        exchange.setStatusCode(303);
        exchange.getResponseHeaders()
                .put(Headers.LOCATION, "/?" + filter(exchange).query() + "&deleted=" + RunsPage.address(run));
    }

    private static @Nullable String first(FormData form, String name) {
        FormData.FormValue value = form.getFirst(name);
        return value == null ? null : value.getValue();
    }

    private boolean isRunning(Path directory) {
        try {
            return standing(directory).state() == Standing.State.RUNNING;
        } catch (IOException damaged) {
            // A running command replaces its files atomically, so none is writing these.
            return false;
        }
    }

    private Standing standing(Path directory) throws IOException {
        Optional<ListedSearch> search = searches.apply(directory);
        return search.isPresent() ? search.get().standing() : Standing.of(directory);
    }
}
