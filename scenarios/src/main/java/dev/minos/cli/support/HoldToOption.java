package dev.minos.cli.support;

import dev.minos.system.internal.spi.Promises;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The option that takes a command beyond the promises of a store. */
public final class HoldToOption {
    @Option(
            names = "--hold-to",
            paramLabel = "PROMISE",
            split = ",",
            description = "Test what the system file does not promise: that writes survive a failover, crash or"
                    + " power-failure, or that any majority serves. Default: its own promises.")
    private List<String> words = new ArrayList<>();

    public Set<String> demands() {
        return words.stream()
                .map(word -> OptionValues.named("promise", word, Promises.DEMANDS, same -> same))
                .collect(Collectors.toSet());
    }
}
