package dev.quoin.ctl.command.migrate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.ctl.client.Endpoint;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.client.WebTls;
import dev.quoin.ctl.run.Run;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/**
 * Detects v2 keys on a running etcd member, so that the operator learns of them before stopping it. This works only if
 * the member serves the v2 API without a login. {@code quoinutl import} checks the member's files in every case.
 */
final class V2Data {
    /** The list of keys starts within the first bytes of the response. */
    private static final int PREFIX_BYTES = 256;

    private V2Data() {}

    static boolean isServedBy(Run run, MemberState member) {
        Endpoint endpoint = Endpoint.of(member.endpoint());
        if (!member.runs(Program.ETCD) || endpoint.socket()) {
            return false;
        }
        boolean secure = endpoint.security() == Endpoint.Security.REQUIRED
                || (endpoint.security() == Endpoint.Security.OPTIONAL
                        && run.config().tls().isWanted());
        try {
            return listsKeys(run, URI.create((secure ? "https://" : "http://") + endpoint.address() + "/v2/keys/"));
        } catch (IOException | TlsException | IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean listsKeys(Run run, URI root) throws IOException, TlsException {
        HttpURLConnection connection =
                WebTls.open(root, run.config().tls(), run.flags().duration("command-timeout"));
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readNBytes(PREFIX_BYTES), ISO_8859_1).contains("\"nodes\":[");
        } finally {
            connection.disconnect();
        }
    }
}
