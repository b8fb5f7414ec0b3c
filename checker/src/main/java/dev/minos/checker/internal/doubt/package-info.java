/**
 * Looks for another plausible reading of a history that would reverse its verdict. Start with {@code Doubts}, which has
 * the list of all rules. The package is not API.
 *
 * <p>Four rules hold for words without a fixed meaning, in every model and format:
 *
 * <ol>
 *   <li>What the file or {@code --field} states is settled. A {@code fail} says only that there was no effect, so its error
 *       may be a response.
 *   <li>The history shows what a word means. An error is a fault if an update has it beside a stated {@code info}, or if two
 *       of these hold: writes share it, a key is read again after it, and absent keys are reported in another way. A constant
 *       result of several writes is an acknowledgement. Results that rise, or never repeat, are no evidence against the store.
 *       A field that follows the time or the process is context, unless only reads vary in it, or it is false at a read whose
 *       key is not seen again.
 *   <li>Any other word may be a response, even beside the value of a read, and any other field whose contents recur may be
 *       the key. Integers beside the updates of a counter may be their results.
 *   <li>No reading makes an operation indeterminate that the file states as {@code ok}, or whose word acknowledges the writes
 *       that are read.
 * </ol>
 */
@NullMarked
package dev.minos.checker.internal.doubt;

import org.jspecify.annotations.NullMarked;
