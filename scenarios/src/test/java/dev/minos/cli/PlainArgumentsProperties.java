package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.minos.cli.internal.command.PlainKv;
import dev.minos.cli.internal.command.Subcommands;
import dev.minos.cli.internal.support.PlainArguments;
import dev.minos.cli.kv.internal.Connection;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command line that is read without picocli means what picocli would make of it. */
final class PlainArgumentsProperties {
    private static final Arbitrary<String> TEXTS = Arbitraries.of(
            "a", "n1", "5s", "n1,n2", ",", "x,", "", "get", "put", "help", "check", "@f", "k=v", "\"q,r\"", "true");
    private static final Arbitrary<String> ODD = Arbitraries.of("-", "--", "-5", "-h", "--json=false", "--model=a");

    @Provide
    Arbitrary<List<String>> checks() {
        Arbitrary<List<String>> rest = words(
                "--model --consistency --initial --nil-read --mode --format --failed-cas --timeout --engine",
                "--fail-on-vacuous --independent --single-key --exhaustive --json --witness",
                5);
        return rest.map(words -> joined(List.of(List.of("check"), words)));
    }

    @Provide
    Arbitrary<List<String>> kvs() {
        String values = "--endpoint --token --timeout --level --ttl";
        String flags = "--json --raw --if-absent";
        return words(values, flags, 1)
                .flatMap(before -> Arbitraries.of("get", "put", "delete", "cas")
                        .flatMap(name -> words(values, flags, 4)
                                .map(after -> joined(List.of(List.of("kv"), before, List.of(name), after)))));
    }

    private static Arbitrary<List<String>> words(String withValues, String flags, int most) {
        Arbitrary<String> option = Arbitraries.of(withValues.split(" "));
        Arbitrary<List<String>> group = Arbitraries.frequencyOf(
                Tuple.of(8, TEXTS.map(List::of)),
                Tuple.of(5, option.flatMap(name -> TEXTS.map(value -> List.of(name, value)))),
                Tuple.of(3, Arbitraries.of(flags.split(" ")).map(List::of)),
                Tuple.of(1, Arbitraries.oneOf(option, ODD).map(List::of)));
        return group.list().ofMaxSize(most).map(PlainArgumentsProperties::joined);
    }

    private static List<String> joined(List<List<String>> groups) {
        return groups.stream().flatMap(List::stream).toList();
    }

    @Property(tries = 500)
    void check(@ForAll("checks") List<String> words) throws ReflectiveOperationException {
        assertReadAlike(words);
    }

    @Property(tries = 2000)
    void kv(@ForAll("kvs") List<String> words) throws ReflectiveOperationException {
        assertReadAlike(words);
    }

    @Example
    void theUsualLinesNeedNoPicocli() throws ReflectiveOperationException {
        for (String line : List.of(
                "check a b",
                "check --model kv --json a",
                "kv get k --level stale",
                "kv --endpoint n1,n2 put k v --ttl 5s",
                "kv delete k",
                "kv cas k a b --json")) {
            assertNotNull(plain(List.of(line.split(" "))), line);
        }
    }

    private static void assertReadAlike(List<String> words) throws ReflectiveOperationException {
        Object plain = plain(words);
        Statistics.label("plain")
                .collect(plain != null)
                .coverage(of -> of.check(true).count(count -> count >= 40));
        if (plain == null) {
            return;
        }
        List<CommandLine> parsed = Subcommands.addTo(new CommandLine(new Main()), words)
                .setExpandAtFiles(false)
                .parseArgs(words.toArray(String[]::new))
                .asCommandLineList();
        CommandSpec last = parsed.get(parsed.size() - 1).getCommandSpec();
        for (CommandSpec mixin : last.mixins().values()) {
            if (mixin.userObject() instanceof Connection connection) {
                Method inheriting = Connection.class.getDeclaredMethod("inheriting", CommandSpec.class);
                inheriting.setAccessible(true);
                inheriting.invoke(connection, last);
            }
        }
        assertEquals(last.userObject().getClass(), plain.getClass());
        assertEquals(settings(last.userObject()), settings(plain));
    }

    private static @Nullable Object plain(List<String> words) throws ReflectiveOperationException {
        PlainArguments arguments = new PlainArguments(words.toArray(String[]::new));
        if (words.get(0).equals("check")) {
            return CheckCommand.of(arguments);
        }
        Method read = PlainKv.class.getDeclaredMethod("read", PlainArguments.class);
        read.setAccessible(true);
        return read.invoke(null, arguments);
    }

    /** Every option and parameter, also those that were not given: their defaults must agree too. */
    private static Map<String, Object> settings(Object command) throws IllegalAccessException {
        List<Field> fields = new ArrayList<>();
        for (Class<?> type = command.getClass(); type != Object.class; type = type.getSuperclass()) {
            fields.addAll(List.of(type.getDeclaredFields()));
        }
        Map<String, Object> settings = new TreeMap<>();
        for (Field field : fields) {
            field.setAccessible(true);
            if (field.isAnnotationPresent(Mixin.class)) {
                settings.put(field.getName(), settings(field.get(command)));
            } else if (field.isAnnotationPresent(Option.class) || field.isAnnotationPresent(Parameters.class)) {
                settings.put(field.getName(), field.get(command));
            }
        }
        return settings;
    }
}
