/** Command and flag definitions, argument parsing, help texts and exit codes. */
@NullMarked
package dev.quoin.cli.command;

import org.jspecify.annotations.NullMarked;
