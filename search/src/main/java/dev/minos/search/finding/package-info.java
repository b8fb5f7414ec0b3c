/**
 * What a search has found and tested. {@link Findings} tells new failures from known ones, the {@link Journal} stores
 * them, and {@link SearchRecord} adds journals up for the verdict and the page.
 */
@NullMarked
package dev.minos.search.finding;

import org.jspecify.annotations.NullMarked;
