package dev.quoin.server.plugin;

import dev.quoin.api.config.ConfigException;
import java.nio.file.Path;
import java.util.ServiceConfigurationError;

/** Builds a one-line error that describes a plugin failure and its remedy. */
final class PluginFault {
    private static final String OTHER_API =
            "it is incompatible with this version of Quoin: use a version of the plugin that was built for it";

    private PluginFault() {}

    /** Returns the error for a failure while loading or calling a plugin's classes. */
    static ConfigException of(Path plugin, Throwable thrown) {
        return new ConfigException("plugin " + plugin + " cannot be used: " + why(thrown));
    }

    private static String why(Throwable thrown) {
        boolean wrapped = thrown instanceof ServiceConfigurationError || thrown instanceof ExceptionInInitializerError;
        if (wrapped && thrown.getCause() != null) {
            return why(thrown.getCause());
        }
        return switch (thrown) {
            case UnsatisfiedLinkError library ->
                "cannot load a native library: " + line(library) + ": put one for " + System.getProperty("os.name")
                        + " on " + System.getProperty("os.arch") + " where the plugin looks for it";
            // Match the error only if its message is just a class name. The message "Could not initialize class" does
            // not mean that the class is missing, but that its initialization failed earlier.
            case NoClassDefFoundError missing
            when line(missing).indexOf(' ') < 0 ->
                "class " + line(missing).replace('/', '.')
                        + " is missing: add the jar that contains it to the plugin's directory";
            case IncompatibleClassChangeError other -> line(other) + ": " + OTHER_API;
            case ServiceConfigurationError listed -> line(listed);
            default ->
                "it failed with " + thrown.getClass().getName() + ": " + line(thrown)
                        + ": remove it, or contact its vendor";
        };
    }

    private static String line(Throwable thrown) {
        return String.valueOf(thrown.getMessage()).lines().findFirst().orElse("");
    }
}
