package dev.quoin.server.plugin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An operator's copy of a bundled plugin, which upgrades do not update. Released plugins name classes in
 * {@code dev.quoin.api.internal} that are now published, so this module replaces those names while classes are loaded.
 */
final class RelinkedModule extends ModuleReference {
    private static final String INTERNAL = "dev/quoin/api/internal/";
    private static final Pattern MOVED = Pattern.compile(INTERNAL
            + "(AssemblyBudget|ByteOrderMark|Descriptors|HeapAccounts|HeapSize|HostName|InProcessCall|OverloadLog"
            + "|PemBlock|ReconnectPauses|ResourceQueue|ResponseMemory|SpaceReserve)");

    private final ModuleReference original;

    private RelinkedModule(ModuleReference original) {
        super(original.descriptor(), original.location().orElse(null));
        this.original = original;
    }

    /** Wraps a module of Quoin, and returns any other module unchanged. */
    static ModuleReference of(ModuleReference module) {
        return module.descriptor().name().startsWith("dev.quoin.") ? new RelinkedModule(module) : module;
    }

    @Override
    public ModuleReader open() throws IOException {
        ModuleReader reader = original.open();
        return new ModuleReader() {
            @Override
            public Optional<URI> find(String name) throws IOException {
                return reader.find(name);
            }

            @Override
            public Optional<InputStream> open(String name) throws IOException {
                Optional<InputStream> found = reader.open(name);
                if (found.isEmpty() || !name.endsWith(".class")) {
                    return found;
                }
                try (InputStream in = found.get()) {
                    return Optional.of(new ByteArrayInputStream(relink(in.readAllBytes())));
                }
            }

            @Override
            public Stream<String> list() throws IOException {
                return reader.list();
            }

            @Override
            public void close() throws IOException {
                reader.close();
            }
        };
    }

    /** Rewrites the strings of the constant pool (JVMS 4.4). The rest of a class file refers to them only by index. */
    private static byte[] relink(byte[] file) throws IOException {
        if (!new String(file, ISO_8859_1).contains(INTERNAL)) {
            return file;
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(file));
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(result);
        out.writeLong(in.readLong());
        int count = in.readUnsignedShort();
        out.writeShort(count);
        for (int index = 1; index < count; index++) {
            int tag = in.readUnsignedByte();
            out.write(tag);
            switch (tag) {
                case PoolEntry.TAG_UTF8 ->
                    out.writeUTF(MOVED.matcher(in.readUTF())
                            .replaceAll("dev/quoin/api/support/$1")
                            .replace(INTERNAL + "CostlyBatchEnd", "dev/quoin/api/host/CostlyBatchEnd"));
                case PoolEntry.TAG_LONG, PoolEntry.TAG_DOUBLE -> {
                    out.writeLong(in.readLong());
                    index++;
                }
                case PoolEntry.TAG_CLASS, PoolEntry.TAG_STRING, PoolEntry.TAG_METHOD_TYPE ->
                    out.write(in.readNBytes(2));
                case PoolEntry.TAG_METHOD_HANDLE -> out.write(in.readNBytes(3));
                default -> out.writeInt(in.readInt());
            }
        }
        in.transferTo(out);
        return result.toByteArray();
    }
}
