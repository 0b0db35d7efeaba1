package dev.quoin.benchmarks.report;

import dev.quoin.benchmarks.profile.CpuProfile;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * All measurements of a run, round by round. Every table and plot is derived from it.
 *
 * @param format the format version: {@link #FORMAT}, or the version in the parsed JSON
 * @param date the date of the run, in ISO 8601 format
 * @param command the command that repeats the run
 * @param baseline the label of the server that the others are compared with
 * @param machine the machine details, by name
 * @param settings the load settings, by name
 */
public record Report(
        int format,
        String date,
        String command,
        String baseline,
        Map<String, String> machine,
        Map<String, String> settings,
        List<ServerInfo> servers,
        List<PhaseRow> phases,
        List<ServerRow> states,
        List<CpuProfile> profiles,
        List<DiskRow> disk) {
    /** The format version. Increment it when a change to these records is incompatible with older JSON. */
    public static final int FORMAT = 1;

    /** Accepts the JSON of earlier releases, which has no disk activity. */
    public Report {
        disk = Objects.requireNonNullElse(disk, List.of());
    }
}
