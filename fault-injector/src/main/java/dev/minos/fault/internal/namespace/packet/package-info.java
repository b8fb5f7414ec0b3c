/** Carries and disturbs packets between network namespaces. Not API. */
@NullMarked
package dev.minos.fault.internal.namespace.packet;

import org.jspecify.annotations.NullMarked;
