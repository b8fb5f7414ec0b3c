/**
 * Looks for evidence of another reading of a history that would reverse its verdict. Start with {@code Doubts}, which has the
 * list of all rules. The package is not API.
 *
 * <p>What the file or {@code --field} states stands, and the lack of evidence against another reading raises no doubt. The
 * evidence against a violation is that the whole history passes in another reading and still tests something
 * ({@code Acquittals}). The evidence against a pass is a word that the check left out although it seems to be a response
 * ({@code UnheardResponses}), or a result that no correct store returns.
 */
@NullMarked
package dev.minos.checker.internal.doubt;

import org.jspecify.annotations.NullMarked;
