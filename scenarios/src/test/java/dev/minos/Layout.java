package dev.minos;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Set;

/** The modules and packages that ARCHITECTURE.md describes, as {@link ArchitectureTest} checks them. */
final class Layout {
    /** Each module, and the modules that it may use. */
    static final Map<String, Set<String>> MODULES = Map.of(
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

    /** The packages that each module owns, with all below them. Names leave out {@code dev.minos.}. */
    static final Map<String, Set<String>> ROOTS = Map.ofEntries(
            entry("checker", Set.of("checker", "history")),
            entry("fault-injector", Set.of("fault")),
            entry("kv-client", Set.of("kv.client")),
            entry("kv-node", Set.of("kv")),
            entry("harness", Set.of("scenario", "system", "yaml")),
            entry("report", Set.of("report")),
            entry("search", Set.of("search")),
            entry("drivers", Set.of("drivers", "system.described")),
            entry("scenarios", Set.of("testbed", "cli")),
            entry("junit", Set.of("junit")),
            entry("packaging", Set.of("packaging")),
            entry("planted-bugs", Set.of("bugs")));

    /** Nothing below these roots is API, unless compat/api.txt lists it, so they need no {@code internal} packages. */
    static final Set<String> WITHOUT_API = Set.of("kv", "search", "drivers", "testbed", "cli", "bugs");

    /**
     * The packages that are no API, but that each module exports to the others. Before adding one, try to move the code to
     * where it is used.
     */
    static final Map<String, Set<String>> EXPORTS = Map.ofEntries(
            entry(
                    "checker",
                    Set.of(
                            "checker.internal.dispatch",
                            "checker.internal.doubt",
                            "checker.internal.explain",
                            "checker.internal.interpret",
                            "checker.internal.invariant",
                            "checker.internal.model",
                            "checker.internal.normal",
                            "checker.internal.text",
                            "checker.measure.internal.key",
                            "checker.measure.internal.metric",
                            "history.internal.column",
                            "history.internal.format",
                            "history.internal.guess")),
            entry(
                    "drivers",
                    Set.of("drivers", "drivers.compose", "drivers.driver", "drivers.maelstrom", "drivers.preflight")),
            entry(
                    "fault-injector",
                    Set.of(
                            "fault.internal.disk",
                            "fault.internal.effect",
                            "fault.internal.language",
                            "fault.internal.life",
                            "fault.internal.linux",
                            "fault.internal.machine",
                            "fault.internal.namespace",
                            "fault.internal.plan",
                            "fault.internal.process",
                            "fault.internal.support",
                            "fault.ssh.internal")),
            entry(
                    "harness",
                    Set.of(
                            "scenario.internal.describe",
                            "scenario.internal.describe.file",
                            "scenario.internal.describe.workload",
                            "scenario.internal.execute",
                            "scenario.internal.execute.client",
                            "scenario.internal.execute.data",
                            "scenario.internal.execute.reuse",
                            "scenario.internal.explain",
                            "scenario.internal.judge.failure",
                            "scenario.internal.judge.mode",
                            "scenario.internal.judge.rule",
                            "scenario.internal.judge.service",
                            "scenario.internal.judge.stored",
                            "scenario.internal.judge.verdict",
                            "scenario.internal.record",
                            "scenario.internal.record.baseline",
                            "scenario.internal.record.log",
                            "scenario.internal.record.timeline",
                            "scenario.internal.shrink",
                            "system.internal.host",
                            "system.internal.spi",
                            "yaml.internal")),
            entry("kv-client", Set.of("kv.client.internal.sse")),
            entry("kv-node", Set.of("kv", "kv.http", "kv.pem", "kv.raft", "kv.security", "kv.store")),
            entry(
                    "report",
                    Set.of(
                            "report.internal.history",
                            "report.internal.html",
                            "report.internal.server",
                            "report.internal.timeline")),
            entry("scenarios", Set.of("cli.command", "testbed", "testbed.builtin")),
            entry("search", Set.of("search", "search.finding", "search.generate", "search.strategy")));

    private Layout() {}
}
