/** How each fault is applied, verified and healed. Not API. */
@NullMarked
package dev.minos.fault.internal.effect;

import org.jspecify.annotations.NullMarked;
