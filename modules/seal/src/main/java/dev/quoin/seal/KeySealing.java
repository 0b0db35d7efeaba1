package dev.quoin.seal;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import dev.quoin.seal.MasterKeys.MasterKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Creates data keys, and wraps and unwraps them with the master keys. */
public final class KeySealing implements Sealing {
    private static final int KEY_BYTES = 32;

    private final MasterKeys keys;
    private final boolean on;

    private KeySealing(MasterKeys keys, boolean on) {
        this.keys = keys;
        this.on = on;
    }

    /** Returns an instance that encrypts new data. */
    public static KeySealing on(MasterKeys keys) {
        return new KeySealing(keys, true);
    }

    /**
     * Returns an instance that decrypts existing data but leaves new data in plaintext. It is used to turn encryption
     * off.
     */
    public static KeySealing off(MasterKeys keys) {
        return new KeySealing(keys, false);
    }

    @Override
    public boolean isOn() {
        return on;
    }

    @Override
    public Seal create(String owner) {
        if (!on) {
            throw new IllegalStateException("encryption is disabled");
        }
        byte[] key = AesGcm.random(KEY_BYTES);
        return new KeySeal(wrap(owner, key), true, key);
    }

    @Override
    public Seal open(Path file, byte[] header, String owner) throws IOException {
        Header read = Header.decode(file, header);
        if (!read.owner().equals(owner)) {
            throw new IOException(file + " belongs to " + read.owner() + ", but this is " + owner);
        }
        MasterKey master = keys.find(read.keyId());
        if (master == null) {
            throw new IOException(file + " is encrypted by the key " + read.keyId() + ", and only " + keys.ids()
                    + " was given: add a line with that key to the encryption keys");
        }
        byte[] key = new AesGcm(master.key()).open(owner.getBytes(StandardCharsets.UTF_8), read.wrapped());
        if (key == null) {
            throw new IOException(file + " is encrypted with a different key than the " + read.keyId()
                    + " that was given: provide the key that it was written with");
        }
        boolean current = master == keys.current();
        return new KeySeal(current ? header : wrap(owner, key), current, key);
    }

    private byte[] wrap(String owner, byte[] key) {
        MasterKey master = keys.current();
        byte[] wrapped = new AesGcm(master.key()).seal(owner.getBytes(StandardCharsets.UTF_8), key);
        return new Header(master.id(), owner, wrapped).encode();
    }

    /** The data key of one file. */
    private record KeySeal(byte[] header, boolean isCurrent, AesGcm cipher) implements Seal {
        KeySeal(byte[] header, boolean isCurrent, byte[] key) {
            this(header, isCurrent, new AesGcm(new SecretKeySpec(key, "AES")));
        }

        @Override
        public byte[] seal(long position, byte[] plain) {
            return cipher.seal(context(position), plain);
        }

        @Override
        public byte @Nullable [] open(long position, byte[] sealed) {
            return cipher.open(context(position), sealed);
        }

        private static byte[] context(long position) {
            byte[] context = new byte[Long.BYTES];
            for (int i = 0; i < context.length; i++) {
                context[i] = (byte) (position >>> (8 * i));
            }
            return context;
        }
    }
}
