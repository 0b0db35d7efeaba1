package dev.quoin.server.utl;

import dev.quoin.server.plugin.PluginCatalog;
import java.io.PrintStream;

/**
 * The context shared by all tools.
 *
 * @param out receives results
 * @param messages receives diagnostics and progress
 */
record ToolContext(PluginCatalog plugins, PrintStream out, PrintStream messages) {}
