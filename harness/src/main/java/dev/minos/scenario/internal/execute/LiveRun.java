package dev.minos.scenario.internal.execute;

import dev.minos.checker.online.OnlineVerdict;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import dev.minos.system.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The sources from which a {@link RunView} reads the state of a run in progress.
 *
 * @param nanos the run's clock
 * @param heal heals every active fault
 */
public record LiveRun(
        List<String> nodes,
        Network network,
        FaultOutcomes outcomes,
        Supplier<Map<String, NodeStatus>> statuses,
        Supplier<Map<Link, Long>> bytes,
        Supplier<Map<String, OnlineVerdict>> verdicts,
        LongSupplier nanos,
        Runnable heal) {}
