package dev.minos.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A JUnit test that {@code mvn verify} excludes by its tag. {@code -Dminos.long=true} runs these tests too,
 * and with {@code -Dgroups=long} only these. It has no effect on a jqwik property.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
public @interface TakesLong {}
