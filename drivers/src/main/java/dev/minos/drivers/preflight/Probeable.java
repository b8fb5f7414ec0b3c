package dev.minos.drivers.preflight;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A system whose description can be checked once it has started. */
public interface Probeable {
    /**
     * Runs the {@link Preflight}; returns whether it ran to its end.
     *
     * @param stopped whether the user has stopped the command
     */
    boolean preflight(Preflight.Listener listener, BooleanSupplier stopped) throws DescriptionMismatchException;

    /**
     * Runs the preflight for a command that only prints. Exchanges are formatted only if {@code exchanges} is not null.
     */
    default boolean probe(
            @Nullable Consumer<String> exchanges,
            Consumer<String> notes,
            Consumer<String> warnings,
            BooleanSupplier stopped)
            throws IOException {
        Preflight.Listener listener = new Preflight.Listener() {
            @Override
            public void exchanged(Exchange exchange) {
                if (exchanges != null) {
                    exchanges.accept(exchange.text());
                }
            }

            @Override
            public void noted(String text) {
                notes.accept(text);
            }

            @Override
            public void warned(String text) {
                warnings.accept(text);
            }
        };
        return preflight(listener, stopped);
    }
}
