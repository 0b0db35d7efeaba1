/**
 * Utilities that Quoin's own modules share. They are not part of the API, and any release may change or remove them.
 * The package is exported without qualification only because plugins are loaded in child module layers.
 */
@NullMarked
package dev.quoin.api.internal;

import org.jspecify.annotations.NullMarked;
