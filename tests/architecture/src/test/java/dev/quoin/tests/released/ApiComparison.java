package dev.quoin.tests.released;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiParameter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two versions of a module's signatures with japicmp. */
final class ApiComparison {
    private ApiComparison() {}

    /**
     * Returns the changes that break binary or source compatibility with the released version. Each change is labeled
     * with japicmp's name for its kind. A change that affects only a method's generic types has no label, because
     * japicmp has no name for it.
     */
    static List<String> breaks(Path released, Path today) throws IOException {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        ClassFilter descriptor = type -> type.getName().equals("module-info");
        options.getFilters().getExcludes().add(descriptor);
        JApiCmpArchive before = new JApiCmpArchive(released.toFile(), "released");
        JApiCmpArchive after = new JApiCmpArchive(today.toFile(), "today");
        Stream<String> signatures = new JarArchiveComparator(options)
                .compare(before, after).stream()
                        .filter(type -> type.getChangeStatus() != JApiChangeStatus.NEW)
                        .flatMap(ApiComparison::breaks);
        return Stream.concat(signatures, RecordComponents.breaks(released, today))
                .sorted()
                .toList();
    }

    private static Stream<String> breaks(JApiClass type) {
        String name = type.getFullyQualifiedName();
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return Stream.of(name + " CLASS_REMOVED");
        }
        List<JApiCompatibility> declaration = new ArrayList<>(type.getInterfaces());
        declaration.add(type);
        declaration.add(type.getSuperclass());
        List<String> breaks = new ArrayList<>();
        declaration.forEach(part -> named(part).forEach(change -> breaks.add(name + " " + change)));
        type.getFields().forEach(field -> add(breaks, name + "." + field.getName(), field));
        type.getConstructors().forEach(each -> add(breaks, name + "." + signature(each), each));
        type.getMethods().forEach(each -> add(breaks, name + "." + signature(each), each));
        return breaks.stream();
    }

    private static void add(List<String> breaks, String name, JApiCompatibility member) {
        if (!member.isBinaryCompatible() || !member.isSourceCompatible()) {
            breaks.add((name + " " + String.join(" ", named(member))).strip());
        }
    }

    private static List<String> named(JApiCompatibility part) {
        return part.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .map(JApiCompatibilityChange::getType)
                .map(Enum::name)
                .toList();
    }

    private static String signature(JApiBehavior behavior) {
        return behavior.getName()
                + behavior.getParameters().stream()
                        .map(JApiParameter::getType)
                        .collect(Collectors.joining(",", "(", ")"));
    }
}
