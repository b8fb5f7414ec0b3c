/** Rules that delay or drop work at named points of a node. Not API. */
@NullMarked
package dev.minos.kv.failpoint.internal;

import org.jspecify.annotations.NullMarked;
