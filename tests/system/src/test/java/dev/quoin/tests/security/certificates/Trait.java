package dev.quoin.tests.security.certificates;

import java.math.BigInteger;
import java.util.function.Consumer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLDistPoint;
import org.bouncycastle.asn1.x509.DistributionPoint;
import org.bouncycastle.asn1.x509.DistributionPointName;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.PolicyConstraints;

/** A departure from the usual certificate. The comparison asks etcd whether it is acceptable. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
enum Trait {
    ROOT_BEFORE_INTERMEDIATE(h -> {
        h.intermediate();
        h.chainFile = Hierarchy.ChainFile.ROOT_FIRST;
    }),
    MISSING_INTERMEDIATE(h -> {
        h.intermediate();
        h.chainFile = Hierarchy.ChainFile.LEAF_ONLY;
    }),

    RSA_KEY(h -> h.leaf.keyType = KeyType.RSA_2048),
    ED448_KEY(h -> h.leaf.keyType = KeyType.ED448),
    ED448_CA(h -> h.root.keyType = KeyType.ED448),
    SHA1(h -> h.leaf.hash = "SHA1"),
    SHA1_INTERMEDIATE(h -> h.intermediate().hash = "SHA1"),
    SHA1_ROOT(h -> h.root.hash = "SHA1"),
    SHA224(h -> h.leaf.hash = "SHA224"),
    SHA512(h -> h.leaf.hash = "SHA512"),
    PSS(h -> signWithPss(h, 32)),
    PSS_LONG_SALT(h -> signWithPss(h, 222)),

    RSA_ENCIPHERMENT_ONLY(
            h -> h.leaf.usage(KeyUsage.keyEncipherment | KeyUsage.dataEncipherment).keyType = KeyType.RSA_2048),
    EC_ENCIPHERMENT_ONLY(h -> h.leaf.usage(KeyUsage.keyEncipherment).keyType = KeyType.P_256),
    SERVER_ONLY(h -> h.leaf.purposes(KeyPurposeId.id_kp_serverAuth)),
    CLIENT_ONLY(h -> h.leaf.purposes(KeyPurposeId.id_kp_clientAuth)),
    ANY_PURPOSE(h -> h.leaf.purposes(KeyPurposeId.anyExtendedKeyUsage)),
    SERVER_ONLY_INTERMEDIATE(h -> h.intermediate().purposes(KeyPurposeId.id_kp_serverAuth)),
    CODE_SIGNING_ROOT(h -> h.root.purposes(KeyPurposeId.id_kp_codeSigning)),
    NETSCAPE_SERVER(h -> h.leaf.with(
            MiscObjectIdentifiers.netscapeCertType, false, new NetscapeCertType(NetscapeCertType.sslServer))),

    OTHER_HOST(h -> h.leaf.names("192.0.2.1")),
    HOST_IN_COMMON_NAME(h -> h.leaf.without(Extension.subjectAlternativeName).subject = new X500Name("CN=localhost")),
    UPPER_CASE_HOST(h -> h.leaf.names("LOCALHOST", "127.0.0.1", h.address)),
    UNUSUAL_NAMES(h -> h.addNames("*.etcd.test", "app_etcd", "spiffe://etcd.test/member")),
    URI_WITHOUT_SCHEME(h -> h.addNames(":member")),
    OTHER_HOST_AND_URI_WITHOUT_SCHEME(h -> h.leaf.names("192.0.2.1", ":member")),
    URI_WITH_EMPTY_LABEL(h -> h.addNames("spiffe://a..test/member")),
    NO_SUBJECT(h -> {
        h.leaf.subject = new X500Name(new RDN[0]);
        h.addNames();
    }),
    SUBJECT_OF_CA(h -> h.leaf.subject = h.root.subject),
    PERMITTED_BY_ROOT(h -> {
        h.root.permitting("localhost", ".etcd.test", "127.0.0.0/8");
        h.addNames("*.a.etcd.test");
    }),
    PERMITTED_BY_INTERMEDIATE(h -> h.intermediate().permitting("localhost", "127.0.0.0/8")),
    NOT_PERMITTED_BY_ROOT(h -> h.root.permitting("192.0.2.0/24")),
    EXCLUDED_BY_INTERMEDIATE(h -> h.intermediate().excluding("localhost")),
    WILDCARD_OVER_EXCLUDED(h -> {
        h.root.excluding("secret.etcd.test");
        h.addNames("*.etcd.test");
    }),
    PERMITTED_SUBDOMAINS(h -> {
        h.root.permitting(":etcd.test", "@etcd.test", "127.0.0.1/8");
        h.addNames("spiffe://a.etcd.test/member", "admin@a.etcd.test");
    }),
    EXCLUDED_URI(h -> {
        h.root.excluding(":etcd.test");
        h.addNames("spiffe://a.etcd.test/member");
    }),
    EXCLUDED_MAILBOX(h -> {
        h.root.excluding("@etcd.test");
        h.addNames("admin@a.etcd.test");
    }),
    EXCLUDED_WITH_TRAILING_DOT(h -> {
        h.root.excluding("etcd.test");
        h.addNames("a.etcd.test.");
    }),
    CONSTRAINED_URI_WITHOUT_HOST(h -> {
        h.root.permitting("localhost");
        h.addNames("urn:a:b");
    }),
    ONLY_DIRECTORY_NAME(h -> {
        h.leaf.with(Extension.subjectAlternativeName, true, new GeneralNames(new GeneralName(h.leaf.subject)));
    }),
    CRITICAL_CRL_LOCATION(h ->
            h.leaf.with(Extension.cRLDistributionPoints, true, new CRLDistPoint(new DistributionPoint[] {
                new DistributionPoint(
                        new DistributionPointName(new GeneralNames(
                                new GeneralName(GeneralName.uniformResourceIdentifier, "http://localhost/crl"))),
                        null,
                        null)
            }))),
    DIRECTORY_CONSTRAINT(h -> h.root.excluding("O=other")),

    EXPIRED(h -> h.leaf.lastDay = -1),
    NOT_YET_VALID(h -> h.leaf.firstDay = 1),
    EXPIRED_INTERMEDIATE(h -> h.intermediate().lastDay = -1),
    EXPIRED_ROOT(h -> h.root.lastDay = -1),
    NEGATIVE_SERIAL(h -> h.leaf.serial = -5),
    ZERO_SERIAL(h -> h.leaf.serial = 0),
    VERSION_1(h -> h.leaf.version1 = true),
    VERSION_1_INTERMEDIATE(h -> h.intermediate().version1 = true),
    SHORT_LIVED_VERSION_1_ROOT(h -> {
        h.root.version1 = true;
        h.root.lastDay = 5;
    }),
    NO_KEY_IDENTIFIERS(h -> h.leaf.namesIssuerKey = false),
    UNKNOWN_EXTENSION(h -> addUnknownExtension(h.leaf)),
    UNKNOWN_EXTENSION_IN_ROOT(h -> addUnknownExtension(h.root)),
    MISSING_POLICY(h ->
            h.intermediate().with(Extension.policyConstraints, true, new PolicyConstraints(BigInteger.ZERO, null))),

    UNKNOWN_CA(h -> h.trusted = Template.authority("stranger", 0)),
    REISSUED_CA(h -> {
        h.leaf.namesIssuerSerial = true;
        h.afterLeaf = () -> h.leaf.issuer.serial++;
    }),
    REKEYED_CA(h -> h.afterLeaf = () -> h.leaf.issuer.keyOwner = "successor"),
    RESPELLED_CA(h -> h.afterLeaf = () -> h.leaf.issuer.subject =
            new X500Name(h.leaf.issuer.subject.toString().replace('r', 'R'))),
    SIGNED_BY_LEAF(h -> h.intermediate().with(Extension.basicConstraints, true, new BasicConstraints(false))),
    ROOT_IS_NO_CA(h -> h.root.without(Extension.basicConstraints)),
    CA_MAY_NOT_SIGN(h -> h.leaf.issuer.usage(KeyUsage.digitalSignature)),
    PATH_TOO_LONG(h -> h.intermediate().issuer.with(Extension.basicConstraints, true, new BasicConstraints(0))),
    LEAF_IS_CA(h -> h.leaf.with(Extension.basicConstraints, true, new BasicConstraints(true))),
    TRUSTED_INTERMEDIATE(h -> h.trusted = h.intermediate()),
    TRUSTED_LEAF(h -> h.trusted = h.leaf),
    SELF_SIGNED(h -> {
        h.leaf.issuer = h.leaf;
        h.trusted = h.leaf;
    });

    private final Consumer<Hierarchy> change;

    Trait(Consumer<Hierarchy> change) {
        this.change = change;
    }

    void applyTo(Hierarchy hierarchy) {
        change.accept(hierarchy);
    }

    private static void signWithPss(Hierarchy hierarchy, int saltBytes) {
        hierarchy.leaf.issuer.keyType = KeyType.RSA_2048;
        hierarchy.leaf.pssSaltBytes = saltBytes;
    }

    private static void addUnknownExtension(Template certificate) {
        certificate.with(new ASN1ObjectIdentifier("2.999.1"), true, DERNull.INSTANCE);
    }
}
