/** How the nodes of a described system are started. Not API. */
@NullMarked
package dev.minos.drivers.launch;

import org.jspecify.annotations.NullMarked;
