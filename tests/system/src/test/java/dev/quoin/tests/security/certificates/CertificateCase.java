package dev.quoin.tests.security.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A generated certificate and its files.
 *
 * @param pem the file with the chain and the private key
 * @param authorities the CA file
 * @param tlsVersion the highest TLS version to use, such as {@code 1.3}
 */
record CertificateCase(String description, Hierarchy hierarchy, Path pem, Path authorities, String tlsVersion) {
    /** Contains the usual types several times, because the others bypass the native TLS library. */
    private static final List<KeyType> KEY_TYPES = List.of(
            KeyType.RSA_2048,
            KeyType.RSA_2048,
            KeyType.RSA_3072,
            KeyType.P_256,
            KeyType.P_256,
            KeyType.P_256,
            KeyType.P_384,
            KeyType.P_521,
            KeyType.ED25519);

    /** Returns a case that has only the given traits. All such cases have the same CA name and key. */
    static CertificateCase of(Path directory, Trait... traits) throws IOException {
        return write(directory, "plain", new Hierarchy(0, Hierarchy.Issuer.CFSSL), List.of(traits), "1.3");
    }

    /** Returns cases that go through the traits in turn. After the first round, half have a second trait. */
    static List<CertificateCase> generate(Path directory, long seed, int count) throws IOException {
        Random random = new Random(seed);
        List<Trait> all = List.of(Trait.values());
        List<CertificateCase> cases = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Hierarchy.Issuer issuer = pick(random, List.of(Hierarchy.Issuer.values()));
            Hierarchy hierarchy = new Hierarchy(i + 1, issuer);
            hierarchy.leaf.keyType = pick(random, KEY_TYPES);
            hierarchy.root.keyType = pick(random, KEY_TYPES);
            if (random.nextInt(3) == 0) {
                hierarchy.intermediate().keyType = pick(random, KEY_TYPES);
            }
            hierarchy.chainFile =
                    pick(random, List.copyOf(EnumSet.complementOf(EnumSet.of(Hierarchy.ChainFile.LEAF_ONLY))));
            Trait first = all.get(i % all.size());
            Trait second = i >= all.size() && random.nextBoolean() ? pick(random, all) : first;
            List<Trait> traits =
                    conflict(first, second) || conflict(second, first) ? List.of(first) : List.of(first, second);
            cases.add(write(directory, i + " " + issuer, hierarchy, traits, pick(random, List.of("1.2", "1.3"))));
        }
        return cases;
    }

    /** Excludes the documented differences from etcd, and CA files with which no member would start. */
    private static boolean conflict(Trait one, Trait other) {
        return one == other
                || switch (one) {
                    case NO_SUBJECT ->
                        Set.of(
                                        Trait.SELF_SIGNED,
                                        Trait.VERSION_1,
                                        Trait.ONLY_DIRECTORY_NAME,
                                        Trait.URI_WITHOUT_SCHEME,
                                        Trait.OTHER_HOST_AND_URI_WITHOUT_SCHEME,
                                        Trait.URI_WITH_EMPTY_LABEL)
                                .contains(other);
                    case NEGATIVE_SERIAL, URI_WITH_EMPTY_LABEL ->
                        Set.of(Trait.SELF_SIGNED, Trait.TRUSTED_LEAF).contains(other);
                    case HOST_IN_COMMON_NAME -> other == Trait.EXCLUDED_BY_INTERMEDIATE;

                    default -> false;
                };
    }

    private static CertificateCase write(
            Path directory, String name, Hierarchy hierarchy, List<Trait> traits, String tlsVersion)
            throws IOException {
        traits.forEach(trait -> trait.applyTo(hierarchy));
        Hierarchy.Signed signed = hierarchy.sign();
        Path own = Files.createTempDirectory(directory, "case");
        Template leaf = hierarchy.leaf;
        return new CertificateCase(
                "%s %s, %s signed by %s %s, %s, TLS %s"
                        .formatted(
                                name,
                                traits,
                                leaf.keyType,
                                leaf.issuer.keyType,
                                leaf.issuer.keyOwner,
                                hierarchy.chainFile,
                                tlsVersion),
                hierarchy,
                Files.writeString(own.resolve("own.pem"), signed.chain() + leaf.privateKey()),
                Files.writeString(own.resolve("ca.crt"), signed.authorities()),
                tlsVersion);
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return description;
    }
}
