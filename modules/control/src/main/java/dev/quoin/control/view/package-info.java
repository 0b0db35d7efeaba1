/** The immutable view of the members on which cluster control bases its decisions, and the monitor that feeds it. */
@NullMarked
package dev.quoin.control.view;

import org.jspecify.annotations.NullMarked;
