package dev.minos.testbed;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.search.strategy.Upgrades;
import dev.minos.system.Rig;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.hosts.HostsFile;
import dev.minos.testbed.minos.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;

/** One node on each of the user's hosts, started and broken over SSH. */
record SshHosts(Place local, HostsFile hosts) implements Place {
    @Override
    public Store store() {
        return local.store();
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) throws IOException {
        Files.writeString(directory.hosts(), hosts.text());
        return store().make(scenario, directory, seed, Rig.on(hosts, scenario.needs()));
    }

    @Override
    public int mostNodes() {
        return hosts.hosts().size();
    }

    @Override
    public Scenario fitted(Scenario scenario, Consumer<String> told) {
        // A system file's second build is a program on the hosts, which this machine need not have.
        String build = scenario.nodeOptions().getOrDefault(Build.UPGRADE, "");
        Scenario fitted = build.isBlank() || store().description() == null || Upgrades.areIn(scenario)
                ? local.fitted(UpgradeOptions.fitted(scenario, this), told)
                : local.fitted(scenario.withNodeOption(Build.UPGRADE, ""), told).withNodeOption(Build.UPGRADE, build);
        if (fitted.nodes() > mostNodes()) {
            throw new UnusableException(scenario.name() + " needs " + fitted.nodes() + " nodes, but there are "
                    + mostNodes() + " hosts: use --nodes " + mostNodes() + ".");
        }
        return fitted;
    }

    @Override
    public ComposeProject.Contents inContainers(List<String> nodes) {
        throw new UnusableException(ComposeProject.UNSUPPORTED);
    }
}
