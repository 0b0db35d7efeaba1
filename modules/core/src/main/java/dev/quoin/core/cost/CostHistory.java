package dev.quoin.core.cost;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the minutes of the last two hours, and serves {@link EtcdMethods#COSTS_LIST}. Minutes end with those of the
 * wall clock, so that those of different members can be added. Confined to the agent of the context, except where
 * noted.
 */
public final class CostHistory {
    static final int KEPT_MINUTES = 120;

    private static final long MINUTE_MILLIS = 60_000;
    private static final int PAGE_BYTES = 256 << 10;
    private static final int MAX_WAITING_CALLS = 16;

    private final long memberId;
    private final Agent agent;
    private final Clock clock;
    private final CostTable table;
    private final Census census;
    private final MinuteVitals vitals;
    private final AtomicInteger waitingCalls = new AtomicInteger();
    private final Deque<Minute> minutes = new ArrayDeque<>();
    private long number;
    private long startMillis;
    private long startNanos;

    /** A {@link CostMinute}, whose encoding is {@code head} followed by the rows of one grouping. */
    private static final class Minute {
        final long number;
        final long endNanos;
        final byte[] head;
        final byte[][] rows;

        Minute(long number, long endNanos, byte[] head, byte[][] rows) {
            this.number = number;
            this.endNanos = endNanos;
            this.head = head;
            this.rows = rows;
        }

        void writeTo(WireBuffer response, int grouping) {
            response.begin(CostListResponse.MINUTES_FIELD_NUMBER, head.length + rows[grouping].length)
                    .append(head, 0, head.length)
                    .append(rows[grouping], 0, rows[grouping].length);
        }
    }

    public CostHistory(MemberContext context, CostTable table, Census census, MinuteVitals vitals) {
        this.memberId = context.id();
        this.agent = context.agent();
        this.clock = context.clock();
        this.table = table;
        this.census = census;
        this.vitals = vitals;
        startMillis = clock.wallMillis();
        startNanos = clock.nanoTime();
    }

    /** Starts the timer that ends the minutes. Thread-safe. */
    public void start() {
        long millis = MINUTE_MILLIS - Math.floorMod(clock.wallMillis(), MINUTE_MILLIS);
        // The two clocks drift, so a timer may fire just before the minute ends.
        long delay = TimeUnit.MILLISECONDS.toNanos(millis < 1000 ? millis + MINUTE_MILLIS : millis);
        agent.schedule(delay, () -> census.refresh(this::endMinute));
    }

    private void endMinute() {
        Minute ended = encode(table.endMinute(), true);
        minutes.add(ended);
        if (minutes.size() > KEPT_MINUTES) {
            minutes.remove();
        }
        number++;
        startMillis = clock.wallMillis();
        startNanos = ended.endNanos;
        start();
    }

    private Minute encode(GroupedCosts rows, boolean hasEnded) {
        long now = clock.nanoTime();
        census.addTo(rows);
        CostMinute head = CostMinute.newBuilder()
                .setNumber(number)
                .setStartMillis(startMillis)
                .setDurationMillis(TimeUnit.NANOSECONDS.toMillis(now - startNanos))
                .setVitals(vitals.read(hasEnded).setKeys(census.keys()))
                .build();
        return new Minute(number, now, head.toByteArray(), rows.encode());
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
                .bool(CostListResponse.DISABLED_FIELD_NUMBER, !table.isEnabled());
        long now = clock.nanoTime();
        long maxAge = request.getMaxAgeMillis() > 0
                ? TimeUnit.MILLISECONDS.toNanos(request.getMaxAgeMillis())
                : Long.MAX_VALUE;
        for (Minute minute : minutes) {
            if (minute.number >= request.getFromNumber() && now - minute.endNanos <= maxAge) {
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
