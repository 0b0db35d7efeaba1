package dev.quoin.tools.project;

import java.util.Locale;

/** An example plugin that a new project can start from. */
enum Example {
    BACKEND_MEMORY("com.example.memory", "memory"),
    BACKEND_SQLITE("com.example.sqlite", "sqlite"),
    AUTH_TOKENS("com.example.tokens", "tokens"),
    AUTH_LDAP("com.example.ldap", "ldap"),
    TRANSPORT_REDIS("com.example.redis", "redis"),
    LOG_FILES("com.example.files", "files"),
    CONSENSUS_SINGLE("com.example.single", "single"),
    ARCHIVE_FLAT("com.example.flat", "flat"),
    PAGE("com.example.page", "cluster-page");

    final String javaPackage;
    final String plugin;

    Example(String javaPackage, String plugin) {
        this.javaPackage = javaPackage;
        this.plugin = plugin;
    }

    /** Returns the name of the example's directory. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
