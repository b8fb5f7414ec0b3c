/**
 * Reads keys and certificates from PEM files. Start at {@code PemFile}. It is the node's only package that uses Bouncy
 * Castle, so that library is loaded only with it.
 */
@NullMarked
package dev.minos.kv.pem;

import org.jspecify.annotations.NullMarked;
