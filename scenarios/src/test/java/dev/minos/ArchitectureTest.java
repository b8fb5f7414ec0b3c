package dev.minos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.minos.Layout.EXPORTS;
import static dev.minos.Layout.MODULES;
import static dev.minos.Layout.ROOTS;
import static dev.minos.Layout.WITHOUT_API;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SliceRule;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the modules and packages that ARCHITECTURE.md describes. */
final class ArchitectureTest {
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?dev\\.minos\\.([a-z0-9.]+)\\.([A-Z]\\w*)");
    private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");

    private static final List<Source> SOURCES =
            ROOTS.keySet().stream().flatMap(Source::of).toList();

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
    void eachClassIsBelowARootOfItsModule() {
        assertEquals(
                List.of(),
                SOURCES.stream()
                        .filter(source -> !ROOTS.get(source.module()).contains(rootOf(source.pack())))
                        .toList());
    }

    @Test
    void noModuleHasTwoClassesOfOneName() {
        Set<String> seen = new HashSet<>();
        assertEquals(
                List.of(),
                SOURCES.stream()
                        .filter(source -> !seen.add(source.module() + " " + source.name()))
                        .toList());
    }

    @Test
    void everyPublicTypeIsInternalOrListedAsApi() throws IOException {
        Set<String> listed = api();
        assertEquals(
                listed,
                SOURCES.stream()
                        .filter(source -> isApi(source.pack()) || listed.contains(source.qualified()))
                        .filter(source -> PUBLIC_TYPE.matcher(source.text()).find())
                        .map(Source::qualified)
                        .collect(toCollection(TreeSet::new)));
    }

    @Test
    void theCheckedExceptionsOfTheApiAreApi() throws IOException {
        Set<String> listed = api();
        assertEquals(
                List.of(),
                CLASSES.stream()
                        .filter(type -> listed.contains(topLevelName(type)))
                        .flatMap(type -> type.getCodeUnits().stream())
                        .filter(unit -> unit.getModifiers().contains(JavaModifier.PUBLIC))
                        .flatMap(unit -> unit.getThrowsClause().getTypes().stream())
                        .filter(thrown -> MODULE_OF.containsKey(thrown) && !listed.contains(topLevelName(thrown)))
                        .toList());
    }

    /** Planted bugs are exempt, because they alter the inside of the node. */
    @Test
    void modulesImportExactlyTheApiAndTheExportedPackages() throws IOException {
        Set<String> listed = api();
        Map<String, String> owners = SOURCES.stream().collect(toMap(Source::qualified, Source::module));
        Map<String, Set<String>> imported = new TreeMap<>();
        for (Source source : SOURCES) {
            for (MatchResult used : IMPORT.matcher(source.text()).results().toList()) {
                String type = "dev.minos." + used.group(1) + "." + used.group(2);
                String owner = owners.get(type);
                if (!owner.equals(source.module())
                        && !listed.contains(type)
                        && !source.module().equals("planted-bugs")) {
                    imported.computeIfAbsent(owner, module -> new TreeSet<>()).add(used.group(1));
                }
            }
        }
        assertEquals(EXPORTS, imported);
    }

    @Test
    void driversUseTheNodeOnlyForPemFiles() {
        assertNoneBetweenModules((from, to) -> MODULE_OF.get(from).equals("drivers")
                && MODULE_OF.get(to).equals("kv-node")
                && !to.getPackageName().equals("dev.minos.kv.pem"));
    }

    /** A package holds both the entry points of its sub-packages and the types that they share. */
    @Test
    void packagesFormNoCycleButWithTheirSubPackages() {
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
            // The documented classes of the drivers cannot move to their root.
            String below = facade.equals("dev.minos.system.described") ? "dev.minos.drivers" : facade + ".";
            rule = rule.ignoreDependency(
                    DescribedPredicate.describe(
                            facade, from -> from.getPackageName().equals(facade)),
                    DescribedPredicate.describe(below, to -> to.getPackageName().startsWith(below)));
        }
        rule.check(CLASSES);
    }

    @Test
    void theStagesOfARunDependOnlyOnEarlierOnes() {
        List<String> stages = Stream.of("describe", "record", "judge", "explain", "execute", "shrink")
                .map(stage -> "dev.minos.scenario.internal." + stage + "..")
                .toList();
        for (int i = 1; i < stages.size(); i++) {
            noneOf(stages.get(i - 1))
                    .dependOnClassesThat()
                    .resideInAnyPackage(stages.subList(i, stages.size()).toArray(String[]::new))
                    .check(CLASSES);
        }
    }

    /** The classes that start runs only pass the answer on. */
    @Test
    void onlyTheRunPolicyAsksWhatKindOfRunItIs() {
        noClasses()
                .that()
                .resideInAnyPackage(Stream.of("judge..", "explain", "execute", "execute.finals", "execute.client")
                        .map(name -> "dev.minos.scenario.internal." + name)
                        .toArray(String[]::new))
                .and()
                .haveNameNotMatching(".*\\.(RunFacts|ScenarioRun|SuiteRun)")
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "tells the kind of run",
                        call -> Set.of(
                                        "Scenario.generated",
                                        "RunPolicy.generated",
                                        "RunPolicy.drawn",
                                        "RunPolicy.repeated",
                                        "RunOrigin.drawn",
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
                        "org.apache.hc.core5..",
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
                        "dev.minos.history..",
                        "dev.minos.checker..",
                        "dev.minos.fault..",
                        "dev.minos.scenario..",
                        "dev.minos.search..",
                        "dev.minos.testbed..")
                .and()
                // It makes the names of journals unique.
                .doNotHaveSimpleName("SearchDirectory")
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

    private static Set<String> api() throws IOException {
        return Files.readAllLines(Path.of("../compat/api.txt")).stream()
                .filter(line -> line.startsWith("dev."))
                .collect(toCollection(TreeSet::new));
    }

    private static boolean isApi(String pack) {
        return !pack.contains(".internal") && !WITHOUT_API.contains(rootOf(pack));
    }

    /** Returns the longest root that contains the package, or "" if none does. */
    private static String rootOf(String pack) {
        return ROOTS.values().stream()
                .flatMap(Set::stream)
                .filter(root -> (pack + ".").startsWith("dev.minos." + root + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    private static String topLevelName(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
    }

    private static String findModule(JavaClass type) {
        return MODULES.keySet().stream()
                .filter(module -> Files.exists(source(module, topLevelName(type))))
                .findFirst()
                .orElse(null);
    }

    private static Path source(String module, String className) {
        return Path.of("..", module, "src/main/java", className.replace('.', '/') + ".java");
    }

    private static ClassesShould noneOf(String... packages) {
        return noClasses().that().resideInAnyPackage(packages).should();
    }

    /** A main source file. The modules on top of this one are not on its class path, so only their sources are at hand. */
    private record Source(String module, String pack, String name) {
        static Stream<Source> of(String module) {
            Path root = Path.of("..", module, "src/main/java");
            try (Stream<Path> files = Files.walk(root)) {
                return files
                        .filter(file -> Files.isRegularFile(file) && !file.endsWith("package-info.java"))
                        .map(file -> new Source(
                                module,
                                root.relativize(file.getParent()).toString().replace(File.separatorChar, '.'),
                                file.getFileName().toString().replace(".java", "")))
                        .toList()
                        .stream();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        String qualified() {
            return pack + "." + name;
        }

        String text() {
            try {
                return Files.readString(source(module, qualified()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
