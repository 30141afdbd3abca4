package io.quorate.apps.abci.process;

import io.quorate.api.net.AddressRace;
import io.quorate.api.net.ConnectAttempt;
import io.quorate.api.net.HostResolver;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an application listens.
 *
 * @param text the value of {@code --app}
 */
public record ApplicationAddress(String text, SocketAddress socket) {
    private static final String TCP = "tcp://";
    private static final String UNIX = "unix://";
    private static final int MAX_PATH_BYTES = 106;
    private static final int PROBE_MILLIS = 1_000;
    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(?:tcp://)?([\\w.-]+|\\[[\\p{XDigit}:.]+]):(\\d{1,5})");

    /**
     * Parses {@code tcp://HOST:PORT} or {@code unix://PATH}. A host's name is resolved at each connection.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static ApplicationAddress parse(String text) {
        if (text.startsWith(TCP) && hostAndPort(text).getPort() > 0) {
            return new ApplicationAddress(text, hostAndPort(text));
        }
        if (!text.startsWith(UNIX) || text.equals(UNIX)) {
            throw new IllegalArgumentException(
                    "expected an address such as tcp://127.0.0.1:26658 or unix:///run/app.sock");
        }
        String path = text.substring(UNIX.length());
        if (path.getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
            throw new IllegalArgumentException("the path of a socket must have at most " + MAX_PATH_BYTES + " bytes");
        }
        return new ApplicationAddress(text, UnixDomainSocketAddress.of(path));
    }

    /**
     * Parses {@code HOST:PORT}, with or without {@code tcp://}, and does not resolve it.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static InetSocketAddress hostAndPort(String text) {
        Matcher parts = HOST_AND_PORT.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
            throw new IllegalArgumentException("expected HOST:PORT, with a port of at most 65535");
        }
        return InetSocketAddress.createUnresolved(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    /**
     * Makes sure that the adapter will reach the process that it starts next, and not one that may hold a part of a
     * block. Deletes the socket file of an application that was killed.
     */
    void requireFree() {
        if (isServed(HostResolver.SYSTEM)) {
            throw OperatorException.failure("another process listens at --app " + text
                    + ": end it, choose another address, or leave out --run");
        }
        if (socket instanceof UnixDomainSocketAddress unix && Files.exists(unix.getPath())) {
            Path file = unix.getPath();
            FileErrors.explain(
                    "cannot delete the old socket " + file, () -> isSocket(file) && Files.deleteIfExists(file));
        }
    }

    private static boolean isSocket(Path file) throws IOException {
        return ((int) Files.getAttribute(file, "unix:mode") & 0xf000) == 0xc000; // S_ISSOCK
    }

    boolean isServed(HostResolver resolver) {
        try {
            if (socket instanceof InetSocketAddress tcp) {
                new AddressRace()
                        .connect(
                                resolver.resolve(tcp.getHostString(), tcp.getPort()),
                                ConnectAttempt.ofSocket(PROBE_MILLIS))
                        .join()
                        .connection()
                        .close();
            } else {
                SocketChannel.open(socket).close();
            }
            return true;
        } catch (IOException | CompletionException e) {
            return false;
        }
    }
}
