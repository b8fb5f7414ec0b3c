/** Messages about the files that users write. Not API. */
@NullMarked
package dev.minos.yaml.internal;

import org.jspecify.annotations.NullMarked;
