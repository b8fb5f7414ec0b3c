/**
 * Implements the workload of append-only logs. {@code LogClient} sends and polls; {@code LogWorkload} runs it against a
 * real store, and {@code KafkaClients} against a Maelstrom program, with committed offsets. The package is not API.
 *
 * <p><b>Real logs and Maelstrom's {@code kafka} share a client and a checker.</b> The {@code log} workload
 * (docs/reference/scenario.md) sends and polls with {@code LogClient}, and its history is checked against the model
 * {@code kafka}.
 */
@NullMarked
package dev.minos.testbed.log;

import org.jspecify.annotations.NullMarked;
