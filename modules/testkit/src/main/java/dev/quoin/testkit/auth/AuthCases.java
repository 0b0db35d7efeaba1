package dev.quoin.testkit.auth;

/** Base interface of the test groups, which share one harness. */
interface AuthCases {
    /** Returns the harness of the current test. */
    AuthHarness harness();
}
