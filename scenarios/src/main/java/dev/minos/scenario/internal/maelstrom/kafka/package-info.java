/** The clients of Maelstrom's {@code kafka} workload. Start at {@code KafkaClients}. Not API. */
@NullMarked
package dev.minos.scenario.internal.maelstrom.kafka;

import org.jspecify.annotations.NullMarked;
