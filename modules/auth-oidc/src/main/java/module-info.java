/** Authentication with OpenID Connect tokens. This plugin provides a service and exports no packages. */
module dev.quoin.auth.oidc {
    requires static com.google.errorprone.annotations;
    requires static org.jspecify;
    requires com.nimbusds.jose.jwt;
    requires dev.quoin.api;
    requires org.slf4j;

    provides dev.quoin.api.auth.AuthProvider with
            dev.quoin.auth.oidc.OidcAuthProvider;
}
