package dev.quoin.backend.support.sealed;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageException;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The data encryption keys of a store. Normally there is one key. During re-encryption there are several, and each key
 * encrypts a range of page numbers.
 *
 * @param eras the keys, in the order of their page ranges. The newest key is last.
 */
record StoreKeys(List<Era> eras) {
    private static final int FORMAT = 1;

    /** A key and the number of the first page that it encrypts. */
    record Era(long firstPage, Seal seal) {}

    static StoreKeys of(Seal seal) {
        return new StoreKeys(List.of(new Era(0, seal)));
    }

    Era newest() {
        return eras.getLast();
    }

    Seal of(long page) {
        int at = eras.size() - 1;
        while (at > 0 && eras.get(at).firstPage > page) {
            at--;
        }
        return eras.get(at).seal;
    }

    /** Returns a copy with an additional key for all pages from {@code firstPage} on. */
    StoreKeys with(long firstPage, Seal seal) {
        List<Era> more = new ArrayList<>(eras);
        more.add(new Era(firstPage, seal));
        return new StoreKeys(List.copyOf(more));
    }

    byte[] encode() {
        int bytes = 2 * Integer.BYTES;
        for (Era era : eras) {
            bytes += Long.BYTES + Integer.BYTES + era.seal.header().length;
        }
        ByteBuffer encoded = ByteBuffer.allocate(bytes).putInt(FORMAT).putInt(eras.size());
        for (Era era : eras) {
            byte[] header = era.seal.header();
            encoded.putLong(era.firstPage).putInt(header.length).put(header);
        }
        return encoded.array();
    }

    /**
     * Decodes and decrypts the stored keys.
     *
     * @throws StorageException if they are damaged or the master keys cannot decrypt them; the message names the store
     */
    static StoreKeys decode(Path directory, byte[] encoded, Sealing sealing, String owner) {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        try {
            int format = bytes.getInt();
            if (format != FORMAT) {
                throw StorageErrors.incompatible(
                        directory + ": encrypted in format " + format + ", but this version supports format " + FORMAT);
            }
            List<Era> eras = new ArrayList<>();
            for (int left = bytes.getInt(); left > 0; left--) {
                long first = bytes.getLong();
                byte[] header = new byte[Math.min(bytes.getInt(), bytes.remaining())];
                bytes.get(header);
                eras.add(new Era(first, sealing.open(directory, header, owner)));
            }
            return new StoreKeys(List.copyOf(eras));
        } catch (IOException e) {
            throw StorageErrors.incompatible(String.valueOf(e.getMessage()));
        } catch (BufferUnderflowException | NegativeArraySizeException e) {
            throw StorageErrors.corrupt(directory, "the list of its encryption keys is damaged");
        }
    }
}
