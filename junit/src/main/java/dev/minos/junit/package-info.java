/**
 * The JUnit extension, with two entry points. {@link dev.minos.junit.MinosTest} runs a scenario against a cluster, and
 * gives the test its verdict. {@link dev.minos.junit.HistoryRecorder} records a test's operations on an object, such as
 * a map, a lock or a queue, and asserts that they were linearizable. docs/guides/in-your-own-tests.md shows both.
 */
@NullMarked
package dev.minos.junit;

import org.jspecify.annotations.NullMarked;
