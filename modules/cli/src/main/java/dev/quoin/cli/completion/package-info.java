/** Shell completion scripts. */
@NullMarked
package dev.quoin.cli.completion;

import org.jspecify.annotations.NullMarked;
