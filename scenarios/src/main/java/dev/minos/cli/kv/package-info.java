/**
 * Implements {@code minos kv}, which uses the key-value store from the shell, through the same Java client as
 * applications. Start at {@code KvSubcommand}, the base of all these commands.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.cli.kv;
