package dev.quoin.tools.kit;

import dev.quoin.api.Provider;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.api.transport.PagesProvider;
import dev.quoin.testkit.archive.ArchiveConformance;
import dev.quoin.testkit.log.SharedLogConformance;
import dev.quoin.testkit.storage.FullVolumeTests;
import dev.quoin.testkit.storage.HeapTests;
import dev.quoin.testkit.storage.StorageBackendConformance;
import dev.quoin.testkit.storage.StorageFixture;
import dev.quoin.testkit.transport.ListenerConformance;
import dev.quoin.testkit.transport.PagesConformance;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The kits that need only a provider and its settings, bound to the {@link Subject}. */
public final class Kits {
    private Kits() {}

    /** The storage kit. */
    public static final class Storage extends StorageBackendConformance {
        private final Map<String, String> config = Subject.config(provider());

        @Override
        public StorageBackendProvider provider() {
            return Subject.provider(StorageBackendProvider.class);
        }

        @Override
        public Map<String, String> config() {
            return config;
        }
    }

    /** The fixture of the storage tests that not every backend must pass. */
    public abstract static class OptionalStorage implements StorageFixture {
        private final Storage storage = new Storage();

        @TempDir
        @Nullable
        Path folder;

        @Override
        public StorageBackendProvider provider() {
            return storage.provider();
        }

        @Override
        public Map<String, String> config() {
            return storage.config();
        }

        @Override
        public Path folder() {
            return Objects.requireNonNull(folder);
        }
    }

    /** The tests for a backend that does not keep its data on the heap. */
    public static final class SmallHeap extends OptionalStorage implements HeapTests {}

    /** The tests for a backend that keeps running on a full volume. */
    public static final class FullVolume extends OptionalStorage implements FullVolumeTests {}

    /** The archive kit. */
    public static final class Archive extends ArchiveConformance {
        private final Map<String, String> config = Subject.config(provider());

        @Override
        protected ArchiveProvider provider() {
            return Subject.provider(ArchiveProvider.class);
        }

        @Override
        protected URI newArchive() {
            return URI.create(Subject.location());
        }

        @Override
        protected Map<String, String> config() {
            return config;
        }
    }

    /** The shared log kit. */
    public static final class Log extends SharedLogConformance {
        @Override
        protected SharedLogProvider provider() {
            return Subject.provider(SharedLogProvider.class);
        }

        @Override
        protected Map<String, String> newLog() {
            return Subject.config(provider());
        }
    }

    /** The part of the transport kits that needs no client of the protocol. */
    public static final class Listening extends ListenerConformance {
        private final Map<String, String> config = Subject.config(provider());

        @BeforeAll
        static void requireOwnPorts() {
            Assumptions.assumeFalse(
                    Subject.provider(Provider.class) instanceof PagesProvider, "for an HTTP endpoint, add --page");
        }

        @Override
        protected ClientTransportProvider provider() {
            return Subject.provider(ClientTransportProvider.class);
        }

        @Override
        protected Map<String, String> settings() {
            return config;
        }
    }

    /** The kit for HTTP endpoints. */
    public static final class Pages extends PagesConformance {
        @Override
        protected PagesProvider provider() {
            return Subject.provider(PagesProvider.class);
        }

        @Override
        protected String path() {
            return Subject.location();
        }
    }
}
