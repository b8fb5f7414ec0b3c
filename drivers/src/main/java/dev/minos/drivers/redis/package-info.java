/** The driver for Redis and other stores that speak RESP. Start at {@code RedisClient}. Not API. */
@NullMarked
package dev.minos.drivers.redis;

import org.jspecify.annotations.NullMarked;
