/** What the checkers of the built-in workloads share. Not API. */
@NullMarked
package dev.minos.scenario.promise.internal;

import org.jspecify.annotations.NullMarked;
