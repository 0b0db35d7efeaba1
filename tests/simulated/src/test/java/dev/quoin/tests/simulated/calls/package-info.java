/** Tests of the handling of calls and streams: decoding, waiting and memory limits. */
package dev.quoin.tests.simulated.calls;
