package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses arguments with the syntax of Go's {@code flag} package, as etcd does. A flag starts with one or two dashes,
 * and takes its value as {@code --x=y} or {@code --x y}. A boolean flag stands alone or takes its value after
 * {@code =}. If a flag is repeated, the last value wins.
 */
public final class CommandLine {
    private final FlagTable table;
    private final Map<String, String> texts = new LinkedHashMap<>();
    /** Feature gates that were set through legacy flags. */
    private final List<String> gates = new ArrayList<>();

    private final Map<String, String> removedFlags = new LinkedHashMap<>();

    private HelpWanted help = HelpWanted.NONE;

    private CommandLine(FlagTable table) {
        this.table = table;
    }

    /**
     * Parses arguments.
     *
     * @throws UsageException if etcd would exit with code 2
     * @throws ConfigException if etcd would exit with code 1
     */
    public static CommandLine parse(List<String> arguments, FlagTable table) {
        CommandLine line = new CommandLine(table);
        int at = 0;
        while (at < arguments.size() && line.help == HelpWanted.NONE) {
            at = line.parseArgument(arguments, at);
        }
        if (!line.gates.isEmpty()) {
            line.texts.merge(LegacyFlags.GATES_FLAG, String.join(",", line.gates), LegacyFlags::joinGates);
        }
        return line;
    }

    /** Returns the given values by flag name. */
    public Map<String, String> texts() {
        return texts;
    }

    /** Returns the flags on this command line that etcd no longer supports, each with an explanation. */
    Map<String, String> removedFlags() {
        return removedFlags;
    }

    /** Returns the kind of help that was requested. Arguments after a help flag are not parsed. */
    public HelpWanted help() {
        return help;
    }

    private int parseArgument(List<String> arguments, int at) {
        String argument = arguments.get(at);
        if (argument.length() < 2 || argument.charAt(0) != '-' || argument.equals("--")) {
            notAFlag(argument.equals("--") ? (at + 1 < arguments.size() ? arguments.get(at + 1) : null) : argument);
            return at + 1;
        }
        String body = argument.substring(argument.startsWith("--") ? 2 : 1);
        if (body.startsWith("-") || body.startsWith("=")) {
            throw new UsageException("bad flag syntax: " + argument);
        }
        int equals = body.indexOf('=');
        String name = LegacyFlags.currentName(equals < 0 ? body : body.substring(0, equals));
        String value = equals < 0 ? null : body.substring(equals + 1);
        String gate = LegacyFlags.gate(name);
        if (gate != null) {
            gates.add(gate + "=" + (value == null ? "true" : value));
            return at + 1;
        }
        Flag flag = table.find(name);
        if (flag != null) {
            boolean takesNext = value == null && !flag.isBoolean();
            if (takesNext && at + 1 == arguments.size()) {
                throw new UsageException("flag needs an argument: -" + name);
            }
            put(flag, takesNext ? arguments.get(at + 1) : value == null ? "true" : value);
            return takesNext ? at + 2 : at + 1;
        }
        return parseOtherFlag(name, value, arguments, at);
    }

    private void notAFlag(@Nullable String argument) {
        if ("gateway".equals(argument) || "grpc-proxy".equals(argument)) {
            throw new ConfigException("Quoin has no \"" + argument + "\" command: run etcd's own \"etcd " + argument
                    + " start\" with --endpoints set to the client URLs of the Quoin members");
        }
        if (argument != null) {
            throw new ConfigException("\"" + argument + "\" is not a valid flag");
        }
    }

    private int parseOtherFlag(String name, @Nullable String value, List<String> arguments, int at) {
        if (name.equals("help") || name.equals("h")) {
            String what = value == null && at + 1 < arguments.size() ? arguments.get(at + 1) : value;
            help = "all".equals(what) ? HelpWanted.ALL : HelpWanted.MAIN;
            return at + 1;
        }
        if (name.equals("version") && "false".equals(value)) {
            return at + 1;
        }
        RemovedFlag removed = RemovedFlags.find(name);
        if (removed != null) {
            boolean takesNext = value == null && !removed.isBoolean() && at + 1 < arguments.size();
            removed.check("--" + name, takesNext ? arguments.get(at + 1) : value == null ? "" : value);
            removedFlags.put("--" + name, removed.instead());
            return takesNext ? at + 2 : at + 1;
        }
        EtcdFlag known = EtcdFlags.find(name);
        if (known == null) {
            throw new UsageException("flag provided but not defined: -" + name);
        }
        boolean takesNext = value == null && !known.isBoolean() && at + 1 < arguments.size();
        known.check("--" + name, takesNext ? arguments.get(at + 1) : value == null ? "true" : value);
        return takesNext ? at + 2 : at + 1;
    }

    private void put(Flag flag, String text) {
        try {
            texts.put(flag.name(), flag.read(text));
        } catch (ConfigException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
