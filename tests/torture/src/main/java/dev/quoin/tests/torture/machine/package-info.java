/** The disks, network and clocks of simulated machines, built from Linux facilities. */
@NullMarked
package dev.quoin.tests.torture.machine;

import org.jspecify.annotations.NullMarked;
