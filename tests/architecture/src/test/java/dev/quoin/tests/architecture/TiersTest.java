package dev.quoin.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that CI runs every process test: the smoke tests in the short tier, and the others in the full tier. */
class TiersTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern ENABLED = Pattern.compile("(?m)^ *<skipITs>false</skipITs>");

    @Test
    void modulesWithSmokeTestsRunThem() throws IOException {
        List<Path> poms = new ArrayList<>();
        for (MatchResult name : MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .toList()) {
            Path module = ROOT.resolve(name.group(1));
            if (hasSmokeTest(module.resolve("src/test/java"))) {
                poms.add(module.resolve("pom.xml"));
            }
        }
        assertThat(poms)
                .isNotEmpty()
                .allSatisfy(pom -> assertThat(pom).content().containsPattern(ENABLED));
    }

    @Test
    void fullTierRunsTheProcessTestsOfAllModules() throws IOException {
        String pom = Files.readString(ROOT.resolve("pom.xml"));
        int profile = pom.indexOf("<id>full</id>");
        assertThat(pom.substring(profile, pom.indexOf("</profile>", profile))).containsPattern(ENABLED);
    }

    private static boolean hasSmokeTest(Path sources) throws IOException {
        if (!Files.isDirectory(sources)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                if (Files.readString(file).contains("Tag(\"smoke\")")) {
                    return true;
                }
            }
        }
        return false;
    }
}
