package dev.minos.cli.search;

import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.UsageException;
import dev.minos.search.Scope;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.testbed.Place;
import dev.minos.testbed.builtin.Catalogue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code minos search} that choose its faults and strategies. */
final class FaultOptions {
    @Option(
            names = "--faults",
            paramLabel = "FAMILY",
            split = ",",
            description =
                    "Inject only these: partition, kill, pause, delay, loss, reorder, duplicate, power, disk, clock,"
                            + " raft, membership, failpoint, admin, upgrade, strict-disk, damage. Default: all but the last two,"
                            + " as far as the system and the machine"
                            + " support them.")
    private List<String> faults = new ArrayList<>();

    @Option(
            names = "--with",
            paramLabel = "FAMILY",
            split = ",",
            description = "Also inject these, such as damage, which corrupts files of one node. Default: none.")
    private List<String> with = new ArrayList<>();

    @Option(
            names = "--without",
            paramLabel = "FAMILY",
            split = ",",
            description = "Faults that the store does not promise to tolerate. Default: none.")
    private List<String> without = new ArrayList<>();

    @Option(
            names = "--without-strategies",
            paramLabel = "NAME",
            split = ",",
            hidden = true,
            description = "Give these strategies no time, to measure what they add to a search.")
    private List<String> withoutStrategies = new ArrayList<>();

    @Option(
            names = "--upgrade-to",
            paramLabel = "BUILD",
            description = "Also upgrade nodes to this build, as in 'minos run'. Default: the system file's, or none.")
    private @Nullable String upgradeTo;

    @Option(
            names = "--crash-points",
            description = "Only sweep the disk: fail each distinct call in turn, crash at each, and then end.")
    private boolean crashPoints;

    Scope.Wish wish(Map<String, WorkloadSource> workloads, Place place) {
        Set<String> others = new TreeSet<>(
                place.carriesMessages()
                        ? Set.of()
                        : WorkloadSource.builtIn(Catalogue::scenario).keySet());
        others.removeAll(workloads.keySet());
        return new Scope.Wish(workloads, excluded(place), crashPoints, omittedStrategies(), others);
    }

    @Nullable
    String upgradeTo() {
        return upgradeTo;
    }

    boolean asksForUpgrades() {
        return upgradeTo != null || faults.contains("upgrade") || with.contains("upgrade");
    }

    private Map<FaultFamily, String> excluded(Place place) {
        Map<FaultFamily, String> excluded = new EnumMap<>(FaultFamily.class);
        if (!faults.isEmpty()) {
            Arrays.stream(FaultFamily.values()).forEach(family -> excluded.put(family, "not named by --faults"));
            faults.forEach(name -> excluded.remove(family(name)));
        } else {
            excluded.put(FaultFamily.DAMAGE, "few stores promise to survive it; name it with --with");
            excluded.put(FaultFamily.STRICT_DISK, "few stores promise to survive it; name it with --with");
            excluded.putAll(place.carriesMessages() ? MaelstromSearch.BEYOND_THE_CONTRACT : Map.of());
        }
        if (upgradeTo != null) {
            excluded.remove(FaultFamily.UPGRADE);
        }
        with.forEach(name -> excluded.remove(family(name)));
        without.forEach(name -> excluded.put(family(name), "excluded by --without"));
        return excluded;
    }

    private Set<String> omittedStrategies() {
        if (crashPoints && !withoutStrategies.isEmpty()) {
            throw new UsageException("--crash-points runs only the sweep: omit --without-strategies.");
        }
        return withoutStrategies.stream()
                .map(name -> OptionValues.named("optional strategy", name, Scope.OPTIONAL_STRATEGIES, one -> one))
                .collect(Collectors.toSet());
    }

    private static FaultFamily family(String name) {
        return OptionValues.named("family of faults", name, List.of(FaultFamily.values()), FaultFamily::text);
    }
}
