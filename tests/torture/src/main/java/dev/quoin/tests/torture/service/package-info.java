/** The servers that store a shared log during a run. */
@NullMarked
package dev.quoin.tests.torture.service;

import org.jspecify.annotations.NullMarked;
