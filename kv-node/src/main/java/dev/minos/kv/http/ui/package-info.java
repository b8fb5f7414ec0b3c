/** What a node does for browsers: {@link Origins} decides which pages may use the API, {@link UiHandler} serves its own. */
@NullMarked
package dev.minos.kv.http.ui;

import org.jspecify.annotations.NullMarked;
