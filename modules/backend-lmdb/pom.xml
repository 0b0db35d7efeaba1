<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.quoin</groupId>
    <artifactId>quoin</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>quoin-backend-lmdb</artifactId>
  <name>Quoin: backend-lmdb</name>
  <description>The storage backend on LMDB.</description>

  <properties>
    <!-- Enable both JIT compilers, because these tests are encryption-heavy. -->
    <quoin.test.compiler/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.quoin</groupId>
      <artifactId>quoin-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.quoin</groupId>
      <artifactId>quoin-backend-support</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.quoin</groupId>
      <artifactId>quoin-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.quoin</groupId>
      <artifactId>quoin-seal</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Checks our files independently in tests. -->
      <groupId>org.lmdbjava</groupId>
      <artifactId>lmdbjava</artifactId>
      <version>${lmdbjava.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- The compiler plugin warns about this jar's name, so it is added only when the tests run. -->
        <exclusion>
          <groupId>org.lmdbjava</groupId>
          <artifactId>native</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <additionalClasspathDependencies>
            <additionalClasspathDependency>
              <groupId>org.lmdbjava</groupId>
              <artifactId>native</artifactId>
              <version>${lmdb-native.version}</version>
            </additionalClasspathDependency>
          </additionalClasspathDependencies>
        </configuration>
      </plugin>
      <plugin>
        <!-- Copy only the native library into our jar, because its own jar has no valid module name. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>native-library</id>
            <phase>process-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.lmdbjava</groupId>
                  <artifactId>native</artifactId>
                  <version>${lmdb-native.version}</version>
                  <includes>**/*-linux-*.so,**/*-macos-*.so</includes>
                  <outputDirectory>${project.build.outputDirectory}/dev/quoin/backend/lmdb/lib</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
