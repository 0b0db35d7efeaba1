/**
 * Checks backward compatibility in two areas. The first is the plugin API. The second is the names and texts that
 * programs, scripts and configurations rely on. This module's {@code released} directory records the released state of
 * both areas. Entries may be added there but never removed.
 */
package dev.quoin.tests.released;
