package dev.quoin.tests.torture.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Private mount, network, IPC and PID namespaces for a run. When the run's process ends for any reason, the first
 * process of the sandbox thaws the volumes and exits. The kernel then kills all members and removes all mounts and
 * network devices.
 */
public final class Sandbox {
    private static final String MARKER = "QUOIN_TORTURE_SANDBOX";
    private static final String UNSHARE = "unshare --mount --net --ipc --pid --fork --mount-proc";

    /** A process that waits for a frozen volume cannot be killed, so the volumes must be thawed first. */
    private static final String SUPERVISOR = """
            directory=$1
            shift
            ip link set lo up && "$@"
            status=$?
            for volume in "$directory"/*%s; do
              mountpoint -q "$volume" && fsfreeze --unfreeze "$volume" 2>/dev/null
            done
            exit $status
            """.formatted(Volume.SUFFIX);

    private Sandbox() {}

    /** Returns true if this user can create a sandbox. */
    public static boolean isSupported() {
        return Shell.succeeds("setsid --wait " + UNSHARE + " ip link set lo up");
    }

    /**
     * Returns a command that runs another command in a sandbox. The sandbox has its own session, so a signal to the
     * caller's process group cannot prevent the cleanup.
     *
     * @param directory the directory that contains the run's volumes
     */
    public static List<String> around(List<String> command, Path directory) {
        List<String> words = new ArrayList<>(List.of("setsid", "--wait"));
        words.addAll(List.of(UNSHARE.split(" ")));
        words.addAll(List.of("env", MARKER + "=true", "sh", "-c", SUPERVISOR, "sh", directory.toString()));
        words.addAll(command);
        return words;
    }

    /** Returns true if the current process runs in a sandbox. */
    public static boolean isCurrent() {
        return System.getenv(MARKER) != null;
    }
}
