package dev.quoin.etcd.files.wal;

import com.google.protobuf.ByteString;

/**
 * A CRC-32C that can resume from a given value, as the WAL checksum does across records and files. The JDK's
 * implementation always starts at 0, so this one is computed byte by byte.
 */
final class ChainedCrc {
    /** The polynomial, reflected. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int[] TABLE = table();

    private int value;

    private static int[] table() {
        int[] table = new int[256];
        for (int i = 0; i < table.length; i++) {
            int crc = i;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ POLYNOMIAL;
            }
            table[i] = crc;
        }
        return table;
    }

    int value() {
        return value;
    }

    void value(int start) {
        value = start;
    }

    void update(ByteString data) {
        int crc = ~value;
        for (int i = 0; i < data.size(); i++) {
            crc = TABLE[(crc ^ data.byteAt(i)) & 0xFF] ^ crc >>> Byte.SIZE;
        }
        value = ~crc;
    }
}
