package dev.minos.checker.benchmark;

import dev.minos.checker.benchmark.Simulation.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A format, or a format with an option of {@code minos check}. */
enum Layout {
    JSONL("jsonl"),
    JSONL_FIELD("jsonl"),
    JSONL_JOIN("jsonl"),
    JSONL_REPORT("jsonl"),
    JSON_ARRAY("json"),
    JSON_ROWS("json"),
    CSV("csv"),
    CSV_FIELD("csv"),
    CSV_ISO("csv"),
    JEPSEN_EDN("edn"),
    JEPSEN_TXT("txt"),
    JEPSEN_LOG("log"),
    PORCUPINE_KV("txt"),
    PLUME("txt");

    /** A name for the function that Minos does not know. */
    private static final String OWN_FIELD = "request";

    private final String extension;

    Layout(String extension) {
        this.extension = extension;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean holds(Workload workload) {
        return switch (this) {
            case PORCUPINE_KV -> workload.model().equals("kv-append");
            case PLUME -> workload.model().equals("rw-register");
            default -> true;
        };
    }

    /** Writes the history, and returns the arguments with which {@code minos check} reads it. */
    List<String> write(List<Event> events, Path directory) throws IOException {
        List<String> arguments = new ArrayList<>(options(events.get(0).call(), directory));
        int files = this == JSONL_JOIN ? Simulation.CLIENTS : 1;
        for (int i = 0; i < files; i++) {
            int number = i;
            List<Event> part = events.stream()
                    .filter(event -> event.call().client % files == number)
                    .toList();
            Path file = directory.resolve("history-" + i + "." + extension);
            Iterable<String> lines = () -> lines(part).iterator();
            arguments.add(Files.write(file, lines).toString());
        }
        return arguments;
    }

    private List<String> options(Call first, Path directory) {
        return switch (this) {
            case JSONL_FIELD, CSV_FIELD -> List.of("--field", "f=" + OWN_FIELD);
            case JSONL_JOIN -> List.of("--join");
            case JSONL_REPORT ->
                List.of("--report", directory.resolve("report.html").toString());
            case JEPSEN_EDN, JEPSEN_TXT, JEPSEN_LOG -> first.key == null ? List.of() : List.of("--independent");
            default -> List.of();
        };
    }

    private Stream<String> lines(List<Event> events) {
        return switch (this) {
            case JSONL, JSONL_JOIN, JSONL_REPORT -> events.stream().map(event -> Lines.jsonEvent(event, "f"));
            case JSONL_FIELD -> events.stream().map(event -> Lines.jsonEvent(event, OWN_FIELD));
            case JSON_ARRAY ->
                IntStream.range(0, events.size())
                        .mapToObj(i -> (i == 0 ? "[\n" : "")
                                + Lines.jsonEvent(events.get(i), "f")
                                + (i == events.size() - 1 ? "\n]" : ","));
            case JSON_ROWS -> rows(events).map(Lines::jsonRow);
            case CSV -> csv(events, "f", Long::toString);
            case CSV_FIELD -> csv(events, OWN_FIELD, Long::toString);
            case CSV_ISO -> csv(events, "f", Lines::iso);
            case JEPSEN_EDN -> events.stream().map(Lines::ednEvent);
            case JEPSEN_TXT -> events.stream().map(Lines::jepsenLine);
            case JEPSEN_LOG -> events.stream().map(event -> "INFO  jepsen.util - " + Lines.jepsenLine(event));
            case PORCUPINE_KV -> events.stream().map(Lines::porcupineEvent);
            case PLUME -> rows(events).map(Lines::plumeSteps);
        };
    }

    /** A harness writes a row when its operation completes. */
    private static Stream<Call> rows(List<Event> events) {
        return events.stream().filter(event -> !event.invokes()).map(Event::call);
    }

    private static Stream<String> csv(List<Event> events, String function, LongFunction<String> time) {
        return Stream.concat(
                Stream.of(Lines.csvHeader(events.get(0).call(), function)),
                rows(events).map(call -> Lines.csvRow(call, time)));
    }
}
