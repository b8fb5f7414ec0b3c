/** The clusters that a system file describes: started here, in containers, or already running. Start at {@link DescribedSystem}. */
@NullMarked
package dev.minos.drivers;

import org.jspecify.annotations.NullMarked;
