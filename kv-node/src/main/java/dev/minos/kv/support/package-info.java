/** Background threads, durable files and error messages, for every part of the node. */
@NullMarked
package dev.minos.kv.support;

import org.jspecify.annotations.NullMarked;
