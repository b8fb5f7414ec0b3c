/** Joins a cluster with the declaration of the factory that made it. Not API. */
@NullMarked
package dev.minos.system.internal.factory;

import org.jspecify.annotations.NullMarked;
