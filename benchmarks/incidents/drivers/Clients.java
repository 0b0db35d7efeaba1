import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.io.File;
import javax.net.ssl.SSLException;

/** Configures jetcd from the environment variables that {@code users.go} sets. */
final class Clients {
    private Clients() {}

    static ClientBuilder builder(String[] endpoints) throws SSLException {
        ClientBuilder builder = Client.builder().endpoints(endpoints).loadBalancerPolicy("round_robin");
        String certificate = System.getenv("DRIVER_CERTIFICATE");
        if (!certificate.isEmpty()) {
            builder.authority("etcd")
                    .sslContext(tls -> tls.trustManager(new File(System.getenv("DRIVER_CA")))
                            .keyManager(new File(certificate + ".crt"), new File(certificate + ".key")));
        }
        String user = System.getenv("DRIVER_USER");
        if (!user.isEmpty()) {
            builder.user(ByteSequence.from(user, UTF_8))
                    .password(ByteSequence.from(System.getenv("DRIVER_PASSWORD"), UTF_8));
        }
        return builder;
    }
}
