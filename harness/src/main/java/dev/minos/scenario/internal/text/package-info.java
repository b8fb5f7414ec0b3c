/** The terms for verdicts that the terminal and JUnit XML share. */
@NullMarked
package dev.minos.scenario.internal.text;

import org.jspecify.annotations.NullMarked;
