/** Keys and certificates from PEM files. The only package that uses Bouncy Castle, which is loaded with it. */
@NullMarked
package dev.minos.kv.pem;

import org.jspecify.annotations.NullMarked;
