package dev.quoin.tests.security.certificates;

import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;

/** The templates of one case, and the way in which its files are composed. Traits modify it before it is signed. */
final class Hierarchy {
    /** The tool whose usual extensions the certificates imitate. */
    enum Issuer {
        KUBEADM,
        CFSSL,
        OPENSSL,
        VAULT,
        CERT_MANAGER
    }

    /** The certificates that follow the leaf in its file. */
    enum ChainFile {
        TIDY,
        WITH_ROOT,
        ROOT_FIRST,
        REPEATED,
        WITH_UNRELATED,
        WITH_EXPIRED_COPY,
        LEAF_ONLY
    }

    final Template root;
    final Template leaf;
    final String address;
    Template trusted;
    ChainFile chainFile = ChainFile.TIDY;

    /** Changes the CAs after they have signed the leaf. */
    Runnable afterLeaf = () -> {};

    private final int number;
    private final Template intermediate;

    Hierarchy(int number, Issuer issuer) {
        this.number = number;
        address = "127.1." + number / 250 + "." + (1 + number % 250);
        root = Template.authority("root", number);
        trusted = root;
        intermediate = Template.authority("intermediate", number);
        intermediate.issuer = root;
        leaf = new Template("leaf", number);
        leaf.issuer = root;
        int usual = KeyUsage.digitalSignature | KeyUsage.keyEncipherment;
        leaf.usage(usual)
                .purposes(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth)
                .with(Extension.basicConstraints, true, new BasicConstraints(false));
        addNames();
        switch (issuer) {
            case KUBEADM -> root.usage(usual | KeyUsage.keyCertSign).names("etcd-ca");
            case CFSSL -> root.with(Extension.basicConstraints, true, new BasicConstraints(2));
            case OPENSSL -> {
                root.without(Extension.keyUsage);
                leaf.without(Extension.keyUsage).namesIssuerSerial = true;
            }
            case VAULT -> {
                intermediate();
                leaf.usage(usual | KeyUsage.keyAgreement).without(Extension.basicConstraints);
            }
            case CERT_MANAGER -> {
                root.usage(usual | KeyUsage.keyCertSign);
                leaf.without(Extension.extendedKeyUsage);
            }
        }
    }

    /** Makes an intermediate CA sign the leaf, and returns that CA. */
    Template intermediate() {
        leaf.issuer = intermediate;
        return intermediate;
    }

    /** Gives the leaf the names of the test's servers and clients, and further ones. */
    void addNames(String... more) {
        leaf.names(Stream.concat(Stream.of("localhost", "127.0.0.1", address), Stream.of(more))
                .toArray(String[]::new));
    }

    /** The contents of the certificate file and of the CA file. */
    record Signed(String chain, String authorities) {}

    Signed sign() {
        String own = leaf.sign();
        afterLeaf.run();
        String top = root.sign();
        String middle = intermediate.sign();
        String needed = leaf.issuer == intermediate ? middle : "";
        String rest = switch (chainFile) {
            case TIDY -> needed;
            case WITH_ROOT -> needed + top;
            case ROOT_FIRST -> top + middle;
            case REPEATED -> own + needed + needed + top + top;
            case WITH_UNRELATED -> Template.authority("unrelated", number).sign() + needed;
            case WITH_EXPIRED_COPY -> {
                intermediate.lastDay = -2;
                yield intermediate.sign() + needed;
            }
            case LEAF_ONLY -> "";
        };
        return new Signed(
                own + rest, Map.of(leaf, own, intermediate, middle, root, top).getOrDefault(trusted, trusted.sign()));
    }
}
