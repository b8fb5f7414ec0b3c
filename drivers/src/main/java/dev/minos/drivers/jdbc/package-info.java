/** The driver for SQL databases. Start at {@code JdbcKind}; {@code ErrorRules} decides what an error means. Not API. */
@NullMarked
package dev.minos.drivers.jdbc;

import org.jspecify.annotations.NullMarked;
