// The Gradle equivalent of pom.xml.
plugins { `java-library` }

repositories {
    mavenLocal { content { includeGroup("dev.quoin") } }
    mavenCentral()
}

java { toolchain { languageVersion = JavaLanguageVersion.of(25) } }

val quoin = "0.1.0-SNAPSHOT"

dependencies {
    compileOnly("dev.quoin:quoin-api:$quoin")
    compileOnly("org.slf4j:slf4j-api:2.0.20")
    implementation("dev.quoin:quoin-backend-support:$quoin")
    testImplementation("dev.quoin:quoin-junit:$quoin")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher:1.14.4")
}

tasks.test {
    useJUnitPlatform()
    jvmArgs("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow")
}

// Assembles a directory for --plugin-dir.
tasks.register<Sync>("plugin") {
    from(tasks.jar, configurations.runtimeClasspath)
    // The member provides it.
    exclude("slf4j-api-*.jar")
    into(layout.buildDirectory.dir("plugins/memory"))
}
