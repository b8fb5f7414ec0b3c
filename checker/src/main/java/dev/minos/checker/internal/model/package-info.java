/** The built-in models, their initial values, compact states and estimates of their size. Not API. */
@NullMarked
package dev.minos.checker.internal.model;

import org.jspecify.annotations.NullMarked;
