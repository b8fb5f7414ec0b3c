package dev.minos.testing;

import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Applies {@link PropertySettings} to every property, and adds the options that reproduce a failure to its message. A
 * property that declares a seed keeps it, so only one that asserts the coverage of its samples declares one. jqwik
 * has no setting for a default seed; it loads this hook as a service.
 */
public final class SeededProperties implements AroundPropertyHook {
    private static final int JQWIK_DEFAULT_TRIALS = 1000;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertySettings settings = PropertySettings.fromSystemProperties();
        PropertyAttributes attributes = context.attributes();
        String seed = attributes.seed().orElseGet(() -> settings.seed(new SplittableRandom()::nextLong));
        attributes.setSeed(seed);
        if (context.findAnnotation(Example.class).isEmpty()) {
            attributes.setTries(settings.trials(attributes.tries().orElse(JQWIK_DEFAULT_TRIALS)));
        }

        PropertyExecutionResult result = property.execute();
        if (result.status() != PropertyExecutionResult.Status.FAILED) {
            return result;
        }
        // The number of trials is part of the recipe: jqwik derives the size of its samples from it.
        String reproduce = "Reproduce with -Dtest=%s#%s -D%s=%s -D%s=%s"
                .formatted(
                        context.containerClass().getSimpleName(),
                        context.targetMethod().getName(),
                        PropertySettings.SEED,
                        seed,
                        PropertySettings.TRIALS,
                        settings.trials());
        Throwable cause = result.throwable().orElse(null);
        return result.mapToFailed(new AssertionError(reproduce + "\n" + cause, cause));
    }
}
