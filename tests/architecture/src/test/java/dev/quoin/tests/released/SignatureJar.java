package dev.quoin.tests.released;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.NestHostAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.module.ModuleDescriptor;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Creates a jar of a module's exported classes, without method bodies or private members. Programs can be compiled
 * against the jar, but cannot run with it. At a release, this tool records the API that later versions are checked
 * against. It runs as a single source file, needs only the JDK, and its output is reproducible:
 *
 * <pre>java SignatureJar.java FOLDER CLASSES...</pre>
 *
 * <p>{@code CLASSES} are module jars, or directories such as {@code modules/api/target/classes}. Each becomes
 * {@code FOLDER/<module name>.jar}.
 */
public final class SignatureJar {
    private static final String DESCRIPTOR = "module-info.class";
    private static final LocalDateTime NO_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    /** Rebuilds the constant pool, so that it keeps only the constants that signatures need. */
    private static final ClassFile FORMAT = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

    private static final ClassTransform TO_SIGNATURES = ClassTransform.dropping(SignatureJar::isHidden)
            .andThen(ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance)));

    private SignatureJar() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length < 2) {
            System.err.println("usage: java SignatureJar.java FOLDER CLASSES...");
            System.exit(2);
        }
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        for (String classes : Arrays.asList(arguments).subList(1, arguments.length)) {
            System.out.println(write(Path.of(classes), directory));
        }
    }

    /** Writes the signature jar for a module jar or class directory. */
    static Path write(Path classes, Path directory) throws IOException {
        if (Files.isDirectory(classes)) {
            return writeModule(classes, directory);
        }
        try (FileSystem jar = FileSystems.newFileSystem(classes)) {
            return writeModule(jar.getPath("/"), directory);
        }
    }

    private static Path writeModule(Path root, Path directory) throws IOException {
        ModuleDescriptor module;
        try (InputStream in = Files.newInputStream(root.resolve(DESCRIPTOR))) {
            module = ModuleDescriptor.read(in);
        }
        Path target = directory.resolve(module.name() + ".jar");
        List<String> exported = module.exports().stream()
                .map(ModuleDescriptor.Exports::source)
                .filter(name -> !name.endsWith(".internal"))
                .sorted()
                .toList();
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(target))) {
            add(jar, DESCRIPTOR, Files.readAllBytes(root.resolve(DESCRIPTOR)));
            for (String name : exported) {
                addPackage(jar, name.replace('.', '/'), root);
            }
        }
        return target;
    }

    private static void addPackage(ZipOutputStream jar, String path, Path root) throws IOException {
        List<Path> files;
        try (Stream<Path> found = Files.list(root.resolve(path))) {
            files = found.filter(file -> file.toString().endsWith(".class"))
                    .sorted()
                    .toList();
        }
        for (Path file : files) {
            ClassModel type = FORMAT.parse(Files.readAllBytes(file));
            if (!isLocalOrAnonymous(type)) {
                add(jar, path + "/" + file.getFileName(), FORMAT.transformClass(type, TO_SIGNATURES));
            }
        }
    }

    private static void add(ZipOutputStream jar, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(NO_TIME);
        jar.putNextEntry(entry);
        jar.write(content);
        jar.closeEntry();
    }

    /** Returns true for local and anonymous classes, which other code cannot reference. */
    private static boolean isLocalOrAnonymous(ClassModel type) {
        return type.findAttribute(Attributes.enclosingMethod()).isPresent();
    }

    private static boolean isHidden(ClassElement element) {
        return switch (element) {
            case FieldModel field -> field.flags().has(AccessFlag.PRIVATE);
            case MethodModel method ->
                method.flags().has(AccessFlag.PRIVATE) || method.methodName().equalsString("<clinit>");
            default ->
                element instanceof SourceFileAttribute
                        || element instanceof NestHostAttribute
                        || element instanceof NestMembersAttribute;
        };
    }
}
