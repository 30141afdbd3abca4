package io.quorate.network.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslContext;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server and a client on a machine without BoringSSL, with the options of {@code config/jvm.options}. They run in a
 * process of their own, because Java reads these options only once.
 */
@Tag("full")
class JavaTlsTest {
    @Test
    void aChainOfFourRsa4096CertificatesWorksWithResumptionButWithoutRenegotiationOrNamesOfAuthorities(
            @TempDir Path directory) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(serverOptions());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Dio.netty.handler.ssl.noOpenSsl=true"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Story.class.getName()));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(output))
                .containsSubsequence(
                        "server: JdkSslServerContext",
                        "TLSv1.3: HTTP/1.1 200 OK, resumed: false",
                        "TLSv1.3: HTTP/1.1 200 OK, resumed: true",
                        "TLSv1.2: HTTP/1.1 200 OK, resumed: false",
                        "TLSv1.2: HTTP/1.1 200 OK, resumed: true",
                        "renegotiated: false",
                        "a malformed name of an authority was ignored: true");
    }

    private static List<String> serverOptions() throws IOException {
        List<String> options = new ArrayList<>();
        boolean applies = false;
        for (String line : Files.readAllLines(Path.of("..", "config", "jvm.options"))) {
            if (line.startsWith("[")) {
                applies = line.equals("[all]") || line.equals("[server]");
            } else if (applies && line.startsWith("-")) {
                options.add(line);
            }
        }
        return options;
    }

    /** Starts a server, calls it, and prints what happened. */
    record Story(ServerCertificate certificate) implements HttpService {
        private static final int HANDSHAKE_RECORD = 22;
        private static final short CERTIFICATE_AUTHORITIES = 47;

        public static void main(String[] arguments) throws Exception {
            Story story = new Story(ServerCertificate.parse(StoredPem.read("rsa-chain"), StoredPem.read("rsa-pkcs1")));
            System.out.println(
                    "server: " + story.certificate.context().getClass().getSimpleName());
            try (HttpServer.Listening server = HttpServer.start(
                    "test",
                    1,
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    HttpLimits.DEFAULT,
                    HttpServer.Port.RPC,
                    new LimitTree(Clocks.system()),
                    story)) {
                for (String version : List.of("TLSv1.3", "TLSv1.2")) {
                    Client client = new Client(story.certificate, version);
                    client.call(server.address());
                    client.call(server.address());
                }
                System.out.println(
                        "renegotiated: " + new Client(story.certificate, "TLSv1.2").renegotiates(server.address()));
                try (Socket socket = new Socket(
                        server.address().getAddress(), server.address().getPort())) {
                    socket.getOutputStream().write(helloWithAMalformedAuthority());
                    System.out.println("a malformed name of an authority was ignored: "
                            + (socket.getInputStream().read() == HANDSHAKE_RECORD));
                }
            }
        }

        /** Java's own ClientHello with one more extension (RFC 8446, sections 4.1.2 and 4.2.4). */
        private static byte[] helloWithAMalformedAuthority() throws GeneralSecurityException, IOException {
            SSLEngine engine = SSLContext.getDefault().createSSLEngine();
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(1 << 15);
            engine.wrap(ByteBuffer.allocate(0), hello);
            int before = hello.position();
            hello.putShort(CERTIFICATE_AUTHORITIES)
                    .putShort((short) 7)
                    .putShort((short) 5)
                    .putShort((short) 3);
            hello.put("bad".getBytes(US_ASCII));
            int added = hello.position() - before;

            int sessionId = 43;
            int suites = sessionId + 1 + hello.get(sessionId);
            int compression = suites + 2 + hello.getShort(suites);
            int extensions = compression + 1 + hello.get(compression);
            for (int length : new int[] {3, 7, extensions}) { // of the record, the message and the extensions
                hello.putShort(length, (short) (hello.getShort(length) + added));
            }
            byte[] bytes = new byte[hello.flip().remaining()];
            hello.get(bytes);
            return bytes;
        }

        @Override
        public Optional<HttpAnswer> refuse(HttpHead head) {
            return Optional.empty();
        }

        @Override
        public Optional<SslContext> tls() {
            return Optional.of(certificate.context());
        }

        @Override
        public CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body) {
            return CompletableFuture.completedFuture(HttpAnswer.text(HttpResponseStatus.OK, "fine"));
        }
    }

    /** Trusts the chain's root. A connection has resumed a session if the client had no chain to check. */
    private static final class Client implements X509TrustManager {
        private final X509TrustManager trust;
        private final SSLContext context = SSLContext.getInstance("TLS");
        private final String version;
        private boolean checked;

        Client(ServerCertificate server, String version) throws GeneralSecurityException, IOException {
            KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
            roots.load(null, null);
            roots.setCertificateEntry("root", server.chain().get(3));
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(roots);
            this.trust = (X509TrustManager) factory.getTrustManagers()[0];
            this.version = version;
            context.init(null, new TrustManager[] {this}, null);
        }

        void call(InetSocketAddress server) throws IOException {
            checked = false;
            try (SSLSocket socket = connect(server)) {
                System.out.println(version + ": " + statusLine(socket) + ", resumed: " + !checked);
            }
        }

        boolean renegotiates(InetSocketAddress server) throws IOException {
            try (SSLSocket socket = connect(server)) {
                socket.startHandshake();
                try {
                    socket.startHandshake();
                    return statusLine(socket).contains("200");
                } catch (IOException refused) {
                    return false;
                }
            }
        }

        private SSLSocket connect(InetSocketAddress server) throws IOException {
            SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(server.getAddress(), server.getPort());
            socket.setEnabledProtocols(new String[] {version});
            return socket;
        }

        private static String statusLine(SSLSocket socket) throws IOException {
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII)
                    .lines()
                    .findFirst()
                    .orElse("");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checked = true;
            trust.checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return trust.getAcceptedIssuers();
        }
    }
}
