package dev.quoin.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputOptionsTest {
    @TempDir
    Path directory;

    private String errorOf(String output) throws IOException {
        Path snapshot = Files.writeString(directory.resolve("backup.db"), "data");
        Path recording = Files.writeString(directory.resolve("requests.json"), "data");
        StringWriter err = new StringWriter();
        int code = Bench.commandLine()
                .setErr(new PrintWriter(err))
                .execute("--compare=rocksdb", "--snapshot=" + snapshot, "--recording=" + recording, output);
        assertThat(code).isNotZero();
        return err.toString();
    }

    @Test
    void refusesToOverwriteInput() throws IOException {
        Files.createSymbolicLink(directory.resolve("link"), Path.of("backup.db"));
        for (String option : List.of("--json=", "--html=", "--markdown=")) {
            for (String name : List.of("backup.db", "requests.json", "link", "new/../backup.db")) {
                assertThat(errorOf(option + directory.resolve(name))).contains("would overwrite the input");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "render,--html",
        "render,--markdown",
        "render,--json",
        "join,--html",
        "join,--markdown",
        "join,--svg",
        "plot-applications,--svg"
    })
    void refusesToOverwriteSavedRun(String command, String option) throws IOException {
        String run = Files.writeString(directory.resolve("run.json"), "{}").toString();
        StringWriter err = new StringWriter();
        assertThat(Bench.commandLine().setErr(new PrintWriter(err)).execute(command, run, option, run))
                .isEqualTo(2);
        assertThat(err.toString()).contains("would overwrite the input");
    }

    @Test
    void refusesUnwritableReportBeforeReadingSnapshot() throws IOException {
        assertThat(errorOf("--json=" + directory)).contains("cannot write the report");
        assertThat(errorOf("--json=" + directory.resolve("backup.db/a.json"))).contains("cannot write the report");
    }

    @Test
    void refusesTwoReportsInOneFile() throws IOException {
        Files.createSymbolicLink(directory.resolve("link"), directory);
        for (String name : List.of("report", "new/../report", "link/report")) {
            List<Path> reports = List.of(directory.resolve("report"), directory.resolve(name));
            assertThatThrownBy(() -> OutputOptions.checkFiles(List.of(), reports))
                    .hasMessageContaining("two reports");
        }
        OutputOptions.checkFiles(List.of(), List.of(Path.of("/dev/null"), Path.of("/dev/null")));
    }

    @Test
    void acceptsEarlierReportAndNewDirectory() throws IOException {
        assertThat(errorOf("--json=" + Files.createFile(directory.resolve("a.json"))))
                .contains("not a snapshot");
        assertThat(errorOf("--json=" + directory.resolve("new/a.json"))).contains("not a snapshot");
    }
}
