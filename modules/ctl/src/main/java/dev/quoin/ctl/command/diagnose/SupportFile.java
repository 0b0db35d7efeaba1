package dev.quoin.ctl.command.diagnose;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.api.support.PrivateFiles;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.command.cost.CostReader;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.ctl.run.MemberPage;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the file for a vendor. It is plain JSON, so that an operator can read it before sending it. It has only
 * sources that hold no secrets or values: cost tables, statuses, and the pages that members serve without a login.
 */
final class SupportFile {
    private static final int MAX_PAGE_BYTES = 4 << 20;

    private SupportFile() {}

    /** Creates the file, which must not exist. All lists are in the order of {@code members}. */
    static void write(
            Run run,
            Path file,
            Report report,
            List<Member> members,
            List<Optional<StatusResponse>> statuses,
            List<MemberCosts> costs)
            throws IOException {
        List<Map<String, Object>> pages = CostReader.ofEach(members, member -> pages(run, member));
        try (Writer out = Channels.newWriter(
                PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), UTF_8)) {
            out.write("{\"report\":" + Display.json(report.lines()) + ",\n\"diagnosis\":"
                    + Display.json(report.fields()));
            out.write(",\n\"members\":[");
            for (int i = 0; i < members.size(); i++) {
                Map<String, Object> member = new LinkedHashMap<>(fields(members.get(i)));
                statuses.get(i).ifPresent(status -> member.put("status", fields(status)));
                member.putAll(pages.get(i));
                member.put("minutes", value(costs.get(i).minutes()));
                out.write((i == 0 ? "\n" : ",\n") + Display.json(member));
            }
            out.write("\n]}\n");
        }
    }

    private static Map<String, Object> pages(Run run, Member member) {
        Map<String, Object> pages = new LinkedHashMap<>();
        if (member.getClientURLsCount() > 0) {
            for (String path : List.of("/version", "/debug/vars", "/metrics")) {
                String page = MemberPage.read(run, Raw.ofText(member.getClientURLs(0)), path, MAX_PAGE_BYTES);
                pages.put(path, Raw.text(page));
            }
        }
        return pages;
    }

    private static Map<String, Object> fields(Message message) {
        Map<String, Object> fields = new LinkedHashMap<>();
        message.getAllFields().forEach((field, value) -> {
            boolean isId = value instanceof Long && field.getName().matches("(?i)(.*_)?id|leader");
            fields.put(field.getName(), isId ? Long.toHexString((Long) value) : value(value));
        });
        return fields;
    }

    private static Object value(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(SupportFile::value).toList();
            case Message message -> fields(message);
            case ByteString bytes -> Display.text(bytes);
            case String text -> Display.text(text);
            default -> value;
        };
    }
}
