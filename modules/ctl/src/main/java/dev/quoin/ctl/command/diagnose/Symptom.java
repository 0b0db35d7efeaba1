package dev.quoin.ctl.command.diagnose;

import java.util.Map;

/**
 * One minute of a finding.
 *
 * @param kind a stable name for scripts
 * @param subject the user, client, prefix, member or check that it concerns, by those words
 * @param minute the start of the minute
 * @param weight the symptom with the highest weight describes its episode
 * @param next the next step, which may depend on whether the episode lasts
 */
record Symptom(
        String kind,
        Map<String, String> subject,
        long minute,
        double weight,
        String summary,
        String evidence,
        Next next) {
    @FunctionalInterface
    interface Next {
        String step(boolean isOngoing);
    }
}
