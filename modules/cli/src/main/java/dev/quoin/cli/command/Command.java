package dev.quoin.cli.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A command with its name, help text, flags, and either an action or subcommands. It is built once and is read-only
 * afterwards.
 */
public final class Command {
    private final String name;
    private final String synopsis;
    private final String summary;
    private String description = "";
    private String example = "";
    private String group = "";
    private @Nullable String unsuggested;
    private @Nullable Action action;
    private @Nullable Command parent;
    private final List<Flag> flags = new ArrayList<>();
    private final List<Flag> inherited = new ArrayList<>();
    private final List<Command> children = new ArrayList<>();

    /**
     * Creates a command.
     *
     * @param synopsis the text that follows the name in the usage line
     */
    public Command(String name, String synopsis, String summary) {
        this.name = name;
        this.synopsis = synopsis;
        this.summary = summary;
    }

    /** Adds flags that apply to this command only. */
    public Command flags(Flag... more) {
        flags.addAll(Arrays.asList(more));
        return this;
    }

    /** Adds flags that apply to this command and its subcommands. */
    public Command inheritedFlags(Flag... more) {
        inherited.addAll(Arrays.asList(more));
        return this;
    }

    /** Adds subcommands. */
    public Command with(Command... more) {
        for (Command child : more) {
            child.parent = this;
            children.add(child);
        }
        return this;
    }

    /** Sets the long description, which replaces the summary in this command's help. */
    public Command describe(String text) {
        description = text;
        return this;
    }

    /** Sets the usage example. */
    public Command example(String text) {
        example = text;
        return this;
    }

    /**
     * Sets the title of the group under which the help lists this command. The help shows the groups in the order in
     * which their titles are first used.
     */
    public Command in(String title) {
        group = title;
        return this;
    }

    /** Excludes the subcommands in the given group from the suggestions for a mistyped name. */
    public Command withoutSuggesting(String title) {
        unsuggested = title;
        return this;
    }

    /** Sets the action. */
    public Command does(Action work) {
        action = work;
        return this;
    }

    public String name() {
        return name;
    }

    public String synopsis() {
        return synopsis;
    }

    public String summary() {
        return summary;
    }

    String description() {
        return description;
    }

    String example() {
        return example;
    }

    String group() {
        return group;
    }

    /** Returns the subcommands that may be suggested for a mistyped name. */
    List<Command> suggested() {
        return childrenByName().stream()
                .filter(child -> !child.group.equals(unsuggested))
                .toList();
    }

    /** Returns the action, or null if this command only groups subcommands. */
    public @Nullable Action action() {
        return action;
    }

    @Nullable
    Command parent() {
        return parent;
    }

    /** Returns the subcommands in the order in which they were added. */
    public List<Command> children() {
        return children;
    }

    /** Returns the subcommands sorted by name. */
    public List<Command> childrenByName() {
        return children.stream().sorted(Comparator.comparing(Command::name)).toList();
    }

    /**
     * Returns {@code --help} and the flags that are declared on this command. The result includes the flags that this
     * command passes down to its subcommands.
     */
    public List<Flag> localFlags() {
        List<Flag> local = new ArrayList<>(flags);
        local.addAll(inherited);
        local.add(new Flag("help", "h", Flag.Type.BOOL, "false", "help for " + name));
        return local;
    }

    /** Returns the flags inherited from ancestor commands, excluding global flags. */
    List<Flag> inheritedFlags() {
        List<Flag> all = new ArrayList<>();
        for (Command above = parent; above != null && above.parent != null; above = above.parent) {
            all.addAll(above.inherited);
        }
        return all;
    }

    /** Returns the flags that apply to every command. */
    public List<Flag> globalFlags() {
        return parent == null ? inherited : parent.globalFlags();
    }

    /** Returns the inherited and global flags. Environment variables can set these flags. */
    public List<Flag> flagsFromAbove() {
        List<Flag> all = inheritedFlags();
        all.addAll(globalFlags());
        return all;
    }

    /** Returns every flag that this command accepts. */
    Collection<Flag> allFlags() {
        Map<String, Flag> all = new LinkedHashMap<>();
        localFlags().forEach(flag -> all.putIfAbsent(flag.name(), flag));
        flagsFromAbove().forEach(flag -> all.putIfAbsent(flag.name(), flag));
        return all.values();
    }

    /** Returns the full command name, starting with the program name. */
    public String path(String program) {
        return parent == null ? program : parent.path(program) + " " + name;
    }
}
