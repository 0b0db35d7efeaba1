/** The command {@code quoin torture}, which runs real members under random traffic and faults. */
@NullMarked
package dev.quoin.tests.torture;

import org.jspecify.annotations.NullMarked;
