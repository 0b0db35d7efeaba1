package dev.quoin.core.auth.password;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import org.junit.jupiter.api.Test;

/** Tests that password hashes are compatible with etcd's in both directions. */
class BcryptTest {
    /** Made by etcd 3.5.30 with --bcrypt-cost=4. */
    private static final String OF_ETCD = "$2a$04$F5Gdk9Rmx2VAHUAE9zPuk.CtFVKKJ642f.CU1z6WNZ5NiXEq81Ls2";

    private static final String OF_ETCD_72 = "$2a$04$kVea3WM6ZWFwVWMln8eV7OJ1qzCNp7qjRmUNEuImcLTFKqQDMf0uC";

    private final Bcrypt bcrypt = new Bcrypt(SimHost.alone(1).random("salt"), 4);

    @Test
    void verifiesHashCreatedByEtcd() {
        assertThat(matches(OF_ETCD, "päss word")).isTrue();
        assertThat(matches(OF_ETCD, "päss wore")).isFalse();
        assertThat(matches(OF_ETCD, "")).isFalse();
    }

    @Test
    void verifiesHashesOfOtherGenerators() {
        for (String revision : new String[] {"$2b", "$2x", "$2y"}) {
            assertThat(matches(OF_ETCD.replace("$2a", revision), "päss word")).isTrue();
        }
        assertThat(matches(OF_ETCD.replace("Puk.", "Puk/"), "päss word"))
                .as("with unused bits set in the salt")
                .isTrue();
    }

    @Test
    void comparesAll72BytesOfLongestPassword() {
        assertThat(matches(OF_ETCD_72, "x".repeat(72))).isTrue();
        assertThat(matches(OF_ETCD_72, "x".repeat(71))).isFalse();
        assertThat(matches(OF_ETCD_72, "x".repeat(71) + "y")).isFalse();
    }

    @Test
    void hashesInEtcdFormat() {
        for (String password : new String[] {"secret", "", "x".repeat(71), "x".repeat(72)}) {
            String hash = new String(bcrypt.hash(password), US_ASCII);
            assertThat(hash).startsWith("$2a$04$").hasSize(60);
            assertThat(matches(hash, password)).isTrue();
            assertThat(matches(hash, password + "!")).isEqualTo(password.length() == 72);
        }
        assertThat(bcrypt.hash("same")).isNotEqualTo(bcrypt.hash("same"));
    }

    @Test
    void malformedHashMatchesNoPassword() {
        assertThat(matches("", "")).isFalse();
        assertThat(matches("not a hash", "not a hash")).isFalse();
        assertThat(matches("$2a$04$short", "x")).isFalse();
        assertThat(matches("$2a$99$" + "x".repeat(53), "x")).isFalse();
        assertThat(matches("$2a$00$" + "x".repeat(53), "x")).isFalse();
        assertThat(matches("$2a$04$" + "\0".repeat(53), "x")).isFalse();
        assertThat(matches("$2a$xx$" + "x".repeat(53), "x")).isFalse();
        bcrypt.dummyCheck("x");
    }

    private boolean matches(String hash, String password) {
        return bcrypt.matches(hash.getBytes(US_ASCII), password);
    }
}
