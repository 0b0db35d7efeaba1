/** Responses to clients: headers, errors, and rejected streams. */
@NullMarked
package dev.quoin.core.answer;

import org.jspecify.annotations.NullMarked;
