/**
 * The near-linear engine for registers whose values are written once. Start at {@link Zones}. The package is not API.
 *
 * <p>docs/design/checker.md, "Gaps", defines the items N, P, R and C. {@code Greedy} schedules them by these rules.
 *
 * <p>Sweep through time. A released R is placed at once if the bit is absent, and a released N if it is present;
 * otherwise they wait, and are placed as soon as the bit changes. C and P wait in heaps, earliest deadline first.
 *
 * <p>becomeAbsent: place the P due first; if there is none, the history is violated.
 *
 * <p>becomePresent: place the C due first, if one waits; then all waiting N.
 *
 * <p>An R is due: becomeAbsent. An N is due: becomePresent.
 *
 * <p>A C is due: becomeAbsent unless absent, then place it.
 *
 * <p>A P is due: becomePresent if absent, so that the P is not wasted; then place it.
 *
 * <p>A forward block starts: if it needs nothing and the bit is absent, becomePresent. If it needs absent and the
 * bit is present, becomeAbsent. Then place it.
 *
 * <p>At equal times releases come first, then deadlines in the order N, R, C, P, then forward blocks.
 *
 * <p>If the algorithm finishes, every item was placed within its window in a state that it accepts. An exchange
 * argument shows that it finishes whenever a valid schedule exists.
 *
 * <p>Lemma 3. In a valid sequence an N, C or R can be removed, and a P can be inserted between blocks; a sequence
 * valid from present is valid from absent. Proof. Absent is the only state that anything needs, and each change
 * leaves later states the same or absent instead of present.
 *
 * <p>Invariant. If a valid schedule exists, one starts with what the greedy algorithm has placed. Call its remainder
 * σ, and let t be the time of the next step. All deadlines in σ are at or after t, so items can be delayed to t. We
 * move the next step to the front of σ. p* and c* are the waiting P and C that are due first.
 *
 * <p>Releases. Placing an R when absent, or an N when present, changes no state. Lemma 3 removes it from σ.
 *
 * <p>An R is due, present. σ cannot start with an R or C, which need absent. Nor does it start with an N: released
 * ones are placed, and others cannot come before an item due at t. So it starts with some P, p. Swap p and p*: both
 * are released, and p is due no earlier. The waiting R can follow at once.
 *
 * <p>A C, z, is due. If present, σ starts with a P as above. If absent, move z to the front; its removal is valid by
 * Lemma 3. Released R are already placed. If σ started with a P, nothing else changes. If it started with N items,
 * they can follow z, and a P came after them because z needs absent. If it started with another C, swap the two.
 *
 * <p>An N is due, absent. If no C waits, move all waiting N to the front. Before the due N, σ has only N and P
 * items, so the state after it is no worse. Otherwise put c* before them. If σ started with an N or P, the rest is
 * unaffected, and Lemma 3 removes c*. If it started with another C, swap that with c*.
 *
 * <p>A P, z, is due, present. σ starts with a P; swap it with z, which is due first.
 *
 * <p>A P, z, is due, absent. Move c*, the waiting N and z to the front; the state is absent before and after them.
 * Removing c* and the N is valid by Lemma 3. Removing z matters only if the state before it was present, and all
 * items before it can be done at t. The last of them to set the state was an N, which is gone, or a C, c₂ ≠ c*. Then
 * c₂ takes the old position of c* (a swap, if c* came earlier), so that part ends absent, as the rest expects. If no
 * C waited, that part has none.
 *
 * <p>A forward block F starts. Let γ be the items of σ before F. Their deadlines are after F, so they can move
 * behind it unless F needs them. Let #C and #P count the C and P in γ.
 *
 * <p>1. F needs nothing, absent. Two C need a P between them, so #C ≤ #P + 1. One C is c*, by exchange; it and the N
 * go before F. γ has no R. If F leaves present, the rest runs as (P C)(P C)…, otherwise as (C P)(C P)…, followed by
 * the remaining P. It ends in a state no worse than before.
 *
 * <p>2. F needs nothing, present. Each C in γ has its own P before it, so #C ≤ #P. Continue as in 1.
 *
 * <p>3. F needs absent. γ ends absent. If the state is present, γ has a P, which by exchange is p*. The rest has #C
 * ≤ #P. After F, place its N first if the state is present, otherwise next to a C or before a P; an N in γ had a P
 * after it. Continue as in 1.
 *
 * <p>At the end only optional items remain.
 */
@NullMarked
package dev.minos.checker.internal.zones;

import org.jspecify.annotations.NullMarked;
