package dev.minos.drivers.file;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.launch.ConfigFile;
import dev.minos.drivers.launch.Launch;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.util.Arrays;
import java.util.List;

/** Reads {@code files} and {@code init}. */
final class ProvisionReader {
    /** What Minos keeps in a node's directory. */
    private static final List<String> RESERVED = List.of("node.log", "disk", "clock");

    private ProvisionReader() {}

    static Launch.Provision provision(YamlMap yaml, List<String> names) {
        List<ConfigFile> files = List.copyOf(Fields.named(yaml, "files", name -> file(yaml.map("files"), name, names))
                .values());
        List<Template> init = yaml.has("init") ? LaunchReader.command(yaml, "init", names) : List.of();
        return new Launch.Provision(files, init, yaml.location("init"));
    }

    private static ConfigFile file(YamlMap files, String name, List<String> names) {
        List<String> parts = Arrays.asList(name.split("/", -1));
        if (parts.stream().anyMatch(part -> part.matches("\\.{0,2}|(?s).*[\\p{Cntrl}{}].*"))) {
            throw files.mistake(
                    name, "'" + name + "' is not a path inside the node's directory, such as app.conf or data/myid.");
        }
        if (RESERVED.contains(parts.get(0)) || name.equals("data") || name.startsWith(".minos")) {
            throw files.mistake(name, "Minos uses the name '" + parts.get(0) + "' in the node's directory.");
        }
        if (files.keys().stream().anyMatch(other -> other.startsWith(name + "/"))) {
            throw files.mistake(name, "'" + name + "' is both a file and a directory.");
        }
        ConfigFile file = new ConfigFile(name, files.text(name));
        for (Template template : file.templates()) {
            for (String used : template.names()) {
                if (!names.contains(used) && !Template.mayBeText(used)) {
                    throw files.mistake(
                            name,
                            "The placeholder '{" + used + "}' is not available here." + Suggestion.of(used, names)
                                    + " For literal braces write {{" + used + "}}.");
                }
            }
            Fields.checked(files, name, template.text(), names);
        }
        return file;
    }
}
