package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.peer.PeerTransportProvider;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.trace.TracingProvider;
import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.api.transport.PagesProvider;
import java.util.List;

/** The extension points, in the order in which they are listed. */
public enum Kind {
    /** Storage backends. */
    BACKEND("backend", StorageBackendProvider.class),
    /** Consensus engines, which provide the replicated log. */
    CONSENSUS("consensus", ConsensusProvider.class),
    /** A log that is kept outside the cluster. */
    LOG("log", SharedLogProvider.class),
    /** Client transports, and pages served on other transports' ports. */
    TRANSPORT("transport", ClientTransportProvider.class, PagesProvider.class),
    /** Transports between members. */
    PEER_TRANSPORT("peer-transport", PeerTransportProvider.class),
    /** Authentication providers. */
    AUTH("auth", AuthProvider.class),
    /** Trace exporters. */
    TRACING("tracing", TracingProvider.class),
    /** Backup archives, which the scheme of the backup URL selects. */
    ARCHIVE("archive", ArchiveProvider.class);

    private final String flag;
    private final Class<? extends Provider> service;
    private final Class<? extends Provider> narrower;

    Kind(String flag, Class<? extends Provider> service) {
        this(flag, service, service);
    }

    Kind(String flag, Class<? extends Provider> service, Class<? extends Provider> narrower) {
        this.flag = flag;
        this.service = service;
        this.narrower = narrower;
    }

    /** Returns the name of the flag that selects a provider of this kind, without the leading dashes. */
    public String flag() {
        return flag;
    }

    /** Returns the service interfaces of this kind. A plugin may declare any of them. */
    public List<Class<? extends Provider>> services() {
        return service == narrower ? List.of(service) : List.of(service, narrower);
    }
}
