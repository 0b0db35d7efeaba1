/** Text utilities: splitting input lines, converting keys and values, and describing exceptions. */
@NullMarked
package dev.quoin.ctl.text;

import org.jspecify.annotations.NullMarked;
