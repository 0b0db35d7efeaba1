package dev.quoin.tests.security.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code quoinctl} as root against a member, and searches its outputs for secrets. */
record QuoinctlRuns(Markers markers, Node node, String password) {
    /** Returns the leaks, including those in a support file that is written to a directory. */
    List<String> search(Path directory) throws IOException {
        Path file = directory.resolve("support.json");
        List<String> leaks = new ArrayList<>(run("put", "/app/key", markers.create("a value from quoinctl")));
        leaks.addAll(run("diagnose", "--support-file=" + file));
        assertThat(Files.readString(file)).contains("\"prefix\":\"/app/\"", "etcd_server_has_leader", "cmdline");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        leaks.addAll(markers.inFiles(directory));
        return leaks;
    }

    private List<String> run(String... command) {
        List<String> words = new ArrayList<>(List.of(
                "--debug",
                "--command-timeout=1m",
                "--endpoints=" + node.ports().clientUrl(),
                "--user=root:" + password));
        words.addAll(List.of(command));
        CommandResult result = Product.command("quoinctl", words)
                .with("ETCDCTL_MISSPELLED_PASSWORD", markers.create("an unknown variable"))
                .run("", Product.TIMEOUT);
        return markers.in(
                "quoinctl --debug " + command[0], result.expectSuccess().toString());
    }
}
