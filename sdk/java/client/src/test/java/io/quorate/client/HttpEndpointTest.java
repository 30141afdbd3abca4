package io.quorate.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the server on a plain socket. */
class HttpEndpointTest {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final ExecutorService caller = Executors.newCachedThreadPool();
    private final HttpEndpoint endpoint = endpoint("http");

    HttpEndpointTest() throws IOException {
        server.setSoTimeout(60_000);
    }

    private HttpEndpoint endpoint(String scheme) {
        URI url = URI.create(scheme + "://127.0.0.1:" + server.getLocalPort() + "/rpc?a=b%20c");
        return new HttpEndpoint(new RpcConnection.Node(url, Optional.of("secret")), 100, Map.of());
    }

    @AfterEach
    void stop() throws IOException {
        caller.shutdownNow();
        server.close();
    }

    private Future<HttpEndpoint.Response> post(HttpEndpoint to) {
        return post(to, "{}".getBytes(US_ASCII), Duration.ofMinutes(1));
    }

    private Future<HttpEndpoint.Response> post(HttpEndpoint to, byte[] json, Duration limit) {
        return caller.submit(() -> to.post(json, "", limit));
    }

    /** Reads a request, answers it, and returns it. */
    private static String answer(Socket socket, String response) throws IOException {
        socket.setSoTimeout(60_000);
        InputStream in = socket.getInputStream();
        StringBuilder request = new StringBuilder();
        while (request.indexOf("{}") < 0) {
            int next = in.read();
            assertThat(next).isNotNegative();
            request.append((char) next);
        }
        socket.getOutputStream().write(response.getBytes(US_ASCII));
        return request.toString();
    }

    @Test
    void aConnectionIsUsedAgainUntilTheServerClosesIt() throws Exception {
        Future<HttpEndpoint.Response> first = post(endpoint);
        try (Socket socket = server.accept()) {
            assertThat(answer(socket, OK))
                    .containsPattern("^POST /rpc\\?a=b%20c&timeoutMillis=\\d{4,5} HTTP/1.1\r\n")
                    .contains("Host: 127.0.0.1:" + server.getLocalPort(), "Authorization: Bearer secret");
            assertThat(first.get().body()).asString(US_ASCII).isEqualTo("ok");

            Future<HttpEndpoint.Response> second = post(endpoint);
            answer(socket, "HTTP/1.1 401 No\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nno\r\n0\r\n\r\n");
            assertThat(second.get().status()).isEqualTo(401);
        }
        Future<HttpEndpoint.Response> third = post(endpoint);
        try (Socket socket = server.accept()) {
            answer(socket, OK);
            assertThat(third.get().status()).isEqualTo(200);
        }
    }

    private static InetAddress loopback(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    private HttpEndpoint named(String url, Map<String, String> environment, InetAddress... addresses) {
        return new HttpEndpoint(
                new RpcConnection.Node(URI.create(url), Optional.empty()), 100, environment, host -> addresses);
    }

    /** Linux drops packets for 127.0.0.2, whose backlog is full, and nothing listens at 127.0.0.3. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeOrItsProxyIsReachedAtItsLastAddress(boolean proxied) throws Exception {
        int port = server.getLocalPort();
        HttpEndpoint named = named(
                proxied ? "http://node.example.org" : "http://localhost:" + port,
                proxied ? Map.of("http_proxy", "localhost:" + port) : Map.of(),
                loopback(2),
                loopback(3),
                server.getInetAddress());
        try (ServerSocket full = new ServerSocket(port, 1, loopback(2));
                Socket first = new Socket(full.getInetAddress(), port);
                Socket second = new Socket(full.getInetAddress(), port)) {
            assertThat(List.of(first, second)).allMatch(Socket::isConnected);
            Future<HttpEndpoint.Response> response = post(named);
            try (Socket socket = server.accept()) {
                answer(socket, OK);
                assertThat(response.get().status()).isEqualTo(200);
            }
        } finally {
            named.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(60)
    void anAddressThatAcceptsAndThenIsSilentOrHangsUpDoesNotGetEveryCall(boolean hangsUp) throws Exception {
        int port = server.getLocalPort();
        FutureTask<Socket> accepted = new FutureTask<>(server::accept);
        new Thread(accepted).start();
        HttpEndpoint named = named("http://localhost:" + port, Map.of(), loopback(2), server.getInetAddress());
        try (ServerSocket broken = new ServerSocket(port, 4_096, loopback(2))) {
            FutureTask<Boolean> closing = new FutureTask<>(() -> {
                while (hangsUp) {
                    broken.accept().close();
                }
                return false;
            });
            new Thread(closing).start();
            while (!accepted.isDone()) {
                assertThatThrownBy(post(named, new byte[0], Duration.ofMillis(200))::get)
                        .hasCauseInstanceOf(IOException.class);
            }
        } finally {
            named.close();
        }
        accepted.get().close();
    }

    @Test
    void aTimeoutAlsoClosesTheIdleConnectionsSinceTheirPeerHasGoneToo() throws Exception {
        byte[] json = "{}".getBytes(US_ASCII);
        List<Future<HttpEndpoint.Response>> concurrent =
                List.of(post(endpoint, json, Duration.ofMinutes(1)), post(endpoint, json, Duration.ofMinutes(1)));
        try (Socket first = server.accept();
                Socket second = server.accept()) {
            answer(first, OK);
            answer(second, OK);
            for (Future<HttpEndpoint.Response> call : concurrent) {
                call.get();
            }
            assertThatThrownBy(post(endpoint, json, Duration.ofMillis(50))::get)
                    .hasCauseInstanceOf(HttpTimeoutException.class);

            Future<HttpEndpoint.Response> next = post(endpoint);
            server.setSoTimeout(20_000); // below the time for which an idle connection is kept
            try (Socket fresh = server.accept()) {
                answer(fresh, OK);
                assertThat(next.get().status()).isEqualTo(200);
            }
        }
    }

    @Test
    void aRequestWithoutAnAnswerIsNeitherRepeatedNorCalledUnsent() throws Exception {
        Future<HttpEndpoint.Response> call = post(endpoint);
        try (Socket socket = server.accept()) {
            answer(socket, "");
        }
        assertThatThrownBy(call::get).cause().isInstanceOf(IOException.class).isNotInstanceOf(ConnectException.class);
    }

    @Test
    void anInterruptEndsTheCallAndItsConnection() throws Exception {
        Future<HttpEndpoint.Response> call = post(endpoint);
        try (Socket socket = server.accept()) {
            answer(socket, "");
            caller.shutdownNow();
            assertThatThrownBy(call::get).hasCauseInstanceOf(InterruptedException.class);
            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    @Test
    void aServerThatReadsNothingCannotHoldAWriteBeyondItsTimeout() {
        assertThatThrownBy(post(endpoint, new byte[64 << 20], Duration.ofMillis(200))::get)
                .hasCauseInstanceOf(HttpTimeoutException.class);
    }

    @Test
    void aRefusalIsReadAlthoughTheServerTakesNoBody() throws Exception {
        byte[] large = Arrays.copyOf("{}".getBytes(US_ASCII), 64 << 20);
        Future<HttpEndpoint.Response> call = post(endpoint, large, Duration.ofMinutes(1));
        try (Socket socket = server.accept()) {
            socket.setTcpNoDelay(true);
            answer(socket, "HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n");
        }
        assertThat(call.get().status()).isEqualTo(413);
    }

    @Test
    void aLookupThatHangsCannotHoldACallBeyondItsTimeout() {
        CompletableFuture<InetAddress[]> found = new CompletableFuture<>();
        RpcConnection.Node node = new RpcConnection.Node("http://localhost:" + server.getLocalPort(), Optional.empty());
        HttpEndpoint named = new HttpEndpoint(node, 100, Map.of(), _ -> found.join());

        assertThatThrownBy(post(named, new byte[0], Duration.ofMillis(50))::get)
                .hasCauseInstanceOf(HttpConnectTimeoutException.class);
        found.complete(new InetAddress[] {server.getInetAddress()});
    }

    @Test
    void endlessHeadersAreRefused() throws Exception {
        Future<HttpEndpoint.Response> call = post(endpoint);
        try (Socket socket = server.accept()) {
            answer(socket, "HTTP/1.1 200 OK\r\n" + "A: b\r\n".repeat(200));
            assertThatThrownBy(call::get).cause().hasMessageContaining("header count");
        }
    }

    @Test
    void httpsNeverFallsBackToPlainText() throws Exception {
        Future<HttpEndpoint.Response> call = post(endpoint("https"));
        try (Socket socket = server.accept()) {
            assertThat(socket.getInputStream().read()).as("a TLS handshake").isEqualTo(22);
            socket.getOutputStream().write(OK.getBytes(US_ASCII));
            assertThatThrownBy(call::get)
                    .cause()
                    .isInstanceOfSatisfying(
                            AccessException.class, e -> assertThat(e.reason()).isEqualTo(AccessException.Reason.TLS));
        }
    }

    @Test
    void aConnectionThatIsClosedDuringTheHandshakeIsNoPermanentFailure() throws Exception {
        Future<HttpEndpoint.Response> call = post(endpoint("https"));
        try (Socket socket = server.accept()) {
            socket.shutdownOutput();
            assertThatThrownBy(call::get).hasCauseInstanceOf(ConnectException.class);
        }
    }

    @Test
    void aResponseMayEndWithItsConnection() throws Exception {
        Future<HttpEndpoint.Response> call = post(endpoint);
        try (Socket socket = server.accept()) {
            answer(socket, "HTTP/1.0 502 Bad Gateway\r\n\r\ndown");
        }
        assertThat(call.get().body()).asString(US_ASCII).isEqualTo("down");
    }

    @Test
    void aTruncatedResponseFailsWithoutATimeout() throws Exception {
        for (String part : List.of(
                "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nok",
                "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n",
                "HTTP/1.1 200 OK\r\nCont",
                "HTT")) {
            Future<HttpEndpoint.Response> call = post(endpoint);
            try (Socket socket = server.accept()) {
                answer(socket, part);
            }
            assertThatThrownBy(call::get)
                    .cause()
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOfAny(ConnectException.class, HttpTimeoutException.class);
        }
    }

    @Test
    void aClosedPortMeansThatNothingWasSent() throws IOException {
        server.close();
        assertThatThrownBy(post(endpoint)::get).hasCauseInstanceOf(ConnectException.class);
    }

    @Test
    void unsolicitedResponseIsNotUsedForTheNextRequest() throws Exception {
        Future<HttpEndpoint.Response> first = post(endpoint);
        try (Socket idle = server.accept()) {
            answer(idle, OK);
            first.get();
            idle.setTcpNoDelay(true);
            idle.getOutputStream().write("HTTP/1.1 408 Timeout\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));

            Future<HttpEndpoint.Response> second = post(endpoint);
            try (Socket fresh = server.accept()) {
                answer(fresh, OK);
                assertThat(second.get().status()).isEqualTo(200);
            }
        }
    }

    @Test
    void aTokenIsSentToNoOtherScheme() {
        assertThatThrownBy(() -> new RpcConnection.Node(URI.create("wss://127.0.0.1/"), Optional.of("secret")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void httpsTakesATrustedCertificateOnlyForItsOwnHost(@TempDir Path directory) throws Exception {
        SSLContext before = SSLContext.getDefault();
        SSLContext context = selfTrusting("127.0.0.1", directory.resolve("keys.p12"));
        HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(context));
        https.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        https.start();
        SSLContext.setDefault(context);
        try {
            Function<String, HttpEndpoint> at = host -> new HttpEndpoint(
                    new RpcConnection.Node(
                            URI.create(
                                    "https://" + host + ":" + https.getAddress().getPort() + "/"),
                            Optional.empty()),
                    1 << 20,
                    Map.of());
            HttpEndpoint right = at.apply("127.0.0.1");
            assertThat(post(right).get().status()).isEqualTo(200);
            byte[] manyRecords = new byte[1 << 20];
            assertThat(post(right, manyRecords, Duration.ofMinutes(1)).get().body())
                    .isEqualTo(manyRecords);
            assertThatThrownBy(post(at.apply("localhost"))::get)
                    .cause()
                    .isInstanceOfSatisfying(
                            AccessException.class,
                            e -> assertThat(e.reason()).isEqualTo(AccessException.Reason.CERTIFICATE));
        } finally {
            SSLContext.setDefault(before);
            https.stop(0);
        }
    }

    private static SSLContext selfTrusting(String address, Path file) throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        List<String> command =
                new ArrayList<>(List.of(keytool, "-keystore", file.toString(), "-ext", "san=ip:" + address));
        command.addAll(List.of("-genkeypair -keyalg EC -dname CN=test -storepass secret".split(" ")));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
