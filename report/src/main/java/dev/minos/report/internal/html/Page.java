package dev.minos.report.internal.html;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The frame of every page: one file that asks nobody else for anything, and forbids the browser to. */
public final class Page {
    private static final String COMMON =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; ";
    private static final String STILL = COMMON + "form-action 'self'";
    private static final String SCRIPTED = COMMON + "script-src 'unsafe-inline'; form-action 'none'";
    private static final String FOLLOWING = SCRIPTED + "; connect-src 'self'";

    private Page() {}

    /** Returns a page without charts and without any script. */
    public static String still(String title, Markup main) {
        return html(title, STILL, Markup.NONE, main);
    }

    /** Returns a page with charts; {@code data} is the JSON that the scripts find in the element {@code minos-data}. */
    public static String of(String title, Markup main, String data, String... scripts) {
        return html(title, SCRIPTED, chartStyle(), scripted(main, data, List.of(scripts)));
    }

    /**
     * Returns a page with the scripts for charts, operations and timelines. The {@code others} run before the charts
     * are drawn.
     */
    public static String report(String title, Markup main, String data, String... others) {
        List<String> scripts = new ArrayList<>(List.of("common.js", "packed.js", "operations.js"));
        scripts.addAll(List.of(others));
        scripts.addAll(
                List.of("report.js", "timeline-data.js", "timeline-layout.js", "timeline-drawing.js", "timeline.js"));
        return of(title, main, data, scripts.toArray(String[]::new));
    }

    /** Returns a page with charts that polls its own server for the present state. */
    public static String following(String title, Markup main, String data, String... scripts) {
        return html(title, FOLLOWING, chartStyle(), scripted(main, data, List.of(scripts)));
    }

    /** Returns a list of names and values. Those without a value are left out. */
    public static Markup facts(String heading, Map<String, String> facts) {
        List<Markup> items = facts.entrySet().stream()
                .filter(fact -> !fact.getValue().isEmpty())
                .map(fact -> Markup.of(
                        "<div><dt>{}</dt><dd>{}</dd></div>", fact.getKey(), Formats.visible(fact.getValue(), 300)))
                .toList();
        return Markup.of("<section class=\"facts\"><h3>{}</h3><dl>{}</dl></section>", heading, items);
    }

    /** Replaces the file atomically, so that neither an open browser nor a kill leaves half a page. */
    public static Path write(Path file, String html) throws IOException {
        Path draft = Files.writeString(file.resolveSibling(file.getFileName() + ".draft"), html);
        return Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
    }

    private static Markup chartStyle() {
        return Markup.of(
                "<style>{}{}</style>", new Markup(Resources.chartStyle()), new Markup(Resources.text("timeline.css")));
    }

    private static Markup scripted(Markup main, String data, List<String> scripts) {
        List<Markup> elements = new ArrayList<>();
        elements.add(Markup.of("<script>{}</script>\n", new Markup(Resources.chartScript())));
        scripts.forEach(name -> elements.add(Markup.of("<script>{}</script>\n", new Markup(Resources.text(name)))));
        return Markup.of(
                "{}\n<script type=\"application/json\" id=\"minos-data\">{}</script>\n{}",
                main,
                Markup.script(data),
                elements);
    }

    private static String html(String title, String policy, Markup styles, Markup body) {
        return Markup.of("""
                        <!doctype html>
                        <html lang="en">
                        <head>
                        <meta charset="utf-8">
                        <meta name="viewport" content="width=device-width, initial-scale=1">
                        <meta name="color-scheme" content="light dark">
                        <meta http-equiv="Content-Security-Policy" content="{}">
                        <link rel="icon" href="data:,">
                        <title>{}</title>
                        {}<style>{}</style>
                        </head>
                        <body>
                        {}
                        </body>
                        </html>
                        """, new Markup(policy), title, styles, new Markup(Resources.text("report.css")), body)
                .html();
    }
}
