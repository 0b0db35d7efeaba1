/** TLS certificates for listeners and peer connections. This plugin provides a service and exports no packages. */
module dev.quoin.auth.tls {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires java.naming;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.slf4j;

    provides dev.quoin.api.auth.AuthProvider with
            dev.quoin.auth.tls.TlsAuthProvider;
}
