package dev.quoin.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WhoKnowsWhomTest {
    @ParameterizedTest
    @EnumSource
    void hasMinimumClassCount(Part part) {
        long found = ProductionClasses.classesIn(part);
        if (Boolean.getBoolean("quoin.architecture.counts")) {
            System.out.printf("%s: %d classes, minimum %d%n", part, found, part.minimumClasses);
        }
        assertThat(found).as("classes in %s", part.packages()).isGreaterThanOrEqualTo(part.minimumClasses);
    }

    @Test
    void everyClassBelongsToAPart() {
        assertThat(ProductionClasses.CLASSES)
                .filteredOn(type -> !type.getPackageName().startsWith("dev.quoin.tests"))
                .filteredOn(type -> Part.of(type).isEmpty())
                .as("classes of no part: add the part to the table in Part")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void dependsOnlyOnAllowedModules(Part part) {
        DescribedPredicate<JavaClass> inPart = describe("belong to " + part, type -> part.owns(type.getPackageName()));
        ProductionClasses.check(noClasses().that(inPart).should().dependOnClassesThat(areBeyond(part)));
    }

    @Test
    void pluginsAndTheirLibrariesUseOnlyPublishedApi() {
        String[] packages = Stream.concat(
                        Part.PLUGINS.stream(), Stream.of(Part.BACKEND_SUPPORT, Part.NET, Part.COMPRESS))
                .map(Part::packages)
                .toArray(String[]::new);
        ProductionClasses.check(noClasses()
                .that()
                .resideInAnyPackage(packages)
                // This class keeps a released constructor.
                .and()
                .doNotHaveSimpleName("HeldMemory")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.quoin.api.internal.."));
    }

    @Test
    void apiClassesDependOnlyOnJdk() {
        ProductionClasses.check(classes()
                .that()
                .resideInAPackage(Part.API.packages())
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "javax.net..",
                        "javax.security.auth.x500",
                        "org.jspecify.annotations",
                        Part.API.packages()));
    }

    private static DescribedPredicate<JavaClass> areBeyond(Part part) {
        return describe(
                "belong to a part that " + part + " must not depend on",
                type -> Part.of(type).map(other -> !part.mayDependOn(other)).orElse(false));
    }
}
