/** The driver for Apache ZooKeeper. Start at {@code ZooKeeperClient} and {@code Layout}. Not API. */
@NullMarked
package dev.minos.drivers.zookeeper;

import org.jspecify.annotations.NullMarked;
