/**
 * Checks backward compatibility: the plugin API, and the names and texts that programs, scripts and configurations rely
 * on. This module's {@code released} directory records both. Entries may be added but never removed.
 */
package dev.quoin.tests.released;
