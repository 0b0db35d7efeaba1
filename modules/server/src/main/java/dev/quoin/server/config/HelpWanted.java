package dev.quoin.server.config;

/** The amount of help that a command line requests. */
public enum HelpWanted {
    /** No help. */
    NONE,
    /** The commonly used flags. */
    MAIN,
    /** Every flag of the node and of all plugins. */
    ALL
}
