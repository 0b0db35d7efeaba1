package dev.quoin.server.node;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.UrlAuthority;
import dev.quoin.server.config.ListenUrls;
import dev.quoin.server.config.StartWait;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;

/** Waits until the machine has the addresses on which a member listens. DHCP may assign them after the start. */
final class ListenAddresses {
    private ListenAddresses() {}

    static void await(ListenUrls urls, List<URI> transportUrls) {
        for (List<URI> list :
                List.of(urls.listenPeer(), urls.listenClient(), urls.clientHttp(), urls.metrics(), transportUrls)) {
            for (URI url : list) {
                if (ListenUrl.isOne(url) && !ListenUrl.isUnix(url) && !isAlwaysAssigned(UrlAuthority.host(url))) {
                    StartWait.until(() -> requireAssigned(url));
                }
            }
        }
    }

    private static boolean isAlwaysAssigned(String host) {
        return host.isEmpty() || host.equals("0.0.0.0") || host.equals("::") || UrlAuthority.isLoopback(host);
    }

    /** Binds any port. Unlike the list of interfaces, this also respects {@code ip_nonlocal_bind} and IPv6's probes. */
    private static URI requireAssigned(URI url) {
        String host = UrlAuthority.host(url);
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), 0));
        } catch (UnknownHostException e) {
            throw new StartWait.NotYetException("cannot listen on " + url + ": lookup " + host + ": no such host");
        } catch (BindException e) {
            throw new StartWait.NotYetException("cannot listen on " + url
                    + ": bind: cannot assign requested address; assign it to this machine, or correct the URL");
        } catch (IOException e) {
            // The listener reports any other failure.
        }
        return url;
    }
}
