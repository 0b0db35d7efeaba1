package dev.quoin.benchmarks.load;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/** The state that all clients share during one period of load. */
final class Phase {
    private final List<Operation> operations;
    private final KeyOrder order;
    private final ValuePool values;
    private final Budget budget;
    private final CountDownLatch running;
    private final int totalWeight;

    Phase(List<Operation> operations, KeyOrder order, ValuePool values, Budget budget, int clients) {
        this.operations = List.copyOf(operations);
        this.order = order;
        this.values = values;
        this.budget = budget;
        running = new CountDownLatch(clients);
        totalWeight = operations.stream().mapToInt(Operation::weight).sum();
    }

    List<Operation> operations() {
        return operations;
    }

    KeyOrder order() {
        return order;
    }

    ValuePool values() {
        return values;
    }

    Budget budget() {
        return budget;
    }

    /** Returns the index of a random operation, chosen by weight. */
    int choose(SplittableRandom random) {
        if (operations.size() == 1) {
            return 0;
        }
        int left = random.nextInt(totalWeight);
        int choice = 0;
        while (left >= operations.get(choice).weight()) {
            left -= operations.get(choice).weight();
            choice++;
        }
        return choice;
    }

    /** Ends the phase without waiting for the clients. */
    void abandon() {
        budget.end();
        while (running.getCount() > 0) {
            running.countDown();
        }
    }

    void clientEnded() {
        running.countDown();
    }

    /** Returns a latch that opens when all clients have finished. */
    CountDownLatch running() {
        return running;
    }
}
