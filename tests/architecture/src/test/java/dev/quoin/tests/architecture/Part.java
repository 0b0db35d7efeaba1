package dev.quoin.tests.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Quoin's modules, each with its root package, minimum class count and allowed dependencies.
 *
 * <p>An architecture rule that matches no classes would always pass. To detect that case, each module has a minimum
 * class count just below its actual count. Raise the minimum as code is added. {@code -Dquoin.architecture.counts=true}
 * prints the current counts.
 */
enum Part {
    API("dev.quoin.api", 110),
    PROTOCOL("dev.quoin.protocol", 630),
    ETCD_FILES("dev.quoin.etcd.files", 35, API, PROTOCOL),
    CORE("dev.quoin.core", 450, API, PROTOCOL, ETCD_FILES),
    CONTROL("dev.quoin.control", 90, API, PROTOCOL, CORE),
    BACKUP("dev.quoin.backup", 50, API, PROTOCOL, CORE),
    NODE("dev.quoin.node", 12, API, PROTOCOL, CORE, CONTROL, BACKUP),
    COMPRESS("dev.quoin.compress", 4),
    CONSENSUS_RAFT("dev.quoin.consensus.raft", 180, API, COMPRESS),
    CONSENSUS_SHARED_LOG("dev.quoin.consensus.sharedlog", 60, API),
    LOG_FOLDER("dev.quoin.log.folder", 9, API),
    LOG_POSTGRES("dev.quoin.log.postgres", 15, API),
    LOG_KAFKA("dev.quoin.log.kafka", 12, API),
    ARCHIVE_DIRECTORY("dev.quoin.archive.directory", 3, API),
    ARCHIVE_S3("dev.quoin.archive.s3", 5, API),
    SEAL("dev.quoin.seal", 9, API),
    BACKEND_SUPPORT("dev.quoin.backend.support", 45, API),
    BACKEND_ROCKSDB("dev.quoin.backend.rocksdb", 23, API, BACKEND_SUPPORT),
    BACKEND_LMDB("dev.quoin.backend.lmdb", 26, API, BACKEND_SUPPORT),
    BACKEND_MAPDB("dev.quoin.backend.mapdb", 18, API, BACKEND_SUPPORT),
    NET("dev.quoin.net", 50, API),
    TRANSPORT_GRPC("dev.quoin.transport.grpc", 120, API, COMPRESS, NET),
    TRANSPORT_GRPCJAVA("dev.quoin.transport.grpcjava", 26, API),
    AUTH_TLS("dev.quoin.auth.tls", 32, API),
    TRANSPORT_HTTP("dev.quoin.transport.http", 41, API, NET, PROTOCOL),
    TRANSPORT_V2("dev.quoin.transport.v2", 28, API, PROTOCOL),
    AUTH_OIDC("dev.quoin.auth.oidc", 13, API),
    TRACE_OTEL("dev.quoin.trace.otel", 6, API),
    CONSOLE("dev.quoin.console", 21, API, PROTOCOL),
    TESTKIT("dev.quoin.testkit", 190, API, PROTOCOL),
    CLI("dev.quoin.cli", 30, API),
    CTL("dev.quoin.ctl", 180, API, CLI, PROTOCOL, SEAL),
    TRAINING("dev.quoin.training", 9, CTL, PROTOCOL),
    SERVER("dev.quoin.server", 180, API, CLI, CORE, CONTROL, BACKUP, NODE, ETCD_FILES, BACKEND_SUPPORT, NET, SEAL),
    UTL("dev.quoin.server.utl", 35, API, CLI, CORE, BACKUP, NODE, SEAL, SERVER),
    ASSEMBLE("dev.quoin.server.assemble", 22, API, CLI, NET, SERVER),
    EMBEDDED("dev.quoin.embedded", 27, API, PROTOCOL, SERVER),
    JUNIT("dev.quoin.junit", 12, API, TESTKIT, EMBEDDED);

    /** The modules that ServiceLoader finds. They provide services and export nothing. */
    static final Set<Part> PLUGINS = EnumSet.of(
            CONSENSUS_RAFT,
            CONSENSUS_SHARED_LOG,
            LOG_FOLDER,
            LOG_POSTGRES,
            LOG_KAFKA,
            ARCHIVE_DIRECTORY,
            ARCHIVE_S3,
            BACKEND_ROCKSDB,
            BACKEND_LMDB,
            BACKEND_MAPDB,
            TRANSPORT_GRPC,
            TRANSPORT_GRPCJAVA,
            TRANSPORT_HTTP,
            TRANSPORT_V2,
            AUTH_TLS,
            AUTH_OIDC,
            TRACE_OTEL,
            CONSOLE);

    /**
     * The modules that a simulator runs in virtual time. They get time, threads, randomness and files from their host.
     */
    static final Set<Part> DETERMINISTIC =
            EnumSet.of(CORE, CONTROL, BACKUP, NODE, CONSENSUS_RAFT, CONSENSUS_SHARED_LOG);

    /** The root package. */
    final String root;

    final int minimumClasses;

    @SuppressWarnings("ImmutableEnumChecker") // never modified or exposed
    private final Part[] known;

    Part(String root, int minimumClasses, Part... known) {
        this.root = root;
        this.minimumClasses = minimumClasses;
        this.known = known;
    }

    static Optional<Part> of(JavaClass type) {
        return Arrays.stream(values())
                .filter(part -> part.owns(type.getPackageName()))
                .findFirst();
    }

    static Optional<Part> ofModule(String moduleName) {
        return Arrays.stream(values())
                .filter(part -> part.module().equals(moduleName))
                .findFirst();
    }

    /**
     * Returns the Java module name. The server's module name differs from its package name. That module name has been
     * released, so it cannot be changed.
     */
    String module() {
        return this == SERVER ? "dev.quoin.distribution" : root;
    }

    /** Returns true if the package belongs to this module. If two root packages contain it, the longer one counts. */
    boolean owns(String packageName) {
        return contains(packageName)
                && Arrays.stream(values())
                        .noneMatch(other -> other.root.length() > root.length() && other.contains(packageName));
    }

    private boolean contains(String packageName) {
        return packageName.equals(root) || packageName.startsWith(root + ".");
    }

    boolean mayDependOn(Part other) {
        return other == this || Arrays.asList(known).contains(other);
    }

    /** Returns the root package and its subpackages, in ArchUnit's notation. */
    String packages() {
        return root + "..";
    }
}
