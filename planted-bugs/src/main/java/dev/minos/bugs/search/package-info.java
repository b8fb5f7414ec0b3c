/** Supports {@code evidence/planted.py}, which measures {@code minos search}. */
@NullMarked
package dev.minos.bugs.search;

import org.jspecify.annotations.NullMarked;
