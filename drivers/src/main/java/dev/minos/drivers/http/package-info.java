/**
 * The driver for stores that speak HTTP. Start at {@code HttpKind}, which reads the file, and {@code DescribedClient},
 * which sends the requests. Not API.
 */
@NullMarked
package dev.minos.drivers.http;

import org.jspecify.annotations.NullMarked;
