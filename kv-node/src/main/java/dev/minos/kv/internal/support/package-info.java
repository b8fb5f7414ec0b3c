/** The background threads of every part of the node. */
@NullMarked
package dev.minos.kv.internal.support;

import org.jspecify.annotations.NullMarked;
