package dev.quoin.tools.project;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Copies an example, and renames its plugin and package. The build files name Quoin's artifacts only by their
 * coordinates. The path of the archive's Maven repository goes into files that Git ignores.
 */
@Command(name = "new", description = "Creates a plugin project that builds and passes its conformance kit.")
public final class NewCommand implements Callable<Integer> {
    private static final String MAVEN_PROFILE = """

              <profiles>
                <profile>
                  <!-- Takes Quoin's artifacts from the repository of a tools archive, if .mvn/maven.config names one. -->
                  <id>quoin-repository</id>
                  <activation>
                    <property>
                      <name>quoin.repository</name>
                    </property>
                  </activation>
                  <repositories>
                    <repository>
                      <id>quoin-tools</id>
                      <url>${quoin.repository}</url>
                    </repository>
                  </repositories>
                </profile>
              </profiles>
            </project>""";
    private static final String GRADLE_REPOSITORY = """
            // Takes Quoin's artifacts from the repository of a tools archive, if gradle.properties names one.
                providers.gradleProperty("quoin.repository").orNull?.let { maven(it) }""";
    private static final String IGNORED = """
            /target/
            /build/
            /.gradle/
            # These files name a directory on one machine.
            /.mvn/maven.config
            /gradle.properties
            """;

    private final Path tools;
    private final String version;
    private final PrintWriter out;

    @Parameters(paramLabel = "NAME", description = "The directory to create. Its name is also the plugin's name.")
    Path directory = Path.of("");

    @Option(
            names = "--from",
            paramLabel = "EXAMPLE",
            description = "The example to start from: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    Example example = Example.BACKEND_MEMORY;

    @Option(
            names = "--package",
            paramLabel = "PACKAGE",
            description = "The Java package and Maven group (default: com.example.NAME).")
    String javaPackage = "";

    /** Creates the command for an unpacked tools archive, whose Maven artifacts have the given version. */
    public NewCommand(Path tools, String version, PrintWriter out) {
        this.tools = tools;
        this.version = version;
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        String name = String.valueOf(directory.getFileName());
        if (!name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
            throw new IllegalArgumentException(
                    "invalid plugin name \"" + name + "\": use lowercase letters, digits and hyphens, as in my-store");
        }
        if (javaPackage.isEmpty()) {
            javaPackage = "com.example." + name.replace("-", "");
        }
        if (!SourceVersion.isName(javaPackage) || javaPackage.contains("$")) {
            throw new IllegalArgumentException(
                    "invalid Java package " + javaPackage + ": choose another with --package");
        }
        if (Files.exists(directory)) {
            throw new IllegalArgumentException(directory + " already exists");
        }
        Path source = tools.resolve("examples").resolve(example.toString());
        for (Path file : files(source)) {
            Path target = directory.resolve(source.relativize(file)
                    .toString()
                    .replace(example.javaPackage.replace('.', '/'), javaPackage.replace('.', '/')));
            Files.createDirectories(Objects.requireNonNull(target.getParent()));
            Files.writeString(target, adaptBuild(file, rename(Files.readString(file), name), name));
        }
        Files.writeString(directory.resolve(".gitignore"), IGNORED);
        writeLocalSettings();
        out.printf(
                "Created %s. To build it and run its kit, with JDK 25 as JAVA_HOME:%n%n  mvn -f %1$s package%n",
                directory);
        return 0;
    }

    private static List<Path> files(Path source) throws IOException {
        try (Stream<Path> top = Files.list(source);
                Stream<Path> sources = Files.walk(source.resolve("src"))) {
            return Stream.concat(top, sources).filter(Files::isRegularFile).toList();
        }
    }

    /** Replaces the plugin's name only in its declaration, directory and flags, because it is also an ordinary word. */
    private String rename(String text, String name) {
        return text.replace(example.javaPackage, javaPackage)
                .replaceAll(
                        "(return \"|name = \"|plugins/|--|--[a-z]+=[a-z,]*)" + example.plugin + "(?=[-\"<])",
                        "$1" + name);
    }

    private void writeLocalSettings() throws IOException {
        // Maven would interpret these two characters.
        String setting = "quoin.repository="
                + tools.resolve("repository")
                        .toUri()
                        .toASCIIString()
                        .replace("&", "%26")
                        .replace("$", "%24")
                + "\n";
        Files.writeString(Files.createDirectory(directory.resolve(".mvn")).resolve("maven.config"), "-D" + setting);
        if (Files.exists(directory.resolve("build.gradle.kts"))) {
            Files.writeString(directory.resolve("gradle.properties"), setting);
        }
    }

    private String adaptBuild(Path file, String text, String name) {
        return switch (String.valueOf(file.getFileName())) {
            case "pom.xml" ->
                text.replaceFirst("<groupId>.*<", "<groupId>" + javaPackage + "<")
                        .replaceFirst("<artifactId>.*<", "<artifactId>" + name + "<")
                        .replaceFirst("<quoin.version>.*<", "<quoin.version>" + version + "<")
                        .replace("</project>", MAVEN_PROFILE);
            case "build.gradle.kts" ->
                text.replaceFirst("mavenLocal.*", GRADLE_REPOSITORY)
                        .replaceFirst("val quoin = .*", "val quoin = \"" + version + "\"");
            default -> text;
        };
    }
}
