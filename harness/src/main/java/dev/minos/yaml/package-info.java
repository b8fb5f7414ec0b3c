/**
 * Reads the YAML files that users write, and reports every error with its file, its line and what was expected.
 *
 * <p>The package knows nothing about the files' content. Scenario files and system files are read with it.
 */
@NullMarked
package dev.minos.yaml;

import org.jspecify.annotations.NullMarked;
