/**
 * Defines the contract of a system under test: its nodes, their leader, its requests and the meaning of its responses.
 *
 * <p>Start at {@link dev.minos.system.SystemUnderTest}; a {@link dev.minos.system.SystemFactory} declares a system and
 * makes its clusters, usually as a {@link dev.minos.system.ProcessSystem}.
 */
@NullMarked
package dev.minos.system;

import org.jspecify.annotations.NullMarked;
