/** Checks of a given order, and the linear-time facts that the engines share. The package is not API. */
@NullMarked
package dev.minos.checker.internal.order;

import org.jspecify.annotations.NullMarked;
