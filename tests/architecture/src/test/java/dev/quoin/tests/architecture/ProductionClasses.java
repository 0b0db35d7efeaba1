package dev.quoin.tests.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;

/** All compiled production classes, imported once. */
final class ProductionClasses {
    static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.quoin");

    private ProductionClasses() {}

    static long classesIn(Part part) {
        return CLASSES.stream().filter(type -> part.owns(type.getPackageName())).count();
    }

    /** Checks a rule, and fails if the rule matches no classes. */
    static void check(ArchRule rule) {
        rule.allowEmptyShould(false).check(CLASSES);
    }
}
