/** The Cluster service: membership changes, the decision whether they are safe, and the removal of this member. */
@NullMarked
package dev.quoin.control.membership;

import org.jspecify.annotations.NullMarked;
