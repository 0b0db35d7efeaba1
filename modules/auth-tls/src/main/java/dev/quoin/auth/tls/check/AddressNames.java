package dev.quoin.auth.tls.check;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Hashtable;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * Looks up all host names of an IP address, in the hosts file and in reverse DNS. This class is needed because Java's
 * own reverse lookup returns only one name. It queries DNS through JNDI, but reads only string attributes, so no
 * objects are deserialized.
 *
 * @param hosts the hosts file
 * @param nameServers a provider URL for the JDK's DNS client, or empty for the system's name servers
 */
@SuppressWarnings("BanJNDI")
record AddressNames(Path hosts, String nameServers) {
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final String TYPE = "PTR";
    /** Timeout of the first attempt, in milliseconds. It doubles for the second attempt. */
    private static final String TIMEOUT = "1000";

    private static final String RETRIES = "2";

    static AddressNames ofSystem() {
        return new AddressNames(Path.of(System.getProperty("jdk.net.hosts.file", "/etc/hosts")), "");
    }

    /**
     * Returns true if any name that the resolver has for the address matches. Names are in lower case, without a
     * trailing dot. Blocks while the name server is silent.
     */
    boolean anyMatch(InetAddress address, Predicate<String> fits) {
        return fits.test(plain(address.getCanonicalHostName()))
                || inDns(address).stream().anyMatch(fits);
    }

    /** Returns the names of the address in the hosts file, without using the network. */
    Stream<String> inHosts(InetAddress address) {
        try {
            return Files.readAllLines(hosts, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> SPACE.split(line.split("#", 2)[0].strip()))
                    .filter(words -> isFor(words[0], address))
                    .flatMap(words -> Arrays.stream(words).skip(1))
                    .map(AddressNames::plain);
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private static boolean isFor(String text, InetAddress address) {
        try {
            return InetAddress.ofLiteral(text).equals(address);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private List<String> inDns(InetAddress address) {
        @SuppressWarnings("JdkObsolete") // JNDI requires a Hashtable
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put("com.sun.jndi.dns.timeout.initial", TIMEOUT);
        environment.put("com.sun.jndi.dns.timeout.retries", RETRIES);
        if (!nameServers.isEmpty()) {
            environment.put(Context.PROVIDER_URL, nameServers);
        }
        try {
            InitialDirContext dns = new InitialDirContext(environment);
            try {
                Attribute found = dns.getAttributes(reversed(address), new String[] {TYPE})
                        .get(TYPE);
                return found == null ? List.of() : texts(found.getAll());
            } finally {
                dns.close();
            }
        } catch (NamingException e) {
            return List.of();
        }
    }

    private static List<String> texts(NamingEnumeration<?> values) throws NamingException {
        Stream.Builder<String> texts = Stream.builder();
        while (values.hasMore()) {
            texts.add(plain(String.valueOf(values.next())));
        }
        return texts.build().toList();
    }

    /** Returns the reverse DNS name of an address, in the in-addr.arpa or ip6.arpa zone. */
    static String reversed(InetAddress address) {
        StringBuilder name = new StringBuilder();
        byte[] bytes = address.getAddress();
        boolean old = address instanceof Inet4Address;
        for (int i = bytes.length - 1; i >= 0; i--) {
            int value = bytes[i] & 0xff;
            if (old) {
                name.append(value).append('.');
            } else {
                name.append(Integer.toHexString(value & 0xf)).append('.');
                name.append(Integer.toHexString(value >>> 4)).append('.');
            }
        }
        return name.append(old ? "in-addr.arpa." : "ip6.arpa.").toString();
    }

    private static String plain(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
