/** The driver for stores that speak HTTP. Not API. */
@NullMarked
package dev.minos.drivers.http;

import org.jspecify.annotations.NullMarked;
