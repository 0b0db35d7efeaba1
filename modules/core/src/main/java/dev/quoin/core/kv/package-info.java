/** Key-value requests: their decoding and validation, and their execution against a view or in a write batch. */
@NullMarked
package dev.quoin.core.kv;

import org.jspecify.annotations.NullMarked;
