/**
 * Authentication and authorization. Start at {@link dev.minos.kv.security.Tls} for certificates, and
 * {@link dev.minos.kv.security.Tokens} for bearer tokens.
 */
@NullMarked
package dev.minos.kv.security;

import org.jspecify.annotations.NullMarked;
