package dev.quoin.auth.tls.check;

import java.security.cert.X509Certificate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Extracts the common name from a certificate's subject. etcd uses the common name as the user name. */
public final class CommonName {
    private static final Logger LOG = LoggerFactory.getLogger(CommonName.class);

    private CommonName() {}

    /** Returns the common name, or an empty string if there is none. If there are several, the last wins, as in Go. */
    public static String of(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        try {
            // The subject string lists the name components in reverse order, compared with the certificate. getRdns()
            // restores the certificate's order. Iterate backward, so that the last common name wins.
            for (Rdn part : new LdapName(subject).getRdns().reversed()) {
                if (part.getType().equalsIgnoreCase("CN") && part.getValue() instanceof String text) {
                    return text;
                }
            }
        } catch (InvalidNameException e) {
            LOG.atDebug().addKeyValue("subject", subject).log("cannot parse the certificate subject");
        }
        return "";
    }
}
