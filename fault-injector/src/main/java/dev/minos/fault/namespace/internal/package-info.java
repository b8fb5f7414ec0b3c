/** Carries and disturbs packets between network namespaces. Not API. */
@NullMarked
package dev.minos.fault.namespace.internal;

import org.jspecify.annotations.NullMarked;
