package io.quorate.api.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.Closer;

/** A blocking HTTP/1.1 connection. An interrupt closes it. One thread uses it at a time, but any may close it. */
public final class HttpSocket implements AutoCloseable {
    private static final Http1Config LIMITS =
            Http1Config.custom().setMaxHeaderCount(100).setMaxLineLength(8_192).build();

    private final Socket plain;
    private final InetSocketAddress address;
    private DefaultBHttpClientConnection http;

    HttpSocket(Socket plain) throws IOException {
        this.plain = plain;
        this.address = (InetSocketAddress) plain.getRemoteSocketAddress();
        plain.setTcpNoDelay(true);
        this.http = boundTo(plain);
    }

    private static DefaultBHttpClientConnection boundTo(Socket socket) throws IOException {
        DefaultBHttpClientConnection connection = new DefaultBHttpClientConnection(LIMITS) {
            // The library would close the socket after a failed write, and so drop a response that has arrived.
            @Override
            public void close(CloseMode mode) {}
        };
        connection.bind(socket);
        return connection;
    }

    Socket plain() {
        return plain;
    }

    InetSocketAddress address() {
        return address;
    }

    /** Makes the handshake, and checks that the certificate is for the route's host. */
    public void startTls(HttpRoute route, SSLSocketFactory factory) throws IOException {
        http = boundTo(route.startTls(plain, factory));
    }

    /** Sends a request, and returns the head of its response. */
    public ClassicHttpResponse send(ClassicHttpRequest request) throws IOException {
        try {
            http.sendRequestHeader(request);
            if (request.getEntity() != null) {
                http.sendRequestEntity(request);
            }
            http.flush();
        } catch (IOException | HttpException e) {
            // A server that refuses a request may say why and close, without reading all of it.
            return receiveHead();
        }
        return receiveHead();
    }

    private ClassicHttpResponse receiveHead() throws IOException {
        try {
            while (true) {
                ClassicHttpResponse head = http.receiveResponseHeader();
                if (head == null) {
                    throw new ConnectionClosedException();
                }
                if (head.getCode() >= 200) {
                    return head;
                }
            }
        } catch (HttpException e) {
            throw new IOException("invalid HTTP response", e);
        }
    }

    /** Reads the body of the response to a POST or GET. */
    public byte[] body(ClassicHttpResponse head, int maxBytes) throws IOException {
        try {
            if (MessageSupport.canResponseHaveBody("POST", head)) {
                http.receiveResponseEntity(head);
            }
        } catch (HttpException e) {
            throw new IOException("invalid HTTP response", e);
        }
        HttpEntity entity = head.getEntity();
        byte[] body = entity == null ? new byte[0] : entity.getContent().readNBytes(maxBytes + 1);
        if (body.length > maxBytes) {
            throw new MessageConstraintException("the response exceeds " + maxBytes + " bytes");
        }
        return body;
    }

    /** False if the server has closed the idle connection, or has sent an error that would be read as the next response. */
    public boolean isQuiet() {
        SocketChannel channel = plain.getChannel();
        try {
            channel.configureBlocking(false);
            boolean isQuiet = channel.read(ByteBuffer.allocate(1)) == 0;
            channel.configureBlocking(true);
            return isQuiet;
        } catch (IOException e) {
            return false;
        }
    }

    /** Closes the socket at once, without waiting for the peer. */
    @Override
    public void close() {
        close(plain);
    }

    static void close(Socket socket) {
        Closer.closeQuietly(socket);
    }
}
