<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.quoin</groupId>
  <artifactId>quoin</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Quoin</name>
  <description>A strongly consistent key-value store that speaks the etcd v3 API, assembled from interchangeable parts.</description>
  <url>${quoin.url}</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer>
      <id>quoin</id>
      <name>The Quoin authors</name>
      <url>${quoin.url}</url>
    </developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${quoin.url}</connection>
    <url>${quoin.url}</url>
  </scm>

  <modules>
    <module>bom</module>
    <module>modules/api</module>
    <module>modules/protocol</module>
    <module>modules/etcd-files</module>
    <module>modules/core</module>
    <module>modules/control</module>
    <module>modules/backup</module>
    <module>modules/concurrency</module>
    <module>modules/node</module>
    <module>modules/compress</module>
    <module>modules/consensus-raft</module>
    <module>modules/consensus-shared-log</module>
    <module>modules/log-folder</module>
    <module>modules/log-postgres</module>
    <module>modules/log-kafka</module>
    <module>modules/archive-directory</module>
    <module>modules/archive-s3</module>
    <module>modules/seal</module>
    <module>modules/backend-support</module>
    <module>modules/backend-rocksdb</module>
    <module>modules/backend-lmdb</module>
    <module>modules/backend-mapdb</module>
    <module>modules/net</module>
    <module>modules/transport-grpc</module>
    <module>modules/transport-grpcjava</module>
    <module>modules/transport-v2</module>
    <module>modules/auth-tls</module>
    <module>modules/transport-http</module>
    <module>modules/auth-oidc</module>
    <module>modules/trace-otel</module>
    <module>modules/console</module>
    <module>modules/testkit</module>
    <module>modules/cli</module>
    <module>modules/ctl</module>
    <module>modules/server</module>
    <module>modules/embedded</module>
    <module>modules/junit</module>
    <module>modules/training</module>
    <module>modules/resolver</module>
    <module>distribution</module>
    <module>tests/harness</module>
    <!-- The longest tests come first, so that a parallel build does not end with one of them alone. -->
    <module>tests/cluster</module>
    <module>tests/architecture</module>
    <module>tests/robustness</module>
    <module>tests/deployment</module>
    <module>tests/compat</module>
    <module>distribution/packages</module>
    <module>tests/distribution</module>
    <module>tests/console</module>
    <module>tests/security</module>
    <module>tests/scale</module>
    <module>tests/torture</module>
    <module>tests/metamorphic</module>
    <module>tests/kits</module>
    <module>tests/simulation</module>
    <module>tests/fuzz</module>
    <module>benchmarks</module>
    <module>tools</module>
    <module>.mvn/loader</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- The project's URL. A release writes it here and in bom/pom.xml. -->
    <quoin.url>https://quoin.invalid</quoin.url>
    <!-- A module that sets this to true is not published, and so needs no sources and no Javadoc beside its jar. -->
    <maven.install.skip>false</maven.install.skip>
    <maven.source.skip>${maven.install.skip}</maven.source.skip>
    <maven.javadoc.skip>${maven.install.skip}</maven.javadoc.skip>

    <!-- libraries -->
    <grpc.version>1.85.1</grpc.version>
    <opentelemetry.version>1.68.0</opentelemetry.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <!-- the version that OpenTelemetry's OkHttp needs; MapDB uses it too -->
    <kotlin.version>2.1.21</kotlin.version>
    <netty.version>4.2.17.Final</netty.version>
    <tcnative.version>2.0.81.Final</tcnative.version>
    <protobuf.version>4.36.2</protobuf.version>
    <mima.version>2.4.48</mima.version>
    <lmdbjava.version>0.9.3</lmdbjava.version>
    <lmdb-native.version>0.9.33-5</lmdb-native.version>
    <mapdb.version>3.1.0</mapdb.version>
    <mapdb-collections.version>10.4.0</mapdb-collections.version>
    <mapdb-guava.version>33.6.0-jre</mapdb-guava.version>
    <failureaccess.version>1.0.3</failureaccess.version>
    <rocksdb.version>10.10.1</rocksdb.version>
    <!-- linux64 has the libraries for all Linux architectures. The profile "mac" selects those for macOS. -->
    <rocksdb.classifier>linux64</rocksdb.classifier>
    <postgresql.version>42.7.15</postgresql.version>
    <checker-qual.version>3.37.0</checker-qual.version>
    <kafka.version>4.4.0</kafka.version>
    <aws-sdk.version>2.59.7</aws-sdk.version>
    <spring-crypto.version>7.2.0</spring-crypto.version>
    <jose-jwt.version>10.10</jose-jwt.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <jctools.version>4.0.7</jctools.version>
    <zstd.version>1.5.7-17</zstd.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.5.0</jline.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.6</logback.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <prometheus.version>1.9.0</prometheus.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <gson.version>2.14.0</gson.version>
    <lit-html.version>3.3.1</lit-html.version>
    <uplot.version>1.6.30</uplot.version>
    <kubernetes-proto.version>27.0.1</kubernetes-proto.version>
    <jspecify.version>1.0.0</jspecify.version>
    <junit.version>5.14.4</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.0</archunit.version>
    <japicmp.version>0.27.0</japicmp.version>
    <jetcd.version>0.8.7</jetcd.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jmh.version>1.37</jmh.version>
    <playwright.version>1.58.0</playwright.version>

    <!-- compiler plugins and formatter -->
    <error-prone.version>2.50.0</error-prone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <!-- JVM options that our code needs; the launcher passes the same ones -->
    <quoin.jvm.args>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</quoin.jvm.args>
    <!-- C2 costs most tests more time than it saves. A module overrides this property if it needs C2. -->
    <quoin.test.compiler>-XX:TieredStopAtLevel=1</quoin.test.compiler>
    <!-- The value for tests that use much cryptography, which is only fast with C2. C2 starts later and inlines less
         than by default, so that it uses less CPU itself. -->
    <quoin.test.compiler.light>-XX:FreqInlineSize=60 -XX:MaxInlineLevel=5 -XX:InlineSmallCode=600 -XX:-DoEscapeAnalysis -XX:LoopOptsCount=5 -XX:Tier4InvocationThreshold=30000 -XX:Tier4MinInvocationThreshold=4000 -XX:Tier4CompileThreshold=90000</quoin.test.compiler.light>
    <!-- The value for a module that has such tests only in the full tier. -->
    <quoin.test.compiler.by-tier>-XX:TieredStopAtLevel=1</quoin.test.compiler.by-tier>
    <!-- The value for tests that look for races in optimized code. The full tier runs them with C2's defaults. -->
    <quoin.test.compiler.races>${quoin.test.compiler.light}</quoin.test.compiler.races>
    <!-- When a test is selected by name, most of the modules that it depends on have no such test. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
    <!-- The timeout of a module's tests, in seconds. Set it to 0 for a long run. -->
    <failsafe.timeout>3600</failsafe.timeout>
    <!-- The tiers of tests, as JUnit tag expressions: see the profiles "full" and "rest", and tests/README.md. -->
    <quoin.unit.tags>!full</quoin.unit.tags>
    <quoin.process.tags>smoke</quoin.process.tags>
    <!-- Failsafe starts a JVM even if no test has the tag. A module with smoke tests sets this to false. -->
    <skipITs>true</skipITs>
    <!-- Test output goes to target/*-reports/*-output.txt; failures are printed in any case. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Only the short tier of tests leaves out the AOT cache and the packages. -->
    <quoin.cache.skip>true</quoin.cache.skip>
    <quoin.packages.skip>true</quoin.packages.skip>

    <!-- Every other warning of javac fails the build. Switched off:
         classfile, path, requires-*   caused by libraries without annotations or module descriptors
         exports                       signatures use types of modules that every caller requires anyway
         missing-explicit-ctor         plugins and tests rely on default constructors
         options, processing           caused by the way Maven calls javac
         serial                        our exceptions are never serialized
         try                           tests hold servers in try-with-resources without using them, and close them early -->
    <quoin.lint>-Xlint:all,-classfile,-exports,-missing-explicit-ctor,-options,-path,-processing,-requires-automatic,-requires-transitive-automatic,-serial,-try</quoin.lint>
    <!-- Every other warning of Error Prone fails the build. Switched off:
         AddressSelection          a name is resolved to one address only for literals and loopback
         ArrayRecordComponent      keys and values are byte arrays, and copying them would cost on every request
         EnumOrdinal               ordinals index arrays; stored and sent values have explicit codes
         FutureReturnValueIgnored  Netty returns a future from every write and close, and callbacks handle failures
         InlineFormatString        a named format is easier to read than a long literal
         JavaUtilDate              the X.509 and JWT APIs use Date
         NonApiType                internal methods name concrete collections on purpose
         OperatorPrecedence        we rely on the usual precedence of && and of bit operators
         ReferenceEquality         threads, sentinels and connections are compared by identity
         StringSplitter            its replacement needs Guava
         ThreadPriorityCheck       idle strategies call Thread.yield on purpose -->
    <quoin.error-prone>-XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-(test-)?sources/.* -XepOpt:NullAway:AnnotatedPackages=dev.quoin -Xep:AddressSelection:OFF -Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:InlineFormatString:OFF -Xep:JavaUtilDate:OFF -Xep:NonApiType:OFF -Xep:OperatorPrecedence:OFF -Xep:ReferenceEquality:OFF -Xep:StringSplitter:OFF -Xep:ThreadPriorityCheck:OFF ${quoin.error-prone.unused}</quoin.error-prone>
    <!-- These checks take time, but apply only to APIs that our code does not use: AutoValue, Flogger, @ForOverride,
         Guava, @Inject, javac's trees, Joda-Time, JUnit 3, Mockito, RxJava, safe HTML, @TestParameter and Truth. -->
    <quoin.error-prone.unused>
      -Xep:ASTHelpersSuggestions:OFF -Xep:AutoValueSubclassLeaked:OFF -Xep:ChainedAssertionLosesContext:OFF
      -Xep:CheckNotNullMultipleTimes:OFF -Xep:DirectInvocationOnMock:OFF -Xep:ExpensiveLenientFormatString:OFF
      -Xep:FloggerArgumentToString:OFF -Xep:FloggerLogString:OFF -Xep:FloggerLogVarargs:OFF
      -Xep:FloggerSplitLogStatement:OFF -Xep:FloggerStringConcatenation:OFF -Xep:ForOverride:OFF
      -Xep:FutureTransformAsync:OFF -Xep:JUnit3TestNotRun:OFF -Xep:JUnit4ClassUsedInJUnit3:OFF -Xep:JodaNewPeriod:OFF
      -Xep:JodaPlusMinusLong:OFF -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF
      -Xep:LenientFormatStringValidation:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF
      -Xep:MockNotUsedInProduction:OFF -Xep:PreconditionsCheckNotNullRepeated:OFF -Xep:PreferTestParameter:OFF
      -Xep:PrivateSecurityContractProtoAccess:OFF -Xep:QualifierOrScopeOnInjectMethod:OFF -Xep:RxReturnValueIgnored:OFF
      -Xep:ShouldHaveEvenArgs:OFF -Xep:ThrowIfUncheckedKnownChecked:OFF -Xep:ThrowIfUncheckedKnownUnchecked:OFF
      -Xep:TreeToString:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthConstantAsserts:OFF -Xep:TruthIncompatibleType:OFF
      -Xep:TypeEquals:OFF
    </quoin.error-prone.unused>
    <quoin.empty.jars.skip>true</quoin.empty.jars.skip>
    <quoin.warnings.fail>true</quoin.warnings.fail>
    <!-- mvnw sets this to the JVM option for huge pages if the kernel offers them. -->
    <quoin.test.pages/>
    <!-- Cryptography is slow without C2. Generating an RSA key of the default size takes up to 15 s, and each TLS context
         derives a key for its in-memory key store with 10,000 iterations by default. -->
    <quoin.test.crypto>-Djdk.security.defaultKeySize=RSA:2048 -Dkeystore.pkcs12.keyPbeIterationCount=1</quoin.test.crypto>
    <!-- Bytecode verification slows every start. The members in tests/distribution and distribution/packages still run
         with it. -->
    <argLine>-Xmx1g -XX:+UseSerialGC ${quoin.test.pages} ${quoin.test.crypto} -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote ${quoin.test.compiler} ${quoin.jvm.args}</argLine>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- our modules -->
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-etcd-files</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-control</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-backup</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-concurrency</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-consensus-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-consensus-shared-log</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-log-folder</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-log-postgres</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-log-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-archive-directory</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-archive-s3</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-compress</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-seal</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-backend-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-backend-rocksdb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-backend-lmdb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-backend-mapdb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-net</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-transport-grpc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-transport-grpcjava</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-transport-v2</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-auth-tls</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-transport-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-auth-oidc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-trace-otel</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-ctl</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-training</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-resolver</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-distribution</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.quoin</groupId>
        <artifactId>quoin-tests-harness</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!-- messages and RPC; our Netty version overrides gRPC's -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-boringssl-static</artifactId>
        <version>${tcnative.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-boringssl-static</artifactId>
        <version>${tcnative.version}</version>
        <classifier>linux-x86_64</classifier>
        <exclusions>
          <!-- native libraries for other platforms -->
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-boringssl-static</artifactId>
        <version>${tcnative.version}</version>
        <classifier>linux-aarch_64</classifier>
        <exclusions>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-classes</artifactId>
        <version>${tcnative.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
      </dependency>

      <!-- storage -->
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
        <classifier>${rocksdb.classifier}</classifier>
      </dependency>

      <!-- clients of shared logs -->
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
        <exclusions>
          <!-- annotations that only compilers read -->
          <exclusion>
            <groupId>org.checkerframework</groupId>
            <artifactId>checker-qual</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
        <exclusions>
          <!-- codecs for compressed topics, which would double the size of the client -->
          <exclusion>
            <groupId>com.github.luben</groupId>
            <artifactId>zstd-jni</artifactId>
          </exclusion>
          <exclusion>
            <groupId>at.yawk.lz4</groupId>
            <artifactId>lz4-java</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
          </exclusion>
        </exclusions>
      </dependency>

      <!-- certificates -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>

      <!-- general -->
      <dependency>
        <!-- for bcrypt; needs no other part of Spring -->
        <groupId>org.springframework.security</groupId>
        <artifactId>spring-security-crypto</artifactId>
        <version>${spring-crypto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry.proto</groupId>
        <artifactId>opentelemetry-proto</artifactId>
        <version>${opentelemetry-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${jose-jwt.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jctools</groupId>
        <artifactId>jctools-core</artifactId>
        <version>${jctools.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>jul-to-slf4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-bom</artifactId>
        <version>${prometheus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${error-prone.version}</version>
      </dependency>

      <!-- tests -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <!-- tests/kits compiles examples/backend-sqlite. -->
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>3.54.1.0</version>
      </dependency>
      <dependency>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp</artifactId>
        <version>${japicmp.version}</version>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <!-- annotations only: read by compilers, never needed at run time -->
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <skipIfEmpty>${quoin.empty.jars.skip}</skipIfEmpty>
            <archive>
              <manifestEntries>
                <!-- Shown by "quoin plugins". -->
                <Implementation-Vendor>Quoin</Implementation-Vendor>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <phase>install</phase>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <!-- Each module starts a new JVM, which ends before C2 pays off. -->
            <additionalJOptions>
              <option>-J-XX:TieredStopAtLevel=1</option>
              <option>-J-XX:+UseSerialGC</option>
            </additionalJOptions>
            <!-- The build checks comments by its own rules, and works without the network. -->
            <doclint>none</doclint>
            <detectJavaApiLink>false</detectJavaApiLink>
            <detectOfflineLinks>false</detectOfflineLinks>
            <!-- Uses the class path, because Javadoc fails on a module that exports nothing. -->
            <legacyMode>true</legacyMode>
          </configuration>
          <executions>
            <execution>
              <id>javadoc</id>
              <phase>install</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
          <executions>
            <!-- Maven runs its own execution before all others of the phase, when sources and Javadoc are not there yet. -->
            <execution>
              <id>default-install</id>
              <phase>none</phase>
            </execution>
            <execution>
              <id>with-sources-and-javadoc</id>
              <phase>install</phase>
              <goals>
                <goal>install</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.3</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.8</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.15.0</version>
          <configuration>
            <!-- Loading the linters once (see .mvn/loader) requires javac's command-line entry point. -->
            <forceLegacyJavacApi>true</forceLegacyJavacApi>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <failOnWarning>${quoin.warnings.fail}</failOnWarning>
            <compilerArgs>
              <arg>${quoin.lint}</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-XDprocloader=dev.quoin.build.SharedLoader</arg>
              <!-- Keeps javac's default table of names, which Error Prone reads fastest. Maven selects another table
                   unless it sees the second argument, but javac takes "false" for "true". As the value of -Xmaxwarns,
                   the argument has no effect on javac. -->
              <arg>-Xmaxwarns</arg>
              <arg>-XDuseUnsharedTable=false</arg>
              <arg>-Xplugin:ErrorProne ${quoin.error-prone} -Xep:NullAway:ERROR</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${error-prone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <!-- Tests are compiled and run on the class path: they sit in the package they test. -->
                <useModulePath>false</useModulePath>
                <!-- The same arguments, without NullAway. -->
                <compilerArgs>
                  <arg>${quoin.lint}</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDprocloader=dev.quoin.build.SharedLoader</arg>
                  <arg>-Xmaxwarns</arg>
                  <arg>-XDuseUnsharedTable=false</arg>
                  <arg>-Xplugin:ErrorProne ${quoin.error-prone} -Xep:NullAway:OFF</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <!-- Prints the totals and the failures of each module, instead of two lines for each class. -->
            <statelessTestsetInfoReporter>
              <disable>true</disable>
            </statelessTestsetInfoReporter>
            <systemPropertyVariables>
              <logback.configurationFile>${maven.multiModuleProjectDirectory}/.mvn/logback-test.xml</logback.configurationFile>
            </systemPropertyVariables>
            <groups>${quoin.unit.tags}</groups>
            <!-- Kills tests that hang. -->
            <forkedProcessTimeoutInSeconds>1200</forkedProcessTimeoutInSeconds>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <!-- Prints the totals and the failures of each module, instead of two lines for each class. -->
            <statelessTestsetInfoReporter>
              <disable>true</disable>
            </statelessTestsetInfoReporter>
            <systemPropertyVariables>
              <logback.configurationFile>${maven.multiModuleProjectDirectory}/.mvn/logback-test.xml</logback.configurationFile>
            </systemPropertyVariables>
            <groups>${quoin.process.tags}</groups>
            <forkedProcessTimeoutInSeconds>${failsafe.timeout}</forkedProcessTimeoutInSeconds>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <lineEndings>UNIX</lineEndings>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
                <style>PALANTIR</style>
                <formatJavadoc>true</formatJavadoc>
              </palantirJavaFormat>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>formatted</id>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration>
            <schemaVersion>1.6</schemaVersion>
            <outputReactorProjects>false</outputReactorProjects>
            <skipNotDeployed>false</skipNotDeployed>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>tools</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <inherited>false</inherited>
              <configuration>
                <rules>
                  <requireJavaVersion>
                    <version>[25,)</version>
                    <message>Quoin is built with JDK 25 or newer: run ./mvnw, which finds one.</message>
                  </requireJavaVersion>
                  <requireMavenVersion>
                    <version>[3.9.6,)</version>
                    <message>Quoin is built with Maven 3.9.6 or newer: run ./mvnw, which brings it.</message>
                  </requireMavenVersion>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <!-- These three run in this order in the install phase, which follows verify. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- All tests, the AOT cache and the packages. -->
      <id>full</id>
      <properties>
        <quoin.unit.tags>any() | none()</quoin.unit.tags>
        <quoin.process.tags>any() | none()</quoin.process.tags>
        <skipITs>false</skipITs>
        <quoin.test.compiler.by-tier>${quoin.test.compiler.light}</quoin.test.compiler.by-tier>
        <quoin.test.compiler.races/>
        <quoin.cache.skip>false</quoin.cache.skip>
        <quoin.packages.skip>false</quoin.packages.skip>
      </properties>
    </profile>
    <profile>
      <!-- With "full", after a plain verify: leaves out the tests and the format check that have already run. -->
      <id>rest</id>
      <properties>
        <quoin.unit.tags>full</quoin.unit.tags>
        <quoin.process.tags>!smoke</quoin.process.tags>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <!-- -DskipTests builds all artifacts. -->
      <id>without-tests</id>
      <activation>
        <property>
          <name>skipTests</name>
        </property>
      </activation>
      <properties>
        <quoin.cache.skip>false</quoin.cache.skip>
        <quoin.packages.skip>false</quoin.packages.skip>
      </properties>
    </profile>
    <profile>
      <!-- The build of ./quoin: plain javac, no test sources, no AOT cache. -->
      <id>quick</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <!-- Test fixtures are not compiled, but Maven still needs their jars to resolve dependencies. -->
        <quoin.empty.jars.skip>false</quoin.empty.jars.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <!-- Without its state, the regular compilation runs again, so the linters see every class later. -->
                <id>forget-linted-classes</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}/maven-status/maven-compiler-plugin/compile/default-compile</directory>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>quick-compile</id>
                <phase>compile</phase>
                <goals>
                  <goal>compile</goal>
                </goals>
                <configuration>
                  <proc>none</proc>
                  <showWarnings>false</showWarnings>
                  <failOnWarning>false</failOnWarning>
                  <compilerArgs combine.self="override"/>
                  <annotationProcessorPaths combine.self="override"/>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>mac</id>
      <activation>
        <os>
          <family>mac</family>
        </os>
      </activation>
      <properties>
        <rocksdb.classifier>osx</rocksdb.classifier>
      </properties>
    </profile>
  </profiles>
</project>
