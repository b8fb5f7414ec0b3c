package dev.minos.scenario.internal.execute.reuse;

import dev.minos.scenario.internal.record.Note;
import java.util.List;

/**
 * What was wrong with the keys of earlier episodes, as clauses of a verdict.
 *
 * @param violations linearizable reads that returned a wrong value
 * @param lagging replicas that did not get the right value in time, which an overloaded machine excuses
 * @param unread keys that no node returned
 */
public record Rereads(List<Note> violations, List<String> lagging, List<String> unread) {
    public static final Rereads NONE = new Rereads(List.of(), List.of(), List.of());
}
