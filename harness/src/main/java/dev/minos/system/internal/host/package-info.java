/** The machines that nodes run on. Not API. */
@NullMarked
package dev.minos.system.internal.host;

import org.jspecify.annotations.NullMarked;
