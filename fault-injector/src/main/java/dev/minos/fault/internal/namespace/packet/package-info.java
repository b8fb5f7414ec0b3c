/** Carries packets between network namespaces, and applies link faults to them. Start at {@code Fabric}. Not API. */
@NullMarked
package dev.minos.fault.internal.namespace.packet;

import org.jspecify.annotations.NullMarked;
