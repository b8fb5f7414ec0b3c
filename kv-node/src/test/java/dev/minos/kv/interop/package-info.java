/**
 * Tests of the Consul API against a real Consul and its command line. Start at {@code ConsulDifferentialIT}. The tests
 * are skipped without {@code consul}.
 */
@NullMarked
package dev.minos.kv.interop;

import org.jspecify.annotations.NullMarked;
