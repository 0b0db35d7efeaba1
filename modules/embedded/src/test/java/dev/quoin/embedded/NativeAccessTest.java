package dev.quoin.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.StorageException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NativeAccessTest {
    /** The JDK's modules have native access only if they need it: java.base has it, and java.xml does not. */
    @Test
    void listsModulesWithoutNativeAccess() {
        List<String> users = List.of("java.xml", "java.base", "not.there");
        assertThat(NativeAccess.missing(ModuleLayer.boot(), users)).isEqualTo("java.xml");
    }

    /**
     * If native access is denied, a backend reports only that it failed to load its library. The error must then
     * suggest the JVM option instead of suggesting a different backend.
     */
    @Test
    void suggestsJvmOptionIfNativeAccessIsDenied() {
        QuoinServer.Builder refused =
                QuoinServer.builder().plugin(new Refused()).backend("refused");
        assertThatThrownBy(refused::start)
                .isInstanceOf(QuoinException.class)
                .hasMessageContaining("the JVM denied native access (Illegal native access)")
                .hasMessageContaining("start it with --enable-native-access=ALL-UNNAMED");
    }

    private static final class Refused implements StorageBackendProvider {
        @Override
        public String name() {
            return "refused";
        }

        @Override
        public String description() {
            return "Needs a native library that java does not load";
        }

        @Override
        public ConfigSpec configSpec() {
            return ConfigSpec.none();
        }

        @Override
        public Set<StorageCapability> capabilities() {
            return Set.of();
        }

        @Override
        public StorageBackend open(ConfigValues config, StorageBackendContext context) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "the native library cannot be loaded",
                    new IllegalCallerException("Illegal native access"));
        }
    }
}
