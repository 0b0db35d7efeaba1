package dev.quoin.core.cost;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.internal.CostSlot;
import dev.quoin.api.transport.Call;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the minutes of the last two hours, and serves {@link EtcdMethods#COSTS_LIST}. Minutes end with those of the
 * wall clock, so that those of different members can be added. A {@link CostJournal} carries them across a restart.
 * Confined to the agent of the context, except where noted.
 */
public final class CostHistory {
    static final int KEPT_MINUTES = 120;

    private static final long MINUTE_MILLIS = 60_000;
    private static final int PAGE_BYTES = 256 << 10;
    private static final int MAX_WAITING_CALLS = 16;

    /** The last seconds before a crash matter most, so the unfinished minute is saved at this interval. */
    private static final long SAVE_NANOS = 10_000_000_000L;

    private final long memberId;
    private final String memberName;
    private final Agent agent;
    private final Clock clock;
    private final CostTable table;
    private final Census census;
    private final MinuteVitals vitals;
    private final MinuteChecks checks;
    private final long processStartMillis;
    private final AtomicInteger waitingCalls = new AtomicInteger();
    private final Deque<Minute> minutes = new ArrayDeque<>();
    private long number;
    private long startMillis;
    private long startNanos;

    /** Null until the saved minutes have been loaded, because the numbers of new minutes depend on them. */
    private @Nullable CostJournal journal;

    /** The content of the last saved minute. The calls are 0 until the current minute has been saved. */
    private long savedCalls;

    private Set<String> savedProblems = Set.of();

    private record Minute(CostSlot slot, long endNanos) {
        void writeTo(WireBuffer response, int grouping) {
            byte[] number =
                    CostMinute.newBuilder().setNumber(slot.number()).build().toByteArray();
            byte[] rows = slot.rowsOf(grouping);
            response.begin(CostListResponse.MINUTES_FIELD_NUMBER, number.length + slot.head().length + rows.length)
                    .append(number, 0, number.length)
                    .append(slot.head(), 0, slot.head().length)
                    .append(rows, 0, rows.length);
        }
    }

    public CostHistory(
            MemberContext context,
            String memberName,
            CostTable table,
            Census census,
            MinuteVitals vitals,
            MinuteChecks checks) {
        this.memberId = context.id();
        this.memberName = memberName;
        this.agent = context.agent();
        this.clock = context.clock();
        this.table = table;
        this.census = census;
        this.vitals = vitals;
        this.checks = checks;
        startMillis = clock.wallMillis();
        startNanos = clock.nanoTime();
        processStartMillis = startMillis;
    }

    /** Loads the earlier minutes in the background, and saves new ones from then on. Must precede {@link #start}. */
    public void keepIn(CostJournal files) {
        // Idle minutes are not saved, so only the clock exceeds the numbers that an earlier process has served.
        agent.schedule(0, () -> number = Math.max(number, TimeUnit.MILLISECONDS.toSeconds(processStartMillis)));
        files.open(processStartMillis, saved -> agent.schedule(0, () -> restore(files, saved)));
    }

    private void restore(CostJournal files, List<CostSlot> saved) {
        long first = minutes.isEmpty() ? number : minutes.getFirst().slot.number();
        // The numbers of this process are too low if the clock has been set back.
        long shift = saved.isEmpty() ? 0 : Math.max(0, saved.getLast().number() + 1 - first);
        List<Minute> own = List.copyOf(minutes);
        minutes.clear();
        for (CostSlot slot : saved) {
            long ageMillis = Math.max(0, clock.wallMillis() - slot.endMillis());
            if (ageMillis <= KEPT_MINUTES * MINUTE_MILLIS) {
                add(new Minute(slot, clock.nanoTime() - TimeUnit.MILLISECONDS.toNanos(ageMillis)));
            }
        }
        own.forEach(minute -> add(new Minute(minute.slot.withNumber(minute.slot.number() + shift), minute.endNanos)));
        number += shift;
        journal = files;
        agent.schedule(SAVE_NANOS, this::saveRegularly);
    }

    /** Starts the timer that ends the minutes. Thread-safe. */
    public void start() {
        long millis = MINUTE_MILLIS - Math.floorMod(clock.wallMillis(), MINUTE_MILLIS);
        // The two clocks drift, so a timer may fire just before the minute ends.
        long delay = TimeUnit.MILLISECONDS.toNanos(millis < 1000 ? millis + MINUTE_MILLIS : millis);
        agent.schedule(delay, () -> census.refresh(this::endMinute));
    }

    /** Passes the unfinished minute to the journal, and then runs a task. Thread-safe. */
    public void saveNow(Runnable then) {
        agent.schedule(0, () -> {
            save(encode(table.current(), false), false);
            then.run();
        });
    }

    private void saveRegularly() {
        save(encode(table.current(), false), false);
        agent.schedule(SAVE_NANOS, this::saveRegularly);
    }

    /** Saves a minute if it has new calls or other failed checks, so that an idle member writes nothing. */
    private void save(Minute minute, boolean hasEnded) {
        if (journal == null) {
            return;
        }
        long calls = parse(minute.slot.rowsOf(CostListRequest.Grouping.METHOD_VALUE)).getRowsList().stream()
                .mapToLong(CostRow::getCalls)
                .sum();
        Set<String> problems = parse(minute.slot.head()).getChecksList().stream()
                .map(result -> result.getId() + " " + result.getSeverity() + " " + result.getSubject())
                .collect(Collectors.toSet());
        if (calls > (hasEnded ? 0 : savedCalls) || !savedProblems.containsAll(problems)) {
            journal.save(minute.slot);
        }
        savedCalls = hasEnded ? 0 : calls;
        // A young minute may not have seen the lasting problems yet.
        savedProblems = hasEnded || !savedProblems.containsAll(problems) ? problems : savedProblems;
    }

    private static CostMinute parse(byte[] encoded) {
        try {
            return CostMinute.parseFrom(encoded);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot parse a minute that this process has encoded", e);
        }
    }

    private void endMinute() {
        Minute ended = encode(table.endMinute(), true);
        add(ended);
        save(ended, true);
        number++;
        startMillis = clock.wallMillis();
        startNanos = ended.endNanos;
        start();
    }

    private void add(Minute minute) {
        minutes.add(minute);
        if (minutes.size() > KEPT_MINUTES) {
            minutes.remove();
        }
    }

    private Minute encode(GroupedCosts rows, boolean hasEnded) {
        long now = clock.nanoTime();
        census.addTo(rows);
        CostMinute head = CostMinute.newBuilder()
                .setStartMillis(startMillis)
                .setDurationMillis(TimeUnit.NANOSECONDS.toMillis(now - startNanos))
                .setProcessStartMillis(processStartMillis)
                .setVitals(vitals.read(hasEnded).setKeys(census.keys()))
                .addAllChecks(checks.read(hasEnded))
                .build();
        return new Minute(
                new CostSlot(
                        memberId, memberName, number, clock.wallMillis(), head.toByteArray(), List.of(rows.encode())),
                now);
    }

    /** Responds to a call. Thread-safe. */
    public void list(Call call, ByteBuffer message) {
        CostListRequest request = Decoding.parse(() -> CostListRequest.parseFrom(message));
        if (request.getBy() == CostListRequest.Grouping.UNRECOGNIZED) {
            throw CallResponses.unimplemented("unknown grouping " + request.getByValue());
        }
        Runnable respond = () -> {
            waitingCalls.decrementAndGet();
            call.complete(page(request));
        };
        if (waitingCalls.incrementAndGet() > MAX_WAITING_CALLS || !agent.offer(() -> census.refresh(respond))) {
            waitingCalls.decrementAndGet();
            CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    private ByteBuffer page(CostListRequest request) {
        WireBuffer response = new WireBuffer(1024)
                .varint(CostListResponse.MEMBER_ID_FIELD_NUMBER, memberId)
                .varint(CostListResponse.CLOCK_MILLIS_FIELD_NUMBER, clock.wallMillis())
                .bool(CostListResponse.DISABLED_FIELD_NUMBER, !table.isEnabled());
        long now = clock.nanoTime();
        long maxAge = request.getMaxAgeMillis() > 0
                ? TimeUnit.MILLISECONDS.toNanos(request.getMaxAgeMillis())
                : Long.MAX_VALUE;
        for (Minute minute : minutes) {
            if (minute.slot.number() >= request.getFromNumber() && now - minute.endNanos <= maxAge) {
                minute.writeTo(response, request.getByValue());
                if (response.size() >= PAGE_BYTES) {
                    return response.bool(CostListResponse.MORE_FIELD_NUMBER, true)
                            .wrap();
                }
            }
        }
        encode(table.current(), false).writeTo(response, request.getByValue());
        return response.wrap();
    }
}
