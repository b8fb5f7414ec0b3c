/** What a driver implements, and what all drivers share. Not API. */
@NullMarked
package dev.minos.drivers.driver;

import org.jspecify.annotations.NullMarked;
