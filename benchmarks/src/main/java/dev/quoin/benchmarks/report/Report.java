package dev.quoin.benchmarks.report;

import dev.quoin.benchmarks.load.Workload;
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
        List<DiskRow> disk,
        List<Failure> failures,
        List<OperationRow> operations) {
    /** The format version. Increment it when a change to these records is incompatible with older JSON. */
    public static final int FORMAT = 1;

    /** The prefix of the settings that describe a user's data. */
    public static final String DATA = "your ";

    /** The prefix of the settings that a user's data did not determine. */
    public static final String ASSUMED = "assumed ";

    /** Accepts the JSON of earlier releases, which has no disk activity, failures or operations. */
    public Report {
        disk = Objects.requireNonNullElse(disk, List.of());
        failures = Objects.requireNonNullElse(failures, List.of());
        operations = Objects.requireNonNullElse(operations, List.of());
    }

    /**
     * Returns true if the servers ran on a user's snapshot. The {@link Ranking} is then the only verdict, because the
     * rate is fixed, and the user wants the best candidate instead of a ratio to a baseline.
     */
    boolean usesSnapshot() {
        return phases.stream().anyMatch(row -> row.workload().equals(Workload.REPLAY.text()));
    }

    /** Returns the settings that say what a load took from a user's data, and what it assumed. */
    List<String> basis() {
        return settings.entrySet().stream()
                .filter(setting ->
                        setting.getKey().startsWith(DATA) || setting.getKey().startsWith(ASSUMED))
                .map(setting -> setting.getKey() + ": " + setting.getValue())
                .toList();
    }
}
