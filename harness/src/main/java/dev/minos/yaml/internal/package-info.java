/** Words the messages about mistakes in the files that users write. It is not API. */
@NullMarked
package dev.minos.yaml.internal;

import org.jspecify.annotations.NullMarked;
