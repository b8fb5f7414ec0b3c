/**
 * A network of Linux namespaces, which gives every node its own address, whatever store it runs.
 *
 * <p>Start at {@link dev.minos.fault.internal.namespace.NamespaceTestbed}, which relaunches the testbed inside its own
 * namespaces, then {@link dev.minos.fault.internal.namespace.NamespaceNetwork}, which gives each node one more.
 */
@NullMarked
package dev.minos.fault.internal.namespace;

import org.jspecify.annotations.NullMarked;
