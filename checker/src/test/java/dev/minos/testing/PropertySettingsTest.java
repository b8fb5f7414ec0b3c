package dev.minos.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.junit.jupiter.api.Test;

/** The switches of test-support, which every module shares; tested in this one. */
class PropertySettingsTest {
    @Test
    void onlyFreshSeedsAreRandom() {
        assertEquals("-7", new PropertySettings("-7", "1x").seed(() -> 41));
        assertEquals("41", new PropertySettings("fresh", "1x").seed(() -> 41));
    }

    @Test
    void trialsAreANumberOrAMultiple() {
        assertEquals(500, new PropertySettings("1", "500").trials(80));
        assertEquals(800, new PropertySettings("1", "10x").trials(80));
        assertEquals(Integer.MAX_VALUE, new PropertySettings("1", "999999999x").trials(80));
    }

    @Test
    void aMistypedSwitchIsRefused() {
        for (String seed : new String[] {"", "0", "true", "99999999999999999999"}) {
            assertThrows(IllegalArgumentException.class, () -> new PropertySettings(seed, "1x"), seed);
        }
        for (String trials : new String[] {"", "0", "x", "-1", "1.5x"}) {
            assertThrows(IllegalArgumentException.class, () -> new PropertySettings("1", trials), trials);
        }
    }

    /** The assertions are in the hook: a property cannot see its own seed. */
    @Property(tries = 3)
    @AddLifecycleHook(RanWithTheSettings.class)
    void aPropertyGetsTheSettingsWithoutAskingForThem(@ForAll long unused) {}

    static final class RanWithTheSettings implements AroundPropertyHook {
        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            PropertySettings settings = PropertySettings.fromSystemProperties();
            PropertyExecutionResult result = property.execute();

            assertTrue(context.attributes().seed().isPresent(), "jqwik did not load SeededProperties");
            long used = Long.parseLong(result.seed().orElseThrow());
            assertEquals(settings.seed(() -> used), Long.toString(used));
            assertEquals(settings.trials(3), result.countTries());
            return result;
        }
    }
}
