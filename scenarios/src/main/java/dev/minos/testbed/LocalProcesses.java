package dev.minos.testbed;

import dev.minos.fault.Need;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Rig;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.Wiring;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.host.Means;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Processes that Minos starts on this machine, joined by proxies or by network namespaces. */
record LocalProcesses(Store store) implements Place {
    /** Signs of an address, a port or a directory that Minos does not choose, and that two clusters would share. */
    private static final Pattern FIXED_PLACE = Pattern.compile("(?i)[\\w}]:\\d{4}|port[\\s=',\"]+\\d{4}|\\d\\{number}"
            + "|(?<![\\w{}/.~-])(?!\\{home}|\\{data})[\\w{}.~-]*/[\\w{}/.-]*\\{(id|number)}");

    /** Outside namespaces, nodes share the machine's ports, and any number of this length may be one. */
    private static final Pattern POSSIBLE_PORT = Pattern.compile("(?<![\\w/.-])\\d{4,5}(?![\\w/.-])|\\{number}\\d");

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) throws IOException {
        // A cut that drops packets makes TCP back off for longer than the faults of an episode last.
        Rig rig = scenario.generated() && !scenario.needs().contains(Need.PACKETS)
                ? new Rig(scenario.needs(), Wiring.Kind.PROXY, null, null)
                : Rig.of(scenario.needs());
        Path capture = links == Links.CAPTURED ? directory.packets() : null;
        boolean packets = links != Links.AS_NEEDED || needsNamespaces();
        return store.make(scenario, directory, seed, packets ? rig.withPackets(capture) : rig);
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public boolean isolatesClusters() {
        SystemDescription description = store.description();
        if (description == null) {
            return store instanceof Store.Minos;
        }
        String launch = description.traits().launch();
        // A status check, a driver or an operation may name a fixed place, too.
        String file = description.text().replaceAll("(?m)(^|\\s)#.*", "");
        return (launch.contains("{peers}") || fixedNodes() == 1)
                && (launch.contains("{data}") || launch.contains("{home}"))
                && (description.needsNamespaces()
                        || !POSSIBLE_PORT.matcher(launch).find())
                && !FIXED_PLACE.matcher(launch + "\n" + file).find();
    }

    @Override
    public boolean needsNamespaces() {
        SystemDescription description = store.description();
        return description != null && description.needsNamespaces();
    }

    @Override
    public boolean sharesClusters() {
        return store.isReusable();
    }

    @Override
    public @Nullable String obstacle(Set<Need> needs) {
        return Means.obstacle(needs);
    }

    @Override
    public Scenario fitted(Scenario scenario, Consumer<String> told) {
        store.check(scenario, told);
        return Place.super.fitted(scenario, told);
    }
}
