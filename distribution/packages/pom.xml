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

  <artifactId>quoin-packages</artifactId>
  <name>Quoin: packages</name>
  <description>The archive, Debian package and bill of materials. Built only in the verify phase, because they take a minute.</description>

  <dependencies>
    <!-- The bill of materials lists these and their dependencies. -->
    <dependency>
      <groupId>dev.quoin</groupId>
      <artifactId>quoin-distribution</artifactId>
      <type>pom</type>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.quoin</groupId>
      <artifactId>quoin-ctl</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- A directory of AOT caches from an earlier build, to reproduce its archive byte for byte. -->
    <quoin.caches/>
    <!-- A Java installation for another architecture, for which packages are also built. -->
    <quoin.other.java/>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <quoin.packages>${project.basedir}/../target</quoin.packages>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>bill-of-materials</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <skip>${quoin.packages.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>packages</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${quoin.packages.skip}</skip>
              <executable>${project.basedir}/make</executable>
              <arguments>
                <argument>${project.version}</argument>
              </arguments>
              <environmentVariables>
                <QUOIN_CACHES>${quoin.caches}</QUOIN_CACHES>
                <QUOIN_OTHER_JAVA>${quoin.other.java}</QUOIN_OTHER_JAVA>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
