/**
 * Builds the sections of a run's page, with one class for each. Start at {@link RunSection}. The package is not API.
 */
@NullMarked
package dev.minos.report.internal.section;

import org.jspecify.annotations.NullMarked;
