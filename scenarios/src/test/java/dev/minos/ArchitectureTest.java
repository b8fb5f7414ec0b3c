package dev.minos;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SliceRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the modules and packages that ARCHITECTURE.md describes. */
final class ArchitectureTest {
    /** Each module, and the modules that it may use. */
    private static final Map<String, Set<String>> MODULES = Map.of(
            "checker", Set.of(),
            "fault-injector", Set.of(),
            "kv-client", Set.of(),
            "kv-node", Set.of(),
            "harness", Set.of("checker", "fault-injector"),
            "report", Set.of("checker", "fault-injector", "harness"),
            "search", Set.of("checker", "fault-injector", "harness", "report"),
            "drivers", Set.of("checker", "fault-injector", "harness", "kv-node"),
            "scenarios",
                    Set.of(
                            "checker",
                            "fault-injector",
                            "harness",
                            "kv-client",
                            "kv-node",
                            "report",
                            "search",
                            "drivers"));

    /**
     * The internal classes, and whole packages, that other modules may use. Names leave out
     * {@code dev.minos.}. Before adding one, try to move the code to where it is used.
     */
    private static final Set<String> SEAMS = Set.of(
            // The one way to run a command or a thread, and the directories and services of nodes.
            "fault.internal.support",
            // Counterexamples have the same words wherever they are shown.
            "checker.internal.text.Phrases",
            "checker.internal.text.Excerpts",
            "checker.internal.explain.OperationPicture",
            "checker.internal.explain.CitedSteps",
            // The model of the check command, and its hints.
            "checker.internal.interpret",
            // The command and the JUnit recorder treat a user's model differently, and name what a built-in one
            // ignores.
            "checker.internal.model.ConfiguredModel",
            "checker.internal.model.IgnoredResults",
            // The differences between reads of a set.
            "history.internal.column.Members",
            // The check command tries orders of equal times, and cites the lines of joined files.
            "history.internal.column.EqualTimes",
            "history.internal.column.Sources",
            // The check command validates, guesses and prints the rules of --field.
            "history.internal.format.FieldRule",
            "history.internal.format.HistoryFile",
            "history.internal.guess.GuessingReader",
            // Nodes that a system file starts.
            "fault.internal.process.ProcessGroup",
            "fault.internal.process.GracefulStop",
            // The shared memory of a local cluster, which its clocks use too.
            "fault.internal.process.SharedMemory",
            "fault.internal.process.LocalClock",
            // Nodes in containers, whose links are filtered as those of hosts are.
            "system.internal.compose",
            "fault.ssh.internal.Shell",
            // The record of each process, and the supervisor.
            "fault.internal.life",
            // The table of faults.
            "fault.internal.kind",
            "fault.internal.effect.Futility",
            // Readers of formats.
            "kv.client.internal.sse.EventParser",
            "kv.internal.pem",
            // Packages that exist as seams: for systems, and for the verdict of a run.
            "system.internal.spi",
            "scenario.internal.result",
            // The roles and failures of nodes.
            "scenario.internal.status",
            // How a run failed, and what its store promises to survive.
            "scenario.internal.failure",
            "scenario.internal.verdict.Note",
            // Reproducing and shrinking, for the commands.
            "scenario.internal.shrink",
            // The search has no public API, and its page looks like a report.
            "search.internal",
            "search.internal.finding",
            "scenario.internal.strategy",
            "scenario.internal.generate",
            "scenario.internal.sweep",
            "report.internal.html",
            "scenario.internal.output.JUnitXml",
            // "Did you mean"
            "yaml.internal.Suggestion",
            // Fitting a scenario to a system.
            "scenario.internal.file.ScenarioBuilder",
            "scenario.internal.claim.Claims",
            // The entry of a known finding contains its scenario.
            "scenario.internal.file.ScenarioReader",
            // Searching and shrinking run their episodes on a warm cluster.
            "scenario.internal.reuse",
            // The search ends the faults of an episode whose store has stalled.
            "scenario.internal.client.RunState",
            "scenario.internal.verdict.MajorityHealth",
            // The search varies keys and values, and fitting keeps them within a store's limits.
            "scenario.internal.data",
            // The search draws from the ranges that the parser declares.
            "scenario.internal.file.WorkloadReader",
            // A Maelstrom program, and the requests of its workloads.
            "system.internal.maelstrom.NodeProgram",
            "system.internal.maelstrom.Rpc",
            // What places and searches need of a system file.
            "system.described.internal.file.Traits",
            // Commands start the preflight and print its exchanges.
            "system.internal.preflight.Probeable",
            // The page of 'minos check'.
            "report.internal.history.HistoryReport",
            "report.internal.timeline.Witnesses",
            // What the JUnit extension runs.
            "testbed.internal.Testbed",
            // Man pages.
            "cli.internal.command.Subcommands");

    private static final Pattern INTERNAL_IMPORT =
            Pattern.compile("(?m)^import (?:static )?(dev\\.minos[a-z.]*\\.internal[a-z0-9.]*)\\.([A-Z]\\w*)");

    private static final String[] CHECKER = {"dev.minos.history..", "dev.minos.checker.."};

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.minos")
            .that(DescribedPredicate.describe("have a source file in a module", type -> findModule(type) != null));

    private static final Map<JavaClass, String> MODULE_OF = new HashMap<>();

    static {
        CLASSES.forEach(type -> MODULE_OF.put(type, findModule(type)));
    }

    @Test
    void theImportFindsEveryModule() {
        assertEquals(MODULES.keySet(), Set.copyOf(MODULE_OF.values()));
    }

    @Test
    void modulesUseOnlyTheModulesBelowThem() {
        assertNoneBetweenModules((from, to) -> !MODULES.get(MODULE_OF.get(from)).contains(MODULE_OF.get(to)));
    }

    @Test
    void modulesUseEachOthersInternalsOnlyThroughTheSeams() {
        assertNoneBetweenModules((from, to) -> to.getPackageName().contains(".internal")
                && !isSeam(to.getName().replaceFirst("\\$.*", "")));
    }

    @Test
    void theSeamsAreAllInUse() throws IOException {
        Set<String> unused = new HashSet<>(SEAMS);
        Stream.concat(
                        crossings().map(use -> use.getTargetClass().getName().replaceFirst("\\$.*", "")),
                        internalImportsOnTop().stream())
                .forEach(name -> unused.removeAll(entriesFor(name)));
        assertEquals(Set.of(), unused);
    }

    /** These depend on this module, so only their sources are at hand. Planted bugs alter the node's internals by design. */
    @Test
    void theModulesOnTopImportInternalsOnlyThroughTheSeams() throws IOException {
        assertEquals(
                List.of(),
                internalImportsOnTop().stream().filter(name -> !isSeam(name)).toList());
    }

    private static List<String> internalImportsOnTop() throws IOException {
        List<String> names = new ArrayList<>();
        for (String module : List.of("junit", "packaging")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Matcher imported = INTERNAL_IMPORT.matcher(Files.readString(file));
                    while (imported.find()) {
                        String name = imported.group(1) + "." + imported.group(2);
                        if (!Files.exists(source(module, name))) {
                            names.add(name);
                        }
                    }
                }
            }
        }
        return names;
    }

    @Test
    void driversUseTheNodeOnlyForPemFiles() {
        assertNoneBetweenModules((from, to) -> MODULE_OF.get(from).equals("drivers")
                && MODULE_OF.get(to).equals("kv-node")
                && !to.getPackageName().equals("dev.minos.kv.pem"));
    }

    /** Public types keep their packages, so some packages span two modules and the compiler would allow this. */
    @Test
    void noModuleUsesAPackagePrivatePartOfAnother() {
        assertNoneBetweenModules((from, to) -> !isExported(to));
        assertEquals(
                List.of(),
                CLASSES.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> areInDifferentModules(access.getOriginOwner(), access.getTargetOwner()))
                        .filter(access -> access.getTarget()
                                .resolveMember()
                                .filter(member -> !isExported(member))
                                .isPresent())
                        .map(access -> access.getDescription())
                        .toList());
    }

    /** Public types keep their packages, so a facade shares one with the types that its implementation uses. */
    @Test
    void packagesFormNoCycleAtAnyDepthButThroughAFacade() {
        // With a pattern, ArchUnit would compile a regular expression for each dependency.
        SliceAssignment packages = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                String name = type.getPackageName();
                return name.startsWith("dev.minos.") ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the packages of Minos";
            }
        };
        SliceRule rule = slices().assignedFrom(packages).should().beFreeOfCycles();
        for (String facade : CLASSES.stream().map(JavaClass::getPackageName).collect(toSet())) {
            if (!facade.contains(".internal")) {
                // ArchUnit's own predicates would match a regular expression for each facade and dependency.
                rule = rule.ignoreDependency(
                        DescribedPredicate.describe(
                                facade, from -> from.getPackageName().equals(facade)),
                        resideInAPackage(facade + ".internal.."));
            }
        }
        rule.check(CLASSES);
    }

    @Test
    void onlyTheRunPolicyAsksWhatKindOfRunItIs() {
        noClasses()
                .that()
                .resideInAnyPackage(Stream.of("rule", "verdict", "finals", "run", "client", "result")
                        .map(name -> "dev.minos.scenario.internal." + name)
                        .toArray(String[]::new))
                .and()
                .doNotHaveSimpleName("RunPolicy")
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "tells the kind of run",
                        call -> Set.of(
                                        "Scenario.generated",
                                        "RunPolicy.generated",
                                        "RunPolicy.drawn",
                                        "RunPolicy.repeated",
                                        "Setup.drawn")
                                .contains(call.getTargetOwner().getSimpleName() + "." + call.getName())))
                .check(CLASSES);
    }

    @Test
    void theCheckerKnowsNothingOfRaftOrHttp() {
        noneOf(CHECKER)
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.apache.ratis..", "io.undertow..", "java.net.http..", "com.sun.net.httpserver..")
                .check(CLASSES);
    }

    @Test
    void theHarnessKnowsNoProtocol() {
        noClasses()
                .that(DescribedPredicate.describe(
                        "are in the harness", type -> MODULE_OF.get(type).equals("harness")))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.ratis..", "org.apache.hc..", "io.undertow..", "java.net.http..")
                .check(CLASSES);
    }

    @Test
    void theClientKnowsNothingOfTheNode() {
        classes()
                .that()
                .resideInAPackage("dev.minos.kv.client..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.minos.kv.client..",
                        "java..",
                        "javax.net.ssl..",
                        "org.jspecify..",
                        "com.fasterxml.jackson.core..")
                .check(CLASSES);
    }

    @Test
    void historiesAreUnderstoodWithoutTheirJudge() {
        noneOf("dev.minos.history..")
                .dependOnClassesThat()
                .resideInAPackage("dev.minos.checker..")
                .check(CLASSES);
    }

    /** These are the likeliest calls; .ci/libraries links all of them against older libraries. */
    @Test
    void theStreamsOfJackson219AreNotUsed() {
        Set<String> newer = Set.of("valueStream", "propertyStream", "forEachEntry", "asOptional", "optional");
        assertEquals(
                List.of(),
                CLASSES.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> newer.contains(access.getName()))
                        .filter(access -> access.getTargetOwner().getName().startsWith("com.fasterxml."))
                        .map(access -> access.getDescription())
                        .toList());
    }

    @Test
    void chanceComesFromTheSeed() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.minos.history..", "dev.minos.checker..", "dev.minos.fault..", "dev.minos.scenario..")
                .should()
                .callMethod(Math.class, "random")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
                .check(CLASSES);
    }

    private static Stream<Dependency> crossings() {
        return CLASSES.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> areInDifferentModules(use.getOriginClass(), use.getTargetClass()));
    }

    private static void assertNoneBetweenModules(BiPredicate<JavaClass, JavaClass> isForbidden) {
        assertEquals(
                List.of(),
                crossings()
                        .filter(use -> isForbidden.test(use.getOriginClass(), use.getTargetClass()))
                        .map(Dependency::getDescription)
                        .toList());
    }

    private static boolean areInDifferentModules(JavaClass from, JavaClass to) {
        return MODULE_OF.containsKey(to) && !MODULE_OF.get(to).equals(MODULE_OF.get(from));
    }

    private static boolean isExported(HasModifiers part) {
        return part.getModifiers().contains(JavaModifier.PUBLIC)
                || part.getModifiers().contains(JavaModifier.PROTECTED);
    }

    private static boolean isSeam(String className) {
        return entriesFor(className).stream().anyMatch(SEAMS::contains);
    }

    private static List<String> entriesFor(String className) {
        String name = className.substring("dev.minos.".length());
        return List.of(name, name.substring(0, name.lastIndexOf('.')));
    }

    private static String findModule(JavaClass type) {
        return MODULES.keySet().stream()
                .filter(module -> Files.exists(source(module, type.getName().replaceFirst("\\$.*", ""))))
                .findFirst()
                .orElse(null);
    }

    private static Path source(String module, String className) {
        return Path.of("..", module, "src/main/java", className.replace('.', '/') + ".java");
    }

    private static ClassesShould noneOf(String... packages) {
        return noClasses().that().resideInAnyPackage(packages).should();
    }
}
