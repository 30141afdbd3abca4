package io.quorate.network.p2p;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.NodeCertificate;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.Tls;
import io.quorate.protocol.types.PeerId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** A peer that sends arbitrary bytes over TLS. It reads only when the test tells it to. */
final class RawPeer implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;

    private final NodeKey key;
    private final Socket tcp = new Socket() {
        @Override
        public void shutdownOutput() {} // see closeNotify
    };
    private final SSLSocket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    RawPeer(int number, InetSocketAddress to) throws IOException {
        this(number, to, new String[] {Tls.PEER_PROTOCOL});
    }

    RawPeer(int number, InetSocketAddress to, String[] protocols) throws IOException {
        this.key = TestPeer.key(number);
        tcp.setReceiveBufferSize(64 * 1024);
        tcp.connect(to, TIMEOUT_MS);
        this.socket = (SSLSocket) context(NodeCertificate.of(key))
                .getSocketFactory()
                .createSocket(tcp, to.getHostString(), to.getPort(), true);
        socket.setEnabledProtocols(new String[] {Tls.VERSION});
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.startHandshake();
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(socket.getOutputStream());
    }

    PeerId id() {
        return key.peerId();
    }

    /** Completes the handshake. */
    RawPeer handshake() throws IOException {
        Identity own = new Identity(key, TestPeer.CHAIN, SignatureSchemes.ed25519(), Optional.empty());
        send(FrameKind.HELLO, Hello.of(own, 1, 1, "raw", "raw").encode());
        while (read() != FrameKind.ACCEPT) {
            // the node's hello comes first
        }
        send(FrameKind.ACCEPT, new byte[0]);
        return this;
    }

    void send(FrameKind kind, byte[] content) throws IOException {
        send(ByteBuffer.allocate(Frame.HEADER_BYTES + content.length)
                .putInt(1 + content.length)
                .put((byte) kind.code())
                .put(content)
                .array());
    }

    void send(byte[] bytes) throws IOException {
        out.write(bytes);
        out.flush();
    }

    /** Ends what this peer sends by TLS, but leaves the TCP connection open. */
    void closeNotify() throws IOException {
        socket.shutdownOutput();
    }

    /** Reads the next frame and returns its kind. */
    FrameKind read() throws IOException {
        int length = in.readInt();
        FrameKind kind = FrameKind.ofCode(in.readUnsignedByte());
        in.readFully(new byte[length - 1]);
        return kind;
    }

    /** Reads until the node closes the connection, and returns the kind of the last frame. */
    Optional<FrameKind> readToTheEnd() {
        Optional<FrameKind> last = Optional.empty();
        try {
            while (true) {
                last = Optional.of(read());
            }
        } catch (java.net.SocketTimeoutException e) {
            throw new AssertionError("the node did not close the connection", e);
        } catch (IOException e) {
            return last;
        }
    }

    /** Reads past TLS until the connection ends, and tells whether it ended with a TCP reset. */
    boolean isReset() throws IOException {
        try {
            tcp.getInputStream().transferTo(OutputStream.nullOutputStream());
            return false;
        } catch (SocketException e) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private static SSLContext context(NodeCertificate own) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("own", own.privateKey(), new char[0], new Certificate[] {own.certificate()});
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance(Tls.VERSION);
            context.init(keys.getKeyManagers(), new TrustManager[] {new TrustAll()}, new SecureRandom());
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class TrustAll extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
