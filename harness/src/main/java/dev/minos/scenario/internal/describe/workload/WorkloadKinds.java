package dev.minos.scenario.internal.describe.workload;

import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.internal.describe.Thrown;
import dev.minos.yaml.internal.Suggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workloads on the class path. A provider that is broken affects only the scenarios that need it, so a bad jar does
 * not disable the built-in workloads. Instances are immutable.
 */
public final class WorkloadKinds {
    /** The keys under {@code workload} that every kind has. */
    public static final List<String> COMMON_KEYS = List.of("kind", "keys", "timeout", "clients");

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]*");
    /** ServiceLoader does not promise to advance after an error. */
    private static final int MOST_ERRORS = 20;

    private final Map<String, WorkloadKind> usable = new LinkedHashMap<>();
    /** The class that provides each workload, by the workload's name. */
    private final Map<String, String> types = new HashMap<>();
    /** The reason why each rejected workload cannot be used, by its name. */
    private final Map<String, String> rejected = new LinkedHashMap<>();
    /** Why providers did not load; their names are unknown. */
    private final Set<String> unloaded = new LinkedHashSet<>();

    private WorkloadKinds(ClassLoader loader) {
        Iterator<WorkloadProvider> providers =
                ServiceLoader.load(WorkloadProvider.class, loader).iterator();
        for (int errors = 0; errors < MOST_ERRORS; ) {
            try {
                if (!providers.hasNext()) {
                    return;
                }
                add(providers.next());
            } catch (ServiceConfigurationError | LinkageError e) {
                errors++;
                String message = String.valueOf(e.getMessage()).replace(WorkloadProvider.class.getName() + ": ", "");
                String what = e instanceof LinkageError ? e.toString() : message;
                Throwable cause = e.getCause();
                unloaded.add("A workload provider did not load: " + what
                        + (cause == null ? "" : " (" + Thrown.text(cause) + ")") + ".");
            }
        }
    }

    /** Returns the workloads of the thread's context class loader, which in a JUnit test is the test's class path. */
    public static WorkloadKinds load() {
        ClassLoader own = WorkloadKind.class.getClassLoader();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        for (ClassLoader loader = context; loader != null; loader = loader.getParent()) {
            if (loader.equals(own)) {
                return new WorkloadKinds(Objects.requireNonNull(context));
            }
        }
        return new WorkloadKinds(own);
    }

    private void add(WorkloadProvider provider) {
        String type = provider.getClass().getName();
        WorkloadKind kind;
        String defect;
        try {
            kind = WorkloadKind.of(provider);
            defect = defect(kind);
        } catch (RuntimeException | Error e) {
            unloaded.add("The workload provider " + type + " threw " + Thrown.text(e) + ".");
            return;
        }
        String word = kind.word();
        String other = types.put(word, type);
        if (usable.remove(word) != null) {
            rejected.put(
                    word,
                    "Two workloads are named '" + word + "': " + other + " and " + type
                            + ". Rename one, or remove it from the class path.");
        } else if (defect != null) {
            rejected.putIfAbsent(word, "The workload '" + word + "' (" + type + ") is invalid: " + defect + ".");
        } else if (!rejected.containsKey(word)) {
            usable.put(word, kind);
        }
    }

    private static @Nullable String defect(WorkloadKind kind) {
        List<String> names = new ArrayList<>(List.of(kind.word()));
        Stream.of(kind.operations(), kind.modalOperations(), kind.promises(), kind.levels(), kind.settingKeys())
                .forEach(names::addAll);
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                return "the name '" + name + "' must consist of lower-case letters, digits and dashes";
            }
        }
        if (kind.promises().contains(Workload.WRITE)) {
            return "a guarantee cannot be named '" + Workload.WRITE + "'";
        }
        return kind.settingKeys().stream()
                .filter(COMMON_KEYS::contains)
                .map(key -> "a setting cannot be named '" + key + "'")
                .findFirst()
                .orElse(null);
    }

    /** Returns the usable workloads, the built-in ones first. */
    public List<WorkloadKind> usable() {
        return usable.values().stream()
                .sorted(Comparator.comparing(kind ->
                        !String.valueOf(types.get(kind.word())).startsWith(WorkloadKinds.class.getPackageName())))
                .toList();
    }

    /** Returns why providers on the class path cannot be used, a sentence each. */
    public List<String> problems() {
        return Stream.concat(rejected.values().stream(), unloaded.stream()).toList();
    }

    /** @throws IllegalStateException with a message for the user, if there is no usable workload of this name */
    public WorkloadKind require(String word) {
        if (rejected.containsKey(word)) {
            throw new IllegalStateException(rejected.get(word));
        }
        WorkloadKind kind = usable.get(word);
        if (kind != null) {
            return kind;
        }
        String suggestion =
                Suggestion.of(word, usable().stream().map(WorkloadKind::word).toList());
        String help = unloaded.isEmpty()
                ? suggestion + " A workload from another jar needs that jar on the class path (MINOS_CLASSPATH)."
                : " " + String.join(" ", unloaded);
        throw new IllegalStateException("There is no workload '" + word + "'." + help);
    }
}
