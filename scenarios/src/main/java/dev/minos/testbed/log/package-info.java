/**
 * The workload of append-only logs. {@code LogClient} sends and polls; {@code LogWorkload} runs it against a real store,
 * and {@code KafkaClients} against a Maelstrom program, with committed offsets. Not API.
 */
@NullMarked
package dev.minos.testbed.log;

import org.jspecify.annotations.NullMarked;
