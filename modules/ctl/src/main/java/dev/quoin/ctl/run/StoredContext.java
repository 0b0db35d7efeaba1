package dev.quoin.ctl.run;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flags;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.context.Contexts;
import dev.quoin.ctl.text.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Applies the flags of a stored context. The {@code --context} flag selects the context. If that flag is absent, the
 * current context is used. However, the current context is not used if endpoints were given or if the tool was invoked
 * as etcdctl.
 */
final class StoredContext {
    private StoredContext() {}

    static void apply(Arguments arguments) {
        Flags flags = arguments.flags();
        String named = flags.text("context");
        boolean current = named.isEmpty() && !arguments.program().equals("etcdctl") && !flags.isGiven("endpoints");
        if (named.isEmpty() && !current) {
            return;
        }
        Contexts contexts = new Contexts(Contexts.file());
        try {
            String name = named.isEmpty() ? contexts.current() : named;
            if (name.isEmpty()) {
                return;
            }
            Map<String, List<String>> settings = contexts.get(name);
            if (settings == null) {
                throw ExitException.badArguments(
                        "no context " + name + ": list contexts with contexts list, or create one with contexts set");
            }
            settings.forEach((flag, values) -> {
                if (!flags.isGiven(flag)) {
                    flags.offer(flag, Raw.ofText(String.join(",", values)));
                }
            });
        } catch (IOException e) {
            throw ExitException.badArguments(Raw.ofText(Reason.withFile(e)));
        }
    }
}
