package dev.minos.search.strategy;

import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Strategy;

/** The author of the episodes that run an earlier scenario again. It is never due, since it draws nothing. */
public record Repeat() implements Strategy.First {
    @Override
    public String name() {
        return "repeat";
    }

    @Override
    public boolean isDue(DrawContext context) {
        return false;
    }

    @Override
    public Draft draw(DrawContext context) {
        throw new IllegalStateException("A repeated episode is not drawn.");
    }
}
