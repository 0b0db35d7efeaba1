package dev.quoin.core.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.Call;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.quota.Rate;
import dev.quoin.core.response.FairQueue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lets requests wait for the rates of their rules, one rate after the other. Invariant: a request proceeds only after
 * each of its rates has been charged in full. If the memory for waiting is full, the largest group loses a request, so
 * a flood cannot keep a rare request out. Thread-safe; a client without a rule never takes the lock.
 */
final class Turns {
    private static final int TICKET_BYTES = Delays.CALL_BYTES + Groups.MAX_LEVELS * FairQueue.NODE_BYTES;
    private static final long POLL_NANOS = 1_000_000_000L;

    private final Agent agent;
    private final Clock clock;
    private final WaitingMemory memory;

    /** Has only the rates for which requests wait. */
    @GuardedBy("this")
    private final Map<Rate, Line> lines = new LinkedHashMap<>();

    record Charge(Rate rate, int operations) {
        static List<Charge> of(List<ClientLimit> rules, Cost cost) {
            List<Charge> charges = new ArrayList<>();
            rules.forEach(rule -> charges.add(new Charge(rule.reads(), cost.reads())));
            rules.forEach(rule -> charges.add(new Charge(rule.writes(), cost.writes())));
            charges.removeIf(charge -> charge.operations == 0);
            return charges;
        }
    }

    /**
     * A request that must wait.
     *
     * @param giveUpAt the time at which the request fails, or {@code Long.MAX_VALUE} for never
     * @param outcome runs once on the call's event loop, with true if the request may proceed
     */
    record Request(Call call, List<Integer> groups, int bytes, long giveUpAt, Consumer<Boolean> outcome) {
        void report(boolean mayProceed) {
            call.loop().execute(() -> outcome.accept(mayProceed));
        }
    }

    /** The first cleanup cancels the ticket's timer. */
    private record Ticket(Request request, List<Charge> unpaid, List<Runnable> cleanups) {
        Request leave() {
            cleanups.forEach(Runnable::run);
            return request;
        }
    }

    /** Single operations have their own queue, because they also get turns while a transaction is being paid off. */
    private static final class Line {
        final FairQueue<Ticket> singles = new FairQueue<>();
        final FairQueue<Ticket> batches = new FairQueue<>();
        Agent.Timer timer = () -> {};
        boolean wasBatch;
    }

    Turns(Agent agent, Clock clock, WaitingMemory memory) {
        this.agent = agent;
        this.clock = clock;
        this.memory = memory;
    }

    /** Pays and removes the leading charges that need not wait. Returns true if none remains. */
    synchronized boolean tryPay(List<Charge> unpaid) {
        long now = clock.nanoTime();
        while (!unpaid.isEmpty()) {
            Charge charge = unpaid.getFirst();
            if (lines.containsKey(charge.rate) || charge.rate.waitNanos(charge.operations > 1, now) > 0) {
                return false;
            }
            charge.rate.take(unpaid.removeFirst().operations, now);
        }
        return true;
    }

    /** Pays the remaining charges in turn, and then reports the outcome. */
    synchronized void await(Request request, List<Charge> unpaid) {
        if (tryPay(unpaid)) {
            request.report(true);
            return;
        }
        Rate rate = unpaid.getFirst().rate;
        Line line = lines.computeIfAbsent(rate, _ -> new Line());
        FairQueue<Ticket> queue = unpaid.getFirst().operations > 1 ? line.batches : line.singles;
        Ticket ticket = new Ticket(request, unpaid, new ArrayList<>(List.of(() -> {})));
        FairQueue.Node<Ticket> place = queue.add(request.groups, ticket);
        if (reserveMemory(rate, line, ticket)) {
            expire(queue, place, ticket);
        }
        if (queue.size() <= 1) {
            serve(rate);
        }
    }

    /** Evicts tickets until a new one fits. Returns false if that one was evicted. */
    private synchronized boolean reserveMemory(Rate rate, Line line, Ticket ticket) {
        Runnable release;
        while ((release = memory.tryReserve(rate, (long) TICKET_BYTES + ticket.request.bytes)) == null) {
            Ticket evicted = (line.batches.size() >= line.singles.size() ? line.batches : line.singles).evict();
            evicted.leave().report(false);
            if (evicted.equals(ticket)) {
                return false;
            }
        }
        return ticket.cleanups.add(release);
    }

    /** Drops a ticket once it is due or canceled. It polls, because a unary call reports no cancellation. */
    private synchronized void expire(FairQueue<Ticket> queue, FairQueue.Node<Ticket> place, Ticket ticket) {
        long left = ticket.request.giveUpAt == Long.MAX_VALUE ? POLL_NANOS : ticket.request.giveUpAt - clock.nanoTime();
        if (place.isQueued() && left > 0 && !ticket.request.call.isCancelled()) {
            Agent.Timer timer = agent.schedule(Math.min(left, POLL_NANOS), () -> expire(queue, place, ticket));
            ticket.cleanups.set(0, timer::cancel);
        } else if (queue.remove(place)) {
            ticket.leave().report(false);
        }
    }

    /** Adopts changed rates. */
    synchronized void serveAll() {
        List.copyOf(lines.keySet()).forEach(this::serve);
    }

    /** Grants the turns that are due, and sets the timer for the next one. */
    private synchronized void serve(Rate rate) {
        Line line = lines.get(rate);
        if (line == null) {
            return;
        }
        line.timer.cancel();
        while (!line.singles.isEmpty() || !line.batches.isEmpty()) {
            long now = clock.nanoTime();
            long single = line.singles.isEmpty() ? Long.MAX_VALUE : rate.waitNanos(false, now);
            long batch = line.batches.isEmpty() ? Long.MAX_VALUE : rate.waitNanos(true, now);
            if (single > 0 && batch > 0) {
                line.timer = agent.schedule(Math.min(single, batch), () -> serve(rate));
                return;
            }
            line.wasBatch = batch == 0 && (single > 0 || !line.wasBatch);
            Ticket ticket = (line.wasBatch ? line.batches : line.singles).removeNext();
            if (ticket.request.call.isCancelled()) {
                ticket.leave().report(false);
            } else {
                rate.take(ticket.unpaid.removeFirst().operations, now);
                await(ticket.leave(), ticket.unpaid);
            }
        }
        lines.remove(rate);
    }
}
