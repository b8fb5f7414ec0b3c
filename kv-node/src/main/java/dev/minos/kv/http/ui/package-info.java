/**
 * The node's support for browsers. Start at {@link UiHandler}, which serves the node's own page; {@link Origins}
 * decides which pages may use the API.
 */
@NullMarked
package dev.minos.kv.http.ui;

import org.jspecify.annotations.NullMarked;
