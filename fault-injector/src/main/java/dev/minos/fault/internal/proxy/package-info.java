/** The TCP proxies behind the proxy network, one for each directed link. Not API. */
@NullMarked
package dev.minos.fault.internal.proxy;

import org.jspecify.annotations.NullMarked;
