/** What Consul's API needs of the state machine, without any storage: attributes of keys, sessions and transactions. */
@NullMarked
package dev.minos.kv.store.consul;

import org.jspecify.annotations.NullMarked;
