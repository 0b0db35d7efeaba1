package dev.quoin.ctl.command.diagnose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One episode of one problem.
 *
 * @param fromMillis the start of its first minute
 * @param toMillis the end of its last minute
 * @param next the next step, usually a command
 * @see Symptom
 */
record Finding(
        String kind,
        Map<String, String> subject,
        long fromMillis,
        long toMillis,
        boolean isOngoing,
        String summary,
        String evidence,
        String next) {
    /** Merges the symptoms of consecutive minutes that have the same kind and subject. */
    static List<Finding> episodes(List<Symptom> symptoms, Predicate<Symptom> isPresent) {
        Map<List<?>, List<Symptom>> open = new HashMap<>();
        List<List<Symptom>> episodes = new ArrayList<>();
        for (Symptom symptom : symptoms.stream()
                .sorted(Comparator.comparingLong(Symptom::minute))
                .toList()) {
            List<?> key = List.of(symptom.kind(), symptom.subject());
            List<Symptom> episode = open.get(key);
            if (episode == null || symptom.minute() > episode.getLast().minute() + Slice.MINUTE_MILLIS) {
                episode = new ArrayList<>();
                episodes.add(episode);
                open.put(key, episode);
            }
            episode.add(symptom);
        }
        return episodes.stream()
                .map(episode -> of(episode, episode.stream().filter(isPresent).toList()))
                .toList();
    }

    /** An episode that lasts is described by its present, so that the next step fits today's load. */
    private static Finding of(List<Symptom> episode, List<Symptom> present) {
        boolean isOngoing = !present.isEmpty();
        Symptom worst = (isOngoing ? present : episode)
                .stream().max(Comparator.comparingDouble(Symptom::weight)).orElseThrow();
        return new Finding(
                worst.kind(),
                worst.subject(),
                episode.getFirst().minute(),
                episode.getLast().minute() + Slice.MINUTE_MILLIS,
                isOngoing,
                worst.summary(),
                worst.evidence(),
                worst.next().step(isOngoing));
    }

    /** Returns true if it occurred within a distance of a time. */
    boolean isNear(long millis, long distanceMillis) {
        return fromMillis - distanceMillis <= millis && millis < toMillis + distanceMillis;
    }
}
