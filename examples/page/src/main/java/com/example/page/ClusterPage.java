package com.example.page;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.Pages;
import dev.quoin.api.transport.PagesProvider;
import java.util.Map;

/** Serves a page at {@code /cluster} on every HTTP client port. The browser fetches the data from the JSON API. */
public final class ClusterPage implements PagesProvider {
    private static final String HTML = """
            <!doctype html>
            <meta charset="utf-8">
            <title>{title}</title>
            <h1>{title}</h1>
            <pre id="shown">loading ...</pre>
            <script>
              const ask = path => fetch(path, {method: 'POST', body: '{}'}).then(answer => answer.json());
              const show = async () => {
                const [status, list] = await Promise.all([
                  ask('/v3/maintenance/status'), ask('/v3/cluster/member/list')]);
                const members = list.members.map(member =>
                  `${member.ID === status.leader ? '* ' : '  '}${member.name} ${(member.clientURLs || []).join(' ')}`);
                document.getElementById('shown').textContent =
                  `revision ${status.header.revision}, ${status.dbSize} bytes\\n${members.join('\\n')}`;
              };
              show();
              setInterval(show, 2000);
            </script>
            """;

    @Override
    public String name() {
        return "cluster-page";
    }

    @Override
    public String description() {
        return "A page at /cluster that shows the members.";
    }

    /** Declares the flag {@code --cluster-page-title}. */
    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key("title", ConfigType.TEXT, "Quoin", "The title of the page.")
                .build();
    }

    @Override
    public Pages pages(ConfigValues config, ClientTransportContext context) {
        String title = config.text("title").replace("&", "&amp;").replace("<", "&lt;");
        Page page = Page.of(200, "text/html; charset=utf-8", Map.of(), HTML.replace("{title}", title));
        return path -> path.equals("/cluster") ? (request, answer) -> answer.accept(page) : null;
    }
}
