package dev.quoin.node.check;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.ClientCertificates;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reports the certificates in use that expire soon or are not valid, and new files that were rejected. */
final class CertificateCheck implements Check {
    private static final Duration WARNING_TIME = Duration.ofDays(7);

    /** The files of a renewal do not match while they are being replaced. */
    private static final Duration MIN_REJECTED_AGE = Duration.ofSeconds(16);

    private static final List<Authenticator.Listener> SIDES =
            List.of(Authenticator.Listener.CLIENT, Authenticator.Listener.PEER);
    private static final String RENEW = "Follow \"Renew certificates\" in docs/security.md. No restart is needed.";

    /** cert-manager renews a certificate when 33% of its lifetime is left. */
    private static final int RENEWED_SHARE = 5;

    private final MemberFacts facts;

    /** The certificates of the previous run, and the lifetime of the one that was replaced last. */
    private Set<X509Certificate> previous = Set.of();

    private long renewedMillis;

    private final Streaks<Authenticator.Listener> rejected;

    CertificateCheck(MemberFacts facts) {
        this.facts = facts;
        this.rejected = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        // One certificate often has several uses, and must be reported once.
        Map<X509Certificate, Set<String>> own = new LinkedHashMap<>();
        Map<X509Certificate, Set<String>> authorities = new LinkedHashMap<>();
        for (Authenticator.Listener side : SIDES) {
            facts.machine().tls(side).ifPresent(material -> {
                add(own, material.own().chain(), side);
                add(own, material.dialling().chain(), side);
                if (material.certificates() != ClientCertificates.NONE) {
                    add(authorities, List.of(material.clients().getAcceptedIssuers()), side);
                }
            });
        }
        own.keySet().removeAll(authorities.keySet());
        previous.stream()
                .filter(certificate -> !own.containsKey(certificate))
                .forEach(certificate -> renewedMillis = lifetimeMillis(certificate));
        previous = own.keySet();
        List<Problem> problems = new ArrayList<>();
        own.forEach((certificate, sides) -> judge(certificate, sides, false).ifPresent(problems::add));
        authorities.forEach(
                (certificate, sides) -> judge(certificate, sides, true).ifPresent(problems::add));
        rejected.update(SIDES.stream()
                        .filter(facts.machine()::hasRejectedTlsFiles)
                        .toList())
                .forEach((side, age) -> {
                    if (age.compareTo(MIN_REJECTED_AGE) >= 0) {
                        problems.add(rejectedFiles(side, age));
                    }
                });
        return problems;
    }

    private static void add(
            Map<X509Certificate, Set<String>> uses, List<X509Certificate> certificates, Authenticator.Listener side) {
        certificates.forEach(
                each -> uses.computeIfAbsent(each, _ -> new TreeSet<>()).add(label(side)));
    }

    private static String label(Authenticator.Listener side) {
        return side.name().toLowerCase(Locale.ROOT);
    }

    @SuppressWarnings("JavaUtilDate") // Certificates have no other type of time.
    private static long lifetimeMillis(X509Certificate certificate) {
        return certificate.getNotAfter().getTime() - certificate.getNotBefore().getTime();
    }

    /** A short lifetime is normal once the member has seen a certificate of about that lifetime being renewed. */
    private long warningMillis(X509Certificate certificate, boolean isAuthority) {
        long lifetime = lifetimeMillis(certificate);
        boolean isRenewed = !isAuthority && renewedMillis > 0 && renewedMillis <= 2 * lifetime;
        return Math.min(WARNING_TIME.toMillis(), isRenewed ? lifetime / RENEWED_SHARE : Long.MAX_VALUE);
    }

    @SuppressWarnings("JavaUtilDate") // Certificates have no other type of time.
    private Optional<Problem> judge(X509Certificate certificate, Set<String> sides, boolean isAuthority) {
        long now = facts.clock().wallMillis();
        long from = certificate.getNotBefore().getTime();
        long until = certificate.getNotAfter().getTime();
        if (now >= from && until - now >= warningMillis(certificate, isAuthority)) {
            return Optional.empty();
        }
        String left = CheckText.duration(Duration.ofMillis(Math.abs(until - now)));
        String state =
                now < from ? "is not valid yet" : until < now ? "expired " + left + " ago" : "expires in " + left;
        String ports = String.join(" and ", sides) + (sides.size() == 1 ? " port" : " ports");
        String name = CheckText.cut(certificate.getSubjectX500Principal().getName());
        String serial = certificate.getSerialNumber().toString(16);
        return Optional.of(Problem.warning(
                        (isAuthority ? "CA " : facts.name() + " ") + name + " " + serial,
                        (isAuthority
                                        ? "The CA certificate " + name
                                        : "The certificate of member " + facts.name() + " for its " + ports)
                                + " " + state + ".",
                        "Member " + facts.name() + (isAuthority ? " trusts " : " presents ") + name + " (serial "
                                + serial + ") on its " + ports + ". It is valid from " + CheckText.time(from) + " to "
                                + CheckText.time(until) + ".",
                        now < from
                                ? "Check the clocks of the member and of the certificate's issuer."
                                : isAuthority ? "Follow \"Rotate the CA\" in docs/security.md." : RENEW)
                .asErrorIf(now < from || until < now));
    }

    private Problem rejectedFiles(Authenticator.Listener side, Duration age) {
        return Problem.warning(
                facts.name() + " " + label(side) + " files",
                "Member " + facts.name() + " rejects the changed certificate files of its " + label(side) + " port.",
                "It has kept the previous certificates for " + CheckText.duration(age) + ", and may not start again"
                        + " with these files.",
                "Search its log for \"cannot load changed TLS files\", and correct the file that the line names.");
    }
}
