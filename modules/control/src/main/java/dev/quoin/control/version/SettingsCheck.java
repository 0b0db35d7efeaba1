package dev.quoin.control.version;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.PeerPoller;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of settings that work today, but cause an outage or a loss after the next failure or election. It only warns,
 * because settings differ during every rolling change. Confined to the member's shared agent.
 */
public final class SettingsCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsCheck.class);
    private static final String METHOD = "settings";
    private static final long INTERVAL_NANOS = 60_000_000_000L;

    private final MemberContext context;
    private final PeerPoller<String> poller;
    private final Set<String> repairUrls;

    /** A hash of each value by flag name. The values are not sent, because the peer port may have no authentication. */
    private final Map<String, String> own = new TreeMap<>();

    private final Map<Long, Set<String>> reported = new HashMap<>();
    private final Set<Long> unlisted = new HashSet<>();

    /**
     * Registers the RPC handler.
     *
     * @param values the values that all members should share, by flag name
     * @param repairUrls the peer URLs at which this member would look for its cluster without data; empty if it would
     *     not
     */
    public SettingsCheck(MemberContext context, PeerHub peers, Map<String, String> values, Set<String> repairUrls) {
        this.context = context;
        this.poller = new PeerPoller<>(
                peers, METHOD, response -> Optional.of(new String(response, UTF_8)), _ -> Optional.empty());
        this.repairUrls = repairUrls;
        values.forEach((flag, value) -> own.put(flag, Integer.toHexString(value.hashCode())));
        peers.respond(
                METHOD,
                (request, respond) -> respond.done(own.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining("\n"))
                        .getBytes(UTF_8)));
    }

    /** Starts the periodic check. */
    public void start() {
        context.agent().schedule(INTERVAL_NANOS, this::check);
    }

    private void check() {
        start();
        Map<Long, List<URI>> others = new TreeMap<>(PeerDirectory.others(context.store(), context.id()));
        reported.keySet().retainAll(others.keySet());
        unlisted.retainAll(others.keySet());
        others.forEach((id, urls) -> {
            if (!urls.isEmpty()) {
                checkListed(id, urls);
                poller.ask(
                        urls,
                        response -> response.ifPresent(text -> context.agent().offer(() -> compare(id, text))));
            }
        });
    }

    private void checkListed(long member, List<URI> urls) {
        if (!repairUrls.isEmpty()
                && context.consensus().status().membership().voters().contains(member)
                && urls.stream().map(URI::toString).noneMatch(repairUrls::contains)
                && unlisted.add(member)) {
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(member))
                    .addKeyValue("urls", urls)
                    .log(
                            "add this voter to --initial-cluster: with --auto-repair, the listed members found an empty cluster"
                                    + " if they all lose their data");
        }
    }

    private void compare(long member, String response) {
        Set<String> flags = response.lines()
                .map(line -> line.split("=", 2))
                .filter(pair ->
                        pair.length == 2 && !own.getOrDefault(pair[0], pair[1]).equals(pair[1]))
                .map(pair -> "--" + pair[0])
                .collect(Collectors.toCollection(TreeSet::new));
        if (!flags.equals(reported.put(member, flags)) && !flags.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(member))
                    .log(
                            "another member has different settings: give all members the same {}",
                            String.join(", ", flags));
        }
    }
}
