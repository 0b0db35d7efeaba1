# docs/developers/dependencies.md explains how to review these updates.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/*]
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    open-pull-requests-limit: 10
    groups:
      netty:
        patterns: ["io.netty:*"]
      linters:
        patterns: ["com.google.errorprone:*", "com.uber.nullaway:*", "com.palantir.javaformat:*", "com.diffplug.spotless:*"]
      libraries:
        # A library that writes stored data gets a pull request of its own.
        exclude-patterns: ["org.rocksdb:*", "org.lmdbjava:*", "org.mapdb:*", "at.yawk.lz4:*", "com.github.luben:*", "com.google.protobuf:*"]
        update-types: [minor, patch]
    ignore:
      - dependency-name: "dev.quoin:*"
      # MapDB requires version 10.
      - dependency-name: "org.eclipse.collections:*"
        update-types: ["version-update:semver-major"]
      # Plugin projects inherit JUnit from quoin-junit.
      - dependency-name: "org.junit*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: gomod
    # tests/clients/go tests an older etcd client, and benchmarks/kine pins the kine that the manual has measured.
    directories: [/benchmarks/incidents, /benchmarks/requests, /tests/clients/collector, /tests/validator]
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      go:
        patterns: ["*"]

  - package-ecosystem: pip
    directory: /docs/site
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      site:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      actions:
        patterns: ["*"]
