package dev.quoin.node.check;

import dev.quoin.api.transport.Call;
import dev.quoin.core.caller.CostedCall;
import dev.quoin.core.caller.Hosts;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.watch.WatchSurvey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reports the clients that have stopped reading the events of their watches. */
final class BlockedWatcherCheck implements Check {
    /** A stream counts as blocked only after about 6 s, which adds to this time. */
    private static final Duration MIN_AGE = Duration.ofSeconds(14);

    private final MemberFacts facts;
    private final Streaks<Call> streaks;

    private record Client(String user, String host) {}

    BlockedWatcherCheck(MemberFacts facts) {
        this.facts = facts;
        this.streaks = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        List<WatchSurvey.BlockedStream> streams = facts.watches().last().blocked();
        Map<Call, Duration> ages = streaks.update(
                streams.stream().map(WatchSurvey.BlockedStream::call).toList());
        Function<WatchSurvey.BlockedStream, Duration> age = stream -> ages.getOrDefault(stream.call(), Duration.ZERO);
        Map<Client, List<WatchSurvey.BlockedStream>> clients = streams.stream()
                .filter(stream -> age.apply(stream).compareTo(MIN_AGE) >= 0)
                .sorted(Comparator.comparingLong(WatchSurvey.BlockedStream::nextRevision))
                .collect(Collectors.groupingBy(
                        stream -> client(stream.call()), LinkedHashMap::new, Collectors.toList()));
        List<Problem> problems = new ArrayList<>();
        clients.forEach((client, blocked) ->
                problems.add(problem(client, blocked.size(), blocked.getFirst(), age.apply(blocked.getFirst()))));
        return problems;
    }

    private static Client client(Call call) {
        String user = call instanceof CostedCall costed ? costed.chargedUser() : null;
        return new Client(user == null ? "" : user, Hosts.of(call.remoteAddress()));
    }

    private Problem problem(Client client, int streams, WatchSurvey.BlockedStream worst, Duration age) {
        String who = CheckText.client(client.user, client.host);
        KeyRange range = worst.range();
        long behind = Math.max(1, facts.store().revision() - worst.nextRevision() + 1);
        return Problem.warning(
                who,
                "The watches of " + who + " do not read their events.",
                "It has " + CheckText.count(streams, "blocked watch stream") + " on member " + facts.name()
                        + ". The one from " + worst.call().remoteAddress() + " has read nothing for more than "
                        + CheckText.duration(age) + ". Its watch of " + describe(range) + " is "
                        + CheckText.count(behind, "revision") + " behind.",
                "Check whether that program hangs, and restart it. It acts on stale data meanwhile, and a compaction"
                        + " cancels its watches.");
    }

    private static String describe(KeyRange range) {
        if (range.single()) {
            return "the key " + CheckText.key(range.from());
        }
        boolean isPrefix =
                Arrays.equals(range.to(), KeyRange.ofPrefix(range.from()).to());
        return (isPrefix ? "the prefix " : "the keys from ") + CheckText.key(range.from());
    }
}
