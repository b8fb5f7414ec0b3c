package dev.minos.cli.kv;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Event;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Watch;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv watch}. */
@Command(name = "watch", description = "Print changes as they happen, until stopped.")
public final class WatchCommand extends KvSubcommand {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Watch only keys with this prefix.")
    private String prefix = "";

    @Option(
            names = "--after",
            paramLabel = "CURSOR",
            description = "Resume after this change: a 'bookmark' or 'cursor' printed by --json.")
    private @Nullable String after;

    @Option(names = "--count", paramLabel = "N", description = "Exit after this number of changes.")
    private long count = Long.MAX_VALUE;

    @Override
    int with(KvClient client) throws InterruptedException {
        OptionValues.requirePositive("--count", count);
        try (Watch watch = client.watch(Bytes.of(prefix), after)) {
            for (long seen = 0; seen < count && !outputFailed(); ) {
                Optional<Event> event = watch.next(Duration.ofSeconds(10));
                if (event.isPresent()) {
                    print(event.get(), watch.bookmark());
                    seen++;
                }
            }
        }
        return ExitCode.AS_EXPECTED;
    }

    private void print(Event event, @Nullable String bookmark) {
        String kind = event.kind().name().toLowerCase(Locale.ROOT);
        if (json()) {
            ObjectNode object = object().put("event", kind);
            put(object, "key", event.key());
            if (event.value() != null) {
                put(object, "value", event.value());
            }
            print(object.put("version", event.version())
                    .put("cursor", event.cursor())
                    .put("bookmark", bookmark));
        } else {
            out().println(kind + "\t" + shown(event.key())
                    + (event.value() == null ? "" : "\t" + shown(event.value())));
            out().flush();
        }
    }
}
