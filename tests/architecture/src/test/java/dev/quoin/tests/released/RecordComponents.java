package dev.quoin.tests.released;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the components of records, which japicmp ignores. A record pattern lists all components in order, so any
 * change breaks it, even if the record keeps its old constructor and accessors.
 */
final class RecordComponents {
    private RecordComponents() {}

    /** Returns a line for each public record of the released jar whose components differ in today's jar. */
    static Stream<String> breaks(Path released, Path today) throws IOException {
        Map<String, List<String>> after = read(today);
        return read(released).entrySet().stream()
                .filter(record -> !record.getValue().equals(after.get(record.getKey())))
                .map(record -> record.getKey() + " RECORD_COMPONENTS_CHANGED");
    }

    private static Map<String, List<String>> read(Path jar) throws IOException {
        Map<String, List<String>> records = new TreeMap<>();
        try (FileSystem content = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(content.getPath("/"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                var type = ClassFile.of().parse(file);
                if ((type.flags().flagsMask() & ClassFile.ACC_PUBLIC) != 0) {
                    type.findAttribute(Attributes.record())
                            .ifPresent(record -> records.put(
                                    type.thisClass().asInternalName().replace('/', '.'),
                                    record.components().stream()
                                            .map(component -> component.name().stringValue())
                                            .toList()));
                }
            }
        }
        return records;
    }
}
