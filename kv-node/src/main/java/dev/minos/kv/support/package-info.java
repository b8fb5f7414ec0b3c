/**
 * Independent helpers for every part of the node: background threads ({@code Daemons}), durable files
 * ({@code DurableFiles}) and error messages ({@code Reasons}).
 */
@NullMarked
package dev.minos.kv.support;

import org.jspecify.annotations.NullMarked;
