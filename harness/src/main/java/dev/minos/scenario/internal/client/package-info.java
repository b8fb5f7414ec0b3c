/** Client threads, pacing, recording and final reads. Not API. */
@NullMarked
package dev.minos.scenario.internal.client;

import org.jspecify.annotations.NullMarked;
