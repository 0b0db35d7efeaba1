/** The immutable view of the members on which cluster control bases its decisions, and the monitor that feeds it. */
@NullMarked
package dev.quoin.core.view;

import org.jspecify.annotations.NullMarked;
