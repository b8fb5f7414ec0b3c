/**
 * The TCP proxies behind the proxy network, one for each directed link. Start at {@code Route} and
 * {@code SelectorLoop}. Not API.
 *
 * <p><b>Partitions need no root.</b> The proxies run in the testbed's JVM. A cut link holds bytes back, because a reset
 * would tell both sides what a partition hides.
 */
@NullMarked
package dev.minos.fault.internal.proxy;

import org.jspecify.annotations.NullMarked;
