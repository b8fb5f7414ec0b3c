package dev.minos.search;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.strategy.PlannedEpisode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A search first runs the scenarios of earlier and known findings, which shows whether they are gone. */
final class Regressions implements Strategy.First {
    private static final int MOST_EARLIER = 5;

    final List<Scenario> waiting = new ArrayList<>();

    /** The text of each finding's scenario, by the finding's name. Several findings may share a scenario. */
    private final Map<String, String> texts = new HashMap<>();

    Regressions(SearchRecord earlier, SearchedSystem system, Scope scope) {
        earlier.findings().forEach(old -> add(old.finding().id(), old.scenario(), system, scope));
        waiting.subList(Math.min(MOST_EARLIER, waiting.size()), waiting.size()).clear();
    }

    /** Queues the scenario of a finding, unless this search cannot run it. */
    void add(String name, Path file, SearchedSystem system, Scope scope) {
        texts.remove(name);
        try {
            add(name, system.read(file), system, scope);
        } catch (IOException | RuntimeException outdated) {
            // The file is gone, or the system file has changed since.
        }
    }

    void add(String name, Scenario written, SearchedSystem system, Scope scope) {
        texts.remove(name);
        try {
            Scenario scenario = system.fitted(written);
            if (scope.admits(scenario)) {
                String text = ScenarioYaml.text(scenario);
                texts.put(name, text);
                if (waiting.stream().map(ScenarioYaml::text).noneMatch(text::equals)) {
                    waiting.add(scenario);
                }
            }
        } catch (RuntimeException outdated) {
            // The system file has changed since, so the finding is listed as not retried.
        }
    }

    /** Returns the findings whose scenario an episode ran. It says nothing about them unless all its faults struck. */
    List<String> retriedBy(PlannedEpisode episode, int strikes) {
        boolean isRetry =
                episode.isRepeat() && strikes >= episode.fitted().plan().steps().size();
        String text = isRetry ? ScenarioYaml.text(episode.fitted()) : "";
        return texts.keySet().stream()
                .filter(name -> text.equals(texts.get(name)))
                .toList();
    }

    @Override
    public String name() {
        return "regressions";
    }

    @Override
    public boolean isDue(DrawContext context) {
        return !waiting.isEmpty();
    }

    @Override
    public Draft draw(DrawContext context) {
        return new Draft(TrafficProfile.USUAL, waiting.get(0).plan().steps());
    }
}
