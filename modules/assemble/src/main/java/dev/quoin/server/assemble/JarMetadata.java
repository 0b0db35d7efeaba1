package dev.quoin.server.assemble;

import dev.quoin.server.plugin.JarManifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Describes a jar as a CycloneDX component, from the POM and the manifest inside it. */
final class JarMetadata {
    private static final Pattern FILE_NAME = Pattern.compile("(.+?)(?:-(\\d.*))?\\.jar");
    private static final Pattern LICENSE = Pattern.compile("(?s)<license>.*?<name>\\s*(.*?)\\s*</name>");

    private JarMetadata() {}

    static Map<String, Object> of(Path jar) throws IOException {
        Map<String, Object> component = new TreeMap<>();
        String file = jar.getFileName().toString();
        Matcher named = FILE_NAME.matcher(file);
        component.put("name", named.matches() ? named.group(1) : file);
        if (named.matches() && named.group(2) != null) {
            component.put("version", named.group(2));
        }
        List<String> licenses = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            // A shaded jar also has the POMs of other artifacts.
            String own = "META-INF/maven/[^/]+/" + Pattern.quote(String.valueOf(component.get("name")))
                    + "/pom\\.(xml|properties)";
            for (ZipEntry entry :
                    zip.stream().filter(each -> each.getName().matches(own)).toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    if (entry.getName().endsWith(".xml")) {
                        String pom =
                                new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?s)<!--.*?-->", "");
                        LICENSE.matcher(pom).results().forEach(found -> licenses.add(found.group(1)));
                    } else {
                        addCoordinates(in, component);
                    }
                }
            }
        }
        if (licenses.isEmpty()) {
            JarManifest.value(jar, "Bundle-License").ifPresent(licenses::add);
        }
        if (licenses.isEmpty() && "dev.quoin".equals(component.get("group"))) {
            licenses.add("Apache-2.0");
        }
        if (!licenses.isEmpty()) {
            component.put(
                    "licenses",
                    licenses.stream()
                            .map(name -> Map.of("license", Map.of("name", name)))
                            .toList());
        }
        return component;
    }

    /** Returns the SPDX ID of the BSD licence that is the only licence in the jar's manifest. */
    static Optional<String> bsdVariant(Path jar) throws IOException {
        return JarManifest.value(jar, "Bundle-License")
                .filter(link -> link.matches("([^,]*/)?BSD-[23]-Clause"))
                .map(link -> link.substring(link.lastIndexOf('/') + 1));
    }

    private static void addCoordinates(InputStream in, Map<String, Object> component) throws IOException {
        Properties pom = new Properties();
        pom.load(in);
        if (pom.get("groupId") instanceof String group && pom.get("version") instanceof String version) {
            component.put("group", group);
            component.put("version", version);
            component.put("purl", "pkg:maven/" + group + "/" + component.get("name") + "@" + version + "?type=jar");
        }
    }
}
