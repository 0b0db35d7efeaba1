package dev.quoin.core.quota;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.caller.Hosts;
import dev.quoin.core.store.Event;
import dev.quoin.core.store.RevisionEvents;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitUsage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The limits of users and addresses that are in force on this member.
 *
 * <p>The apply thread reloads the rules when their keys change, before it responds to the change. A timer drops a rule
 * when it expires, so that calls need not read the wall clock. Any thread may read.
 */
public final class ClientLimits implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientLimits.class);
    /** Every task checks all streams, so a task that does not fit is redundant. */
    private static final int INBOX = 4;
    /** Bounds the effect of a step of the wall clock on an expiry. */
    private static final long EXPIRY_CHECK_MILLIS = 10_000;

    private final Store store;
    private final Clock clock;
    private final Agent agent;
    private final RecentRuleKeys recentKeys;
    private final Meters.Counter delayed;
    private final Meters.Counter rejected;

    private volatile StoredLimits stored = new StoredLimits(List.of(), 0);
    private volatile Active active = new Active(List.of(), Map.of(), Map.of());
    private volatile Runnable listener = () -> {};

    @GuardedBy("this")
    private Agent.@Nullable Timer expiry;

    /** True if the stored rules may differ from {@link #stored}. Used by the apply thread. */
    private boolean isStale = true;

    private record Active(List<ClientLimit> all, Map<String, ClientLimit> users, Map<String, ClientLimit> hosts) {}

    /** Creates the limits. No rule is in force until {@link #load} is called. */
    public ClientLimits(Host host, Store store) {
        this.store = store;
        this.clock = host.clock();
        this.recentKeys = new RecentRuleKeys(clock);
        this.agent = host.startAgent("client-limits", INBOX, () -> {});
        this.delayed = host.meters()
                .counter("quoin_client_limit_delayed_total", "Requests that waited because of a client limit.");
        this.rejected = host.meters()
                .counter("quoin_client_limit_rejected_total", "Requests rejected because of a client limit or block.");
    }

    /** Returns the agent for the timers of waiting calls. */
    public Agent agent() {
        return agent;
    }

    public Clock clock() {
        return clock;
    }

    /** Sets the task that runs on {@link #agent} after the rules in force have changed. */
    public void onChange(Runnable task) {
        listener = task;
    }

    /** Called by the apply thread after each commit. */
    public void committed(List<RevisionEvents> revisions) {
        for (RevisionEvents revision : revisions) {
            isStale |= revision.isLarge();
            for (Event event : revision.events()) {
                if (StoredLimits.isRuleKey(event.key())) {
                    isStale = true;
                    if (!event.deletion()) {
                        recentKeys.add(ByteString.copyFrom(event.key()));
                    }
                }
            }
        }
        if (isStale) {
            load();
        }
    }

    /** Loads the rules. Called at startup, and by the apply thread. */
    public void load() {
        StoredLimits found;
        try (StoreView view = store.openView()) {
            found = StoredLimits.read(view);
        } catch (StorageException e) {
            // Clients can use up the backend's views, which must not stop the member. The next commit tries again.
            if (e.kind() == StorageException.Kind.BUSY) {
                isStale = true;
                return;
            }
            throw e;
        }
        isStale = false;
        if (found.ignored() > 0 && stored.ignored() == 0) {
            LOG.atWarn()
                    .addKeyValue("key-prefix", StoredLimits.KEY_PREFIX)
                    .addKeyValue("count", found.ignored())
                    .log("ignoring keys that are not valid client limits, or that exceed the number of limits");
        }
        if (!found.equals(stored)) {
            stored = found;
            activate();
        }
    }

    /** Publishes the rules that have not expired. A user or address that already has a rule keeps its counts. */
    private synchronized void activate() {
        long wall = clock.wallMillis();
        Map<ByteString, ClientLimit> previous = new LinkedHashMap<>();
        active.all.forEach(limit -> previous.put(StoredLimits.key(limit.rule()), limit));
        Active next = new Active(new ArrayList<>(), new HashMap<>(), new HashMap<>());
        boolean hasChanged = false;
        long firstEnd = Long.MAX_VALUE;
        for (LimitRule rule : stored.rules()) {
            if (StoredLimits.isExpired(rule, wall)) {
                continue;
            }
            ClientLimit known = previous.remove(StoredLimits.key(rule));
            ClientLimit limit = known == null ? new ClientLimit() : known;
            if (!limit.rule().equals(rule)) {
                hasChanged = true;
                limit.rule(rule, clock.nanoTime());
                log("enforcing a client limit", rule);
            }
            next.all.add(limit);
            if (rule.getUser().isEmpty()) {
                next.hosts.put(rule.getClient(), limit);
            } else {
                next.users.put(rule.getUser(), limit);
            }
            firstEnd = rule.getExpiresMillis() == 0 ? firstEnd : Math.min(firstEnd, rule.getExpiresMillis());
        }
        active = next;
        for (ClientLimit ended : previous.values()) {
            log("a client limit has ended", ended.rule());
            // The requests that still wait for this rule's rates proceed at once.
            ended.rule(LimitRule.getDefaultInstance(), clock.nanoTime());
        }
        if (expiry != null) {
            expiry.cancel();
        }
        if (firstEnd != Long.MAX_VALUE) {
            long millis = Math.min(firstEnd - wall, EXPIRY_CHECK_MILLIS);
            expiry = agent.schedule(TimeUnit.MILLISECONDS.toNanos(millis), this::activate);
        }
        if (hasChanged || !previous.isEmpty()) {
            agent.offer(() -> listener.run());
        }
    }

    private static void log(String message, LimitRule rule) {
        boolean isUser = !rule.getUser().isEmpty();
        LOG.atInfo()
                .addKeyValue(isUser ? "user" : "client", isUser ? rule.getUser() : rule.getClient())
                .addKeyValue("rule", StoredLimits.value(rule).toStringUtf8())
                .log(message);
    }

    /** Returns true if no rule is in force. */
    public boolean isEmpty() {
        return active.all.isEmpty();
    }

    /** Returns true if a rule in force names a user. */
    public boolean hasUserRules() {
        return !active.users.isEmpty();
    }

    /** Returns the rules for a call's user, which is empty if unknown, and for its remote address. */
    public List<ClientLimit> find(String user, String remoteAddress) {
        Active now = active;
        ClientLimit ofUser = now.users.get(user);
        ClientLimit ofHost = now.hosts.isEmpty() ? null : now.hosts.get(Hosts.of(remoteAddress));
        if (ofUser == null) {
            return ofHost == null ? List.of() : List.of(ofHost);
        }
        return ofHost == null ? List.of(ofUser) : List.of(ofUser, ofHost);
    }

    public void countDelayed(List<ClientLimit> limits) {
        delayed.increment();
        limits.forEach(limit -> limit.delayed.increment());
    }

    public void countRejected(List<ClientLimit> limits) {
        rejected.increment();
        limits.forEach(limit -> limit.rejected.increment());
    }

    public RecentRuleKeys recentKeys() {
        return recentKeys;
    }

    /** Returns the stored rules, including those that have expired. */
    public StoredLimits stored() {
        return stored;
    }

    /** Returns the rules in force, and their counts. */
    public List<LimitUsage> report() {
        return active.all.stream().map(ClientLimit::report).toList();
    }

    @Override
    public void close() {
        agent.close();
    }
}
