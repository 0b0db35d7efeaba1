import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Checks Quoin's artifacts in a Maven repository against the requirements of Maven Central, and checks that every
 * module that they depend on is published too. Usage: {@code java CheckCentral.java REPOSITORY VERSION}
 */
final class CheckCentral {
    private static final List<String> OWN_ELEMENTS = List.of("name", "description");
    private static final List<String> INHERITED_ELEMENTS = List.of(
            "url", "licenses/license/name", "licenses/license/url", "developers/developer/name", "scm/connection", "scm/url");

    private final XPath xpath = XPathFactory.newInstance().newXPath();
    private final List<String> problems = new ArrayList<>();
    private final Path group;
    private final String version;

    private CheckCentral(Path repository, String version) {
        this.group = repository.resolve("dev/quoin");
        this.version = version;
    }

    public static void main(String[] arguments) throws Exception {
        CheckCentral check = new CheckCentral(Path.of(arguments[0]), arguments[1]);
        for (String artifact : check.artifacts()) {
            check.check(artifact);
        }
        check.problems.forEach(problem -> System.err.println("not ready for Maven Central: " + problem));
        System.exit(check.problems.isEmpty() ? 0 : 1);
    }

    private List<String> artifacts() throws IOException {
        try (Stream<Path> directories = Files.list(group)) {
            return directories.map(path -> path.getFileName().toString()).sorted().toList();
        }
    }

    private void check(String artifact) throws Exception {
        Document pom = pom(artifact);
        boolean hasJar = !xpath.evaluate("/project/packaging", pom).equals("pom");
        for (String ending : hasJar ? List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar") : List.of(".pom")) {
            for (String extension : List.of("", ".asc", ".md5", ".sha1")) {
                if (!Files.exists(file(artifact, ending + extension))) {
                    problems.add(file(artifact, ending + extension).getFileName() + " is missing");
                }
            }
        }

        String parentName = xpath.evaluate("/project/parent/artifactId", pom);
        Document parent = parentName.isEmpty() ? pom : pom(parentName);
        for (String element : Stream.concat(OWN_ELEMENTS.stream(), INHERITED_ELEMENTS.stream()).toList()) {
            if (!has(pom, element) && (OWN_ELEMENTS.contains(element) || !has(parent, element))) {
                problems.add("the POM of " + artifact + " has no " + element);
            }
        }

        String needed = "/project/dependencies/dependency[groupId='dev.quoin' and not(scope='test')]/artifactId";
        NodeList modules = (NodeList) xpath.evaluate(needed, pom, XPathConstants.NODESET);
        for (int i = 0; i < modules.getLength(); i++) {
            String module = modules.item(i).getTextContent();
            if (!Files.exists(file(module, ".pom"))) {
                problems.add(artifact + " depends on " + module + ", which is not published");
            }
        }
    }

    private boolean has(Document pom, String element) throws Exception {
        return !xpath.evaluate("/project/" + element, pom).isBlank();
    }

    private Document pom(String artifact) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file(artifact, ".pom").toFile());
    }

    private Path file(String artifact, String ending) {
        return group.resolve(artifact).resolve(version).resolve(artifact + "-" + version + ending);
    }
}
