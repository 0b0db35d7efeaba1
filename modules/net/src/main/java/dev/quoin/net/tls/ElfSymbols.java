package dev.quoin.net.tls;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Looks up functions in the symbol table of a 64-bit little-endian ELF library. Unlike the dynamic linker, it also
 * finds functions that the library does not export. A malformed file causes an {@link IndexOutOfBoundsException}.
 */
final class ElfSymbols {
    /** The magic number, the class {@code ELFCLASS64} and the encoding {@code ELFDATA2LSB}. */
    private static final ByteBuffer IDENTIFICATION = ByteBuffer.wrap(new byte[] {0x7f, 'E', 'L', 'F', 2, 1});

    // The offsets of fields in Elf64_Ehdr, Elf64_Shdr and Elf64_Sym, with their names in elf(5).
    private static final int E_SHOFF = 40;
    private static final int E_SHNUM = 60;
    private static final int SH_TYPE = 4;
    private static final int SH_ADDR = 16;
    private static final int SH_OFFSET = 24;
    private static final int SH_SIZE = 32;
    private static final int SH_LINK = 40;
    private static final int ST_INFO = 4;
    private static final int ST_SHNDX = 6;
    private static final int ST_VALUE = 8;
    private static final int ST_SIZE = 16;

    private static final int SECTION_BYTES = 64;
    private static final int SYMBOL_BYTES = 24;
    private static final int SHT_SYMTAB = 2;
    private static final int STT_FUNC = 2;

    private final ByteBuffer file;

    /** A function's address relative to the library's base, and its machine code. */
    record Symbol(long address, ByteBuffer code) {}

    ElfSymbols(ByteBuffer file) {
        this.file = file.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the function, or empty if the file has another format, is stripped, or lacks the function. */
    Optional<Symbol> function(String name) {
        if (!matches(0, IDENTIFICATION)) {
            return Optional.empty();
        }
        for (int i = 0; i < Short.toUnsignedInt(file.getShort(E_SHNUM)); i++) {
            if (file.getInt(section(i) + SH_TYPE) == SHT_SYMTAB) {
                return search(section(i), ByteBuffer.wrap((name + '\0').getBytes(StandardCharsets.US_ASCII)));
            }
        }
        return Optional.empty();
    }

    private Optional<Symbol> search(int table, ByteBuffer name) {
        int names = number(section(file.getInt(table + SH_LINK)) + SH_OFFSET);
        int first = number(table + SH_OFFSET);
        int end = first + number(table + SH_SIZE);
        for (int symbol = first; symbol < end; symbol += SYMBOL_BYTES) {
            if ((file.get(symbol + ST_INFO) & 0xf) == STT_FUNC && matches(names + file.getInt(symbol), name)) {
                int section = section(file.getShort(symbol + ST_SHNDX));
                int address = number(symbol + ST_VALUE);
                int offset = address - number(section + SH_ADDR) + number(section + SH_OFFSET);
                return Optional.of(new Symbol(address, file.slice(offset, number(symbol + ST_SIZE))));
            }
        }
        return Optional.empty();
    }

    private boolean matches(int offset, ByteBuffer expected) {
        for (int i = 0; i < expected.limit(); i++) {
            if (file.get(offset + i) != expected.get(i)) {
                return false;
            }
        }
        return true;
    }

    private int section(int index) {
        return number(E_SHOFF) + index * SECTION_BYTES;
    }

    private int number(int offset) {
        return (int) file.getLong(offset);
    }
}
