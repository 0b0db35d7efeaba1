package dev.quoin.node.check;

import java.util.Comparator;
import java.util.List;

/** Reports the hosts whose TLS handshakes keep failing. */
final class HandshakeCheck implements Check {
    private static final long MIN_REFUSALS = 3;

    private final MemberFacts facts;

    HandshakeCheck(MemberFacts facts) {
        this.facts = facts;
    }

    @Override
    public List<Problem> run() {
        return facts.machine().refusedHandshakes().stream()
                .filter(refusals -> refusals.count() >= MIN_REFUSALS)
                .sorted(Comparator.comparingLong(MachineFacts.Refusals::count).reversed())
                .map(this::problem)
                .toList();
    }

    private Problem problem(MachineFacts.Refusals refusals) {
        return Problem.warning(
                refusals.host() + " " + refusals.port(),
                "TLS handshakes from " + refusals.host() + " fail on the " + refusals.port() + " port.",
                CheckText.count(refusals.count(), "handshake") + " with member " + facts.name() + " failed, the last "
                        + CheckText.duration(refusals.sinceLast()) + " ago: " + refusals.reason(),
                refusals.reason().startsWith("remote error")
                        ? "The program at that address rejects the member's certificate. Give it the right CA, and"
                                + " check that the certificate names the host that it connects to."
                        : "Check that the program at that address uses TLS, with a valid certificate from a CA that"
                                + " the member trusts.");
    }
}
