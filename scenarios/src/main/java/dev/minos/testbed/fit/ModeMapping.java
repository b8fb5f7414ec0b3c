package dev.minos.testbed.fit;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maps the words for read modes in one scenario to a system's modes.
 *
 * @param isBuiltIn whether every word means a role, even if the system has a mode of that name
 */
public record ModeMapping(Scenario scenario, List<ReadMode> modes, boolean isBuiltIn) {
    /** Returns a scenario's expectations with each role word replaced by the standard name for that role. */
    public static Map<String, Expectation> standardExpectations(Scenario scenario) {
        ModeMapping mapping = new ModeMapping(scenario, ReadMode.STANDARD, false);
        Map<String, Expectation> expectations = new LinkedHashMap<>();
        scenario.expectations().forEach((word, expected) -> expectations.put(mapping.name(word), expected));
        return expectations;
    }

    /**
     * Returns a scenario's consistency levels, with each role in their keys replaced by the standard name for that
     * role.
     */
    public static Map<String, String> standardLevels(Scenario scenario) {
        ModeMapping mapping = new ModeMapping(scenario, ReadMode.STANDARD, false);
        return scenario.workload().withModesRenamed(mapping::name).levels();
    }

    /**
     * Returns the system's mode for a word. The result is empty if the system has no such mode, and for a guarantee of
     * the workload's own.
     */
    public Optional<ReadMode> mode(String word) {
        if (isOfWorkload(word)) {
            return Optional.empty();
        }
        return isBuiltIn
                ? Role.referredToBy(word).flatMap(role -> ReadMode.withRole(modes, role))
                : ReadMode.resolve(modes, word);
    }

    /** Returns the system's name for a word, or the word itself if it means none of the system's modes. */
    public String name(String word) {
        return mode(word).map(ReadMode::name).orElse(word);
    }

    /**
     * Returns whether the word means something for this system: one of its modes, or a guarantee of the workload's own.
     */
    public boolean applies(String word) {
        return isOfWorkload(word) || mode(word).isPresent();
    }

    private boolean isOfWorkload(String word) {
        return scenario.workload().kind().promises().contains(word);
    }

    /**
     * Returns whether the word stands for a role, so that the scenario's author did not know the mode that it means.
     */
    boolean isRole(String word) {
        return isBuiltIn || ReadMode.named(modes, word).isEmpty();
    }

    /**
     * Returns the declared modes that a scenario written for any system should read in, although none of its words
     * means them: those that claim linearizability, read-after-write or an isolation level that it checks, and the rest
     * if it compares modes and has no word for them.
     */
    public List<ReadMode> unnamed() {
        Set<String> words = scenario.workload().readModes();
        boolean isForAnySystem = isBuiltIn
                || words.stream()
                        .allMatch(word -> Role.referredToBy(word)
                                .filter(role -> role.text().equals(word))
                                .isPresent());
        if (!isForAnySystem || firstReader().isEmpty()) {
            return List.of();
        }
        List<ReadMode> unnamed = new ArrayList<>(modes);
        words.forEach(word -> mode(word).ifPresent(unnamed::remove));
        unnamed.removeIf(mode -> !isChecked(mode) && (words.size() < 2 || hasWord(mode)));
        return unnamed;
    }

    /**
     * Returns whether the scenario can check the guarantee that a mode claims. A closed loop is there to saturate the
     * store, so it does not share it with weaker isolation levels.
     */
    private boolean isChecked(ReadMode mode) {
        return mode.guarantee().impliesLinearizability()
                || (mode.guarantee() == Guarantee.READ_AFTER_WRITE && !isOfTransactions())
                || (isOfTransactions()
                        && firstReader().orElseThrow().rate() > 0
                        && scenario.workload().kind().isRequiredBy(mode.guarantee()));
    }

    private boolean isOfTransactions() {
        return scenario.workload().kind().needs().contains(Capability.TRANSACTIONS);
    }

    private boolean hasWord(ReadMode mode) {
        return mode.role() != Role.OTHER
                && ReadMode.withRole(modes, mode.role()).equals(Optional.of(mode));
    }

    /**
     * Returns clients for an {@link #unnamed} mode, like the scenario's first readers. They wait for no other mode's
     * reads.
     */
    public ClientGroup readers(ReadMode mode) {
        ClientGroup model = firstReader().orElseThrow();
        OperationKind read = model.mix().keySet().stream()
                .filter(kind -> kind.mode() != null)
                .findFirst()
                .orElseThrow();
        // Each mode's transactions have keys of their own, so only their own clients can conflict with them.
        int clients = isOfTransactions() ? model.clients() : Math.min(model.clients(), scenario.nodes());
        return new ClientGroup(clients, model.rate(), Map.of(read.inMode(mode.name()), 1));
    }

    private Optional<ClientGroup> firstReader() {
        Workload workload = scenario.workload();
        return workload.groups().stream()
                .filter(group -> group.mix().keySet().stream().anyMatch(kind -> kind.mode() != null))
                .findFirst();
    }
}
