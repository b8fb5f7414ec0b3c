/** The built-in models, their initial values, compact states and estimates of their size. The package is not API. */
@NullMarked
package dev.minos.checker.internal.model;

import org.jspecify.annotations.NullMarked;
