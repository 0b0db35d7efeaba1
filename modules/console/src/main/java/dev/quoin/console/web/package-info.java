/** The console's static files and browser security policy. */
@NullMarked
package dev.quoin.console.web;

import org.jspecify.annotations.NullMarked;
