package dev.quoin.net.tls;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.util.internal.PlatformDependent;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads BoringSSL, and makes it accept every key type that Go accepts. If either step fails, all connections use Java's
 * TLS, and that is logged once.
 *
 * <p>BoringSSL can verify Ed25519 and P-521 signatures, but does not offer them by default. A handshake with such a key
 * then fails in ways that look like a health check or a broken link, so a member cannot react to it. Netty has no
 * binding for the function that changes the offer, and its library does not export it. This class therefore takes the
 * function's address from the library's symbol table.
 */
final class NativeTls {
    static final String SET_ALGORITHMS = "SSL_CTX_set_verify_algorithm_prefs";

    /** An exported function, whose address in memory reveals where the library is loaded. */
    static final String ANCHOR = "JNI_OnLoad_netty_tcnative";

    /** BoringSSL's default signature schemes, and the two that it omits (RFC 8446, section 4.2.3). */
    private static final short[] ALGORITHMS = {
        0x0403, // ecdsa_secp256r1_sha256
        0x0804, // rsa_pss_rsae_sha256
        0x0401, // rsa_pkcs1_sha256
        0x0503, // ecdsa_secp384r1_sha384
        0x0805, // rsa_pss_rsae_sha384
        0x0501, // rsa_pkcs1_sha384
        0x0603, // ecdsa_secp521r1_sha512, not a default
        0x0806, // rsa_pss_rsae_sha512
        0x0601, // rsa_pkcs1_sha512
        0x0807, // ed25519, not a default
        0x0201, // rsa_pkcs1_sha1
    };

    private static final Logger LOG = LoggerFactory.getLogger(NativeTls.class);
    private static final @Nullable MethodHandle SETTER = load();

    private NativeTls() {}

    static boolean isAvailable() {
        return SETTER != null;
    }

    /** Lets the remote ends of a new context use all key types. Call this only if {@link #isAvailable}. */
    static void acceptAllKeyTypes(ReferenceCountedOpenSslContext context) throws SSLException {
        int result;
        try (Arena arena = Arena.ofConfined()) {
            long list = arena.allocateFrom(JAVA_SHORT, ALGORITHMS).address();
            result = (int) Objects.requireNonNull(SETTER).invokeExact(pointer(context), list, (long) ALGORITHMS.length);
        } catch (Throwable e) {
            throw new SSLException("cannot call " + SET_ALGORITHMS, e);
        } finally {
            Reference.reachabilityFence(context);
        }
        if (result != 1) {
            throw new SSLException("BoringSSL refuses the list of signature algorithms");
        }
    }

    /** Returns the address of the {@code SSL_CTX}. Netty's own pointer is that of a structure that wraps it. */
    @SuppressWarnings("deprecation") // Netty has no other access to it.
    private static long pointer(ReferenceCountedOpenSslContext context) {
        return context.sslCtxPointer();
    }

    private static @Nullable MethodHandle load() {
        Throwable cause = OpenSsl.unavailabilityCause();
        if (cause == null) {
            try {
                return link(new ElfSymbols(library(PlatformDependent.normalizedArch())));
            } catch (IOException | RuntimeException e) {
                cause = e;
            }
        }
        LOG.info(
                "falling back to Java's TLS, which uses more CPU; BoringSSL is unavailable: {}",
                String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
        return null;
    }

    /** Reads the library from where Netty loads it: the library path, or else a jar. */
    static ByteBuffer library(String architecture) throws IOException {
        String name = "libnetty_tcnative_linux_" + architecture + ".so";
        for (String directory : System.getProperty("java.library.path", "").split(File.pathSeparator, -1)) {
            Path file = Path.of(directory, name);
            if (Files.isRegularFile(file)) {
                try (FileChannel channel = FileChannel.open(file)) {
                    return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
                }
            }
        }
        try (InputStream in = OpenSsl.class.getClassLoader().getResourceAsStream("META-INF/native/" + name)) {
            if (in == null) {
                throw new IOException("cannot find " + name);
            }
            return ByteBuffer.wrap(in.readAllBytes());
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle link(ElfSymbols symbols) throws IOException {
        ElfSymbols.Symbol anchor = function(symbols, ANCHOR);
        long base = SymbolLookup.loaderLookup().findOrThrow(ANCHOR).address() - anchor.address();
        // The anchor is checked first, because the other address may be unmapped if the file is another build.
        requireLoaded(base, anchor);
        MemorySegment setter = requireLoaded(base, function(symbols, SET_ALGORITHMS));
        return Linker.nativeLinker()
                .downcallHandle(setter, FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));
    }

    private static ElfSymbols.Symbol function(ElfSymbols symbols, String name) throws IOException {
        return symbols.function(name).orElseThrow(() -> new IOException("its symbol table lacks " + name));
    }

    /** Returns a function's memory, after checking that it holds the same machine code as the file. */
    @SuppressWarnings("restricted")
    private static MemorySegment requireLoaded(long base, ElfSymbols.Symbol function) throws IOException {
        MemorySegment loaded = MemorySegment.ofAddress(base + function.address())
                .reinterpret(function.code().remaining());
        if (!loaded.asByteBuffer().equals(function.code())) {
            throw new IOException("the loaded library differs from its file");
        }
        return loaded;
    }
}
