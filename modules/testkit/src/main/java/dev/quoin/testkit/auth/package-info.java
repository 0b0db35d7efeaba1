/** The conformance kit for authentication providers, and test certificates generated on demand. */
@NullMarked
package dev.quoin.testkit.auth;

import org.jspecify.annotations.NullMarked;
