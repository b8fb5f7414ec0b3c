/**
 * The network of Linux namespaces: an address of its own for every node, whatever system runs there.
 *
 * <p>Start at {@link dev.minos.fault.internal.namespace.NamespaceTestbed}, which relaunches the testbed inside its own
 * namespaces, then {@link dev.minos.fault.internal.namespace.NamespaceNetwork}, which gives each node one more.
 */
@NullMarked
package dev.minos.fault.internal.namespace;

import org.jspecify.annotations.NullMarked;
