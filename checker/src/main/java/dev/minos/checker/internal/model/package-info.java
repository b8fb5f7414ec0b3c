/** Parts of the built-in models: initial values, compact states and estimates of their size. */
@NullMarked
package dev.minos.checker.internal.model;

import org.jspecify.annotations.NullMarked;
