/** How the nodes of a described system are started. Not API. */
@NullMarked
package dev.minos.system.described.internal.launch;

import org.jspecify.annotations.NullMarked;
