package dev.minos.drivers.file;

import dev.minos.fault.AdminFault;
import dev.minos.system.internal.spi.StoreTraits;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What places and searches need of a system file beyond the API of its description.
 *
 * @param operations the store's own, each aimed at the role that its node must have, or else at {@code one}
 * @param undone the names of those that have an undo
 * @param store what the store supports and promises
 * @param inCompose the same without the operations that need nodes which the file's own command has started
 * @param electionTimeout the shortest of a node where the scenario sets none; null if the file does not declare it
 * @param tick the unit to which the store rounds an election timeout up; null if the file declares none
 * @param launch the templates that start a node, each beginning on a new line
 * @param secondBuild the one that the file names; empty if it names none
 * @param buildPath the absolute path of a second build; it throws an {@link IllegalArgumentException} for an unusable one
 */
public record Traits(
        List<AdminFault> operations,
        Set<String> undone,
        StoreTraits store,
        StoreTraits inCompose,
        @Nullable Duration electionTimeout,
        @Nullable Duration tick,
        String launch,
        String secondBuild,
        boolean allowsDowngrade,
        UnaryOperator<String> buildPath) {}
