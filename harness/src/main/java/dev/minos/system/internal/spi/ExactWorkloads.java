package dev.minos.system.internal.spi;

/**
 * Marks a system for which the built-in scenarios were tuned. Its clients do exactly what a written scenario says, and
 * add no write-once keys. A capability cannot say this, because a system has the standard ones unless it declares others.
 */
public interface ExactWorkloads {}
