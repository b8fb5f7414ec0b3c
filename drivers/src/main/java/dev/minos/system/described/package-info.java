/**
 * The description of a third-party store: how its nodes are started, how requests are sent, and what the responses
 * mean.
 *
 * <p>Start at {@link dev.minos.system.described.SystemFile}, which reads the file. {@code DescribedSystem} runs the
 * nodes, and {@code DescribedClient} sends the requests. The files that come with Minos are in {@code systems/}.
 */
@NullMarked
package dev.minos.system.described;

import org.jspecify.annotations.NullMarked;
