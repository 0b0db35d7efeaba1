package dev.quoin.benchmarks.report;

import java.util.List;

/** A measured server: its label, its reported version and its flags. */
public record ServerInfo(String label, String version, List<String> flags) {}
