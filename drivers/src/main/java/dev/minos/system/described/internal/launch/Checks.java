package dev.minos.system.described.internal.launch;

import dev.minos.system.described.internal.driver.Template;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands {@code ready} and {@code leads}, whose exit codes override the driver's status; null where not given. */
public record Checks(@Nullable Check ready, @Nullable Check leads) {
    /** @param location its file and line */
    public record Check(String key, List<Template> command, String location) {
        /** With {@code --hosts} it runs on another machine than the nodes. */
        public void requireNoFilesOfNodes() throws IOException {
            for (String name : List.of("home", "data", "leader-home", "leader-data")) {
                if (Template.names(command.stream()).contains(name)) {
                    String why = "' runs on this machine, so with --hosts it cannot use {" + name + "}.";
                    throw new IOException(location + ": '" + key + why);
                }
            }
        }
    }

    public List<Check> all() {
        return Stream.concat(Stream.ofNullable(ready), Stream.ofNullable(leads)).toList();
    }

    public List<String> programs() {
        return Launch.programsOf(all().stream().map(Check::command)).toList();
    }

    public Set<String> placeholders() {
        return Template.names(all().stream().flatMap(check -> check.command().stream()));
    }
}
