/**
 * The engine of {@code minos search}, its journals and its page. Not API. Start at {@code Search}, which runs the
 * episodes that the {@code Generator} draws against a {@code SearchedSystem}.
 */
@NullMarked
package dev.minos.search.internal;

import org.jspecify.annotations.NullMarked;
