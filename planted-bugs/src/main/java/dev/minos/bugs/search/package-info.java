/** Supports {@code evidence/planted.py}, which measures {@code minos search}. Start at {@code EvidenceCommand}. */
@NullMarked
package dev.minos.bugs.search;

import org.jspecify.annotations.NullMarked;
