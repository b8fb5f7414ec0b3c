package dev.minos.packaging.internal;

import dev.minos.cli.Main;
import dev.minos.cli.command.Subcommands;
import dev.minos.drivers.ShippedSystems;
import dev.minos.testbed.builtin.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The layout of {@code minos-VERSION.tar.gz}; docs/install.md describes it for users. */
public final class Distribution {
    private final Path source;
    private final String version;
    private final Instant time;
    private final Tarball archive;

    private Distribution(Path source, String version, Instant time) {
        this.source = source;
        this.version = version;
        this.time = time;
        this.archive = new Tarball("minos-" + version, time);
    }

    /** Arguments: the built source tree, the output directory, the version, the timestamp of all entries. */
    public static void main(String[] arguments) throws IOException {
        Distribution distribution = new Distribution(Path.of(arguments[0]), arguments[2], Instant.parse(arguments[3]));
        distribution.addProgram();
        distribution.addDocuments();
        distribution.addShellSupport();
        distribution.archive.write(Path.of(arguments[1], "minos-" + arguments[2] + ".tar.gz"));
    }

    private void addProgram() throws IOException {
        archive.addExecutable("bin/minos", Files.readAllBytes(source.resolve("packaging/bin/minos")));
        // With it the docs' ./minos and the systemd unit work as they do in a source tree.
        archive.addLink("minos", "bin/minos");
        copy("packaging/launcher.sh", "lib/launcher.sh");
        copy("kv-node/src/main/resources/dev/minos/kv/jvm-flags", "lib/jvm-flags");
        copy("packaging/minos-node.service", "share/systemd/minos-node.service");

        Path target = source.resolve("scenarios/target");
        List<Path> jars = new ArrayList<>(files(target.resolve("lib"), ".*\\.jar"));
        jars.add(target.resolve("scenarios-" + version + ".jar"));
        for (Path jar : jars) {
            String name = String.valueOf(jar.getFileName());
            archive.add("lib/" + name, Jars.withoutForeignNatives(jar));
            if (!name.endsWith("-" + version + ".jar")) {
                String directory = "licenses/" + name.replaceFirst("\\.jar$", "/");
                Jars.licences(jar).forEach((file, text) -> archive.add(directory + file, text));
            }
        }
    }

    private void addDocuments() throws IOException {
        for (String name : List.of(
                "LICENSE",
                "NOTICE",
                "README.md",
                "README.zh.md",
                "CHANGELOG.md",
                "ARCHITECTURE.md",
                "CONTRIBUTING.md",
                "evidence/README.md",
                "planted-bugs/raft/README.md",
                "planted-bugs/paxos/README.md",
                "planted-bugs/txn/README.md")) {
            copy(name, name);
        }
        List<Path> documents = new ArrayList<>(files(source.resolve("systems"), "[^/]*\\.(md|yaml|json|xml)"));
        documents.addAll(moduleReadmes());
        documents.addAll(files(
                source.resolve("docs"),
                ".*\\.(md|png|svg|yaml|java|py)|.*/(pom\\.xml|Containerfile|META-INF/services/.*)"));
        for (Path document : documents) {
            String name = source.relativize(document).toString();
            byte[] content = Files.readAllBytes(document);
            // The guides start example programs directly. A checkout's file modes would not be reproducible.
            if (content.length > 1 && content[0] == '#' && content[1] == '!') {
                archive.addExecutable(name, content);
            } else {
                archive.add(name, content);
            }
        }
        copy("systems/system.schema.json", "share/schemas/system.schema.json");
        copy(
                "scenarios/src/main/resources/dev/minos/scenarios/scenario.schema.json",
                "share/schemas/scenario.schema.json");
        copy("kv-node/src/main/resources/dev/minos/kv/node.schema.json", "share/schemas/node.schema.json");
    }

    private List<Path> moduleReadmes() throws IOException {
        try (Stream<Path> entries = Files.list(source)) {
            return entries.filter(module -> Files.isRegularFile(module.resolve("pom.xml")))
                    .map(module -> module.resolve("README.md"))
                    .filter(Files::isRegularFile)
                    .toList();
        }
    }

    private void addShellSupport() {
        CommandLine minos = Subcommands.addAllTo(new CommandLine(new Main()));
        new ManPages(version, LocalDate.ofInstant(time, ZoneOffset.UTC))
                .of(minos)
                .forEach((name, page) -> archive.add("share/man/man1/" + name, page));
        archive.add("docs/reference/" + CliReference.FILE, CliReference.of(minos.getCommandSpec()));
        offerNames(minos);
        archive.add("share/bash-completion/completions/minos", AutoComplete.bash("minos", minos));
        archive.add("share/zsh/site-functions/_minos", ZshCompletion.of(minos));
    }

    /** Done here and not in the commands, so that they need not read every scenario when they start. */
    private static void offerNames(CommandLine minos) {
        List<String> runnable = new ArrayList<>();
        Catalogue.suites().forEach(suite -> runnable.add(suite.name()));
        Catalogue.scenarios().forEach(scenario -> runnable.add(scenario.name()));
        List<String> systems = Stream.concat(Stream.of("minos"), ShippedSystems.names().stream())
                .toList();
        for (CommandLine command : minos.getSubcommands().values()) {
            CommandSpec spec = command.getCommandSpec();
            OptionSpec system = spec.findOption("--system");
            if (system != null) {
                spec.remove(system)
                        .add(system.toBuilder().completionCandidates(systems).build());
            }
            if (spec.name().equals("run")) {
                PositionalParamSpec names = spec.positionalParameters().get(0);
                spec.remove(names)
                        .add(names.toBuilder().completionCandidates(runnable).build());
            }
        }
    }

    private void copy(String from, String to) throws IOException {
        archive.add(to, Files.readAllBytes(source.resolve(from)));
    }

    /** The files below a directory whose path from there matches. */
    private static List<Path> files(Path directory, String pattern) throws IOException {
        return files(directory).stream()
                .filter(file -> directory.relativize(file).toString().matches(pattern))
                .toList();
    }

    /** Does not enter the build directories of the examples, whose tests may be deleting files there. */
    private static List<Path> files(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (Files.isRegularFile(entry)) {
                    files.add(entry);
                } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !entry.endsWith("target")) {
                    files.addAll(files(entry));
                }
            }
        }
        return files;
    }
}
