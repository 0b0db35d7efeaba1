package dev.quoin.server.discovery;

import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import javax.naming.CommunicationException;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * Looks up SRV records with the JDK's DNS client. It queries the system's name servers, or those listed in
 * {@code java.naming.provider.url}. Only string attributes are read, so JNDI deserializes no objects.
 */
@SuppressWarnings("BanJNDI")
final class SrvRecords {
    private static final String FACTORY = "com.sun.jndi.dns.DnsContextFactory";
    private static final String TYPE = "SRV";
    /** Timeout of the first attempt in milliseconds. It doubles with each retry. */
    private static final String TIMEOUT = "1000";

    private static final String RETRIES = "3";

    private SrvRecords() {}

    /** The address of a service. The host has no trailing dot. */
    record Target(String host, int port) {}

    /**
     * Looks up a name, using the search list.
     *
     * @throws NamingException if there are no records or no server responds
     */
    static List<Target> find(String name, SearchList search) throws NamingException {
        NamingException failure = new NamingException("no SRV records");
        for (String whole : search.namesFor(name)) {
            try {
                return find(whole);
            } catch (CommunicationException e) {
                // An unresponsive server would not resolve the other names either.
                throw e;
            } catch (NamingException e) {
                failure = whole.equals(name + ".") ? e : failure;
            }
        }
        throw failure;
    }

    @SuppressWarnings("JdkObsolete") // JNDI requires a Hashtable.
    private static List<Target> find(String name) throws NamingException {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, FACTORY);
        environment.put("com.sun.jndi.dns.timeout.initial", TIMEOUT);
        environment.put("com.sun.jndi.dns.timeout.retries", RETRIES);
        InitialDirContext dns = new InitialDirContext(environment);
        try {
            Attribute found = dns.getAttributes(name, new String[] {TYPE}).get(TYPE);
            if (found == null) {
                throw new NamingException("no SRV records");
            }
            return targets(found.getAll());
        } finally {
            dns.close();
        }
    }

    private static List<Target> targets(NamingEnumeration<?> values) throws NamingException {
        List<Target> targets = new ArrayList<>();
        while (values.hasMore()) {
            // The fields of an SRV record are priority, weight, port and target.
            String[] parts = String.valueOf(values.next()).split(" ", -1);
            String host = parts[3];
            targets.add(new Target(
                    host.endsWith(".") ? host.substring(0, host.length() - 1) : host, Integer.parseInt(parts[2])));
        }
        return targets;
    }
}
