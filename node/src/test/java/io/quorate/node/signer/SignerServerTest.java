package io.quorate.node.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.LogCapture;
import io.quorate.network.Loopbacks;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeCertificate;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.node.cluster.Await;
import io.quorate.node.config.Chains;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.runtime.FileTrees;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The daemon and its clients, over TLS on loopback. */
@Timeout(120)
class SignerServerTest {
    private static final ChainId CHAIN = Chains.load("local4").chain();
    private static final NodeKey NODE = NodeKey.of(DevelopmentKeys.ALICE.node().seed());
    private static final NodeKey SPARE = NodeKey.of(DevelopmentKeys.BOB.node().seed());
    private static final NodeKey STRANGER =
            NodeKey.of(DevelopmentKeys.EVE.node().seed());
    private static final VoteSubject NULLIFY = VoteSubject.nullify(Round.of(1, 1));

    @TempDir
    Path directory;

    private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    private final ConsensusKeyring keyring = ConsensusKeyring.fixed(Optional.empty());
    private final List<SignerClient> clients = new ArrayList<>();
    private SignatureScheme scheme = SignatureSchemes.ed25519();
    private SignerHome home;
    private SignerServer server;

    private void start() {
        home = new SignerHome(directory);
        home.generate("first", CHAIN, scheme);
        listen(0);
    }

    private void listen(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        server = SignerServer.start(
                home,
                CHAIN,
                Set.of(NODE.peerId(), SPARE.peerId()),
                new InetSocketAddress(loopback, port),
                new InetSocketAddress(loopback, 0));
    }

    private SignerClient connect(NodeKey node, PeerId pinned) {
        SignerClient client = SignerClient.start(
                Multiaddr.of(InetAddress.getLoopbackAddress(), server.port()).withPeer(pinned),
                node,
                CHAIN,
                scheme,
                keyring,
                inputs::offer);
        clients.add(client);
        return client;
    }

    @AfterEach
    void stop() {
        clients.forEach(SignerClient::close);
        server.close();
    }

    private SigningRequest vote(VoteSubject subject) {
        return new SigningRequest.OfVote(home.publicKey("first"), subject, Optional.empty());
    }

    private static void awaitProblem(SignerClient client, NodeSigning state, String detail)
            throws InterruptedException {
        Await.until(
                detail,
                () -> client.problem().toString(),
                () -> client.problem()
                        .filter(problem ->
                                problem.state() == state && problem.detail().contains(detail))
                        .isPresent());
    }

    private String get(String path) throws Exception {
        HttpResponse<String> response = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.httpPort() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    static List<String> schemes() {
        return SignatureSchemes.IDS;
    }

    @ParameterizedTest
    @MethodSource("schemes")
    @Tag("full")
    void everySchemeSignsAndRepeatsItsAnswerAfterARestart(String id) throws Exception {
        scheme = SignatureSchemes.byId(id).orElseThrow();
        start();
        connect(NODE, home.peerId());
        assertThat(inputs.take()).isInstanceOf(Input.SignerOpened.class);
        keyring.request(vote(NULLIFY));
        Input.Signed signed = (Input.Signed) inputs.take();

        server.close();
        listen(server.port());

        assertThat(((Input.SignerOpened) inputs.take()).keys().get(0).votes())
                .extracting(Vote::signature)
                .containsExactly(signed.signature());
        keyring.request(vote(NULLIFY));
        assertThat(inputs.take()).isEqualTo(signed);
    }

    @Test
    void theSignerIsFoundBehindASilentAddressAndAnotherSigner(@TempDir Path elsewhere) throws Exception {
        start();
        SignerHome other = new SignerHome(elsewhere);
        other.generate("first", CHAIN, scheme);
        InetAddress third = Loopbacks.address(3);
        try (Loopbacks loopbacks = new Loopbacks();
                SignerServer wrong = SignerServer.start(
                        other,
                        CHAIN,
                        Set.of(NODE.peerId()),
                        new InetSocketAddress(third, server.port()),
                        new InetSocketAddress(third, 0))) {
            loopbacks.dropPackets(2, server.port());
            clients.add(SignerClient.start(
                    Multiaddr.parse("/dns4/signer.example/tcp/" + wrong.port()).withPeer(home.peerId()),
                    Loopbacks.resolving(2, 3, 1),
                    NODE,
                    CHAIN,
                    scheme,
                    keyring,
                    inputs::offer));

            assertThat(((Input.SignerOpened) inputs.take()).keys().get(0).key()).isEqualTo(home.publicKey("first"));
        }
    }

    @Test
    void aSpareTakesOverAndItsConflictIsRefusedLoggedAndCounted() throws Exception {
        start();
        assertThat(get("/health")).startsWith("503 no node is served");
        SignerClient first = connect(NODE, home.peerId());
        inputs.take();
        keyring.request(vote(NULLIFY));
        inputs.take();
        assertThat(get("/health")).startsWith("200");
        SignerClient spare = connect(SPARE, home.peerId());
        awaitProblem(spare, NodeSigning.SIGNER_BUSY, NODE.peerId().text());
        first.close();
        inputs.take();

        try (LogCapture log = new LogCapture("quorate.signer")) {
            keyring.request(vote(VoteSubject.finalize(NULLIFY.round(), View.ZERO, new BlockId(CHAIN.hash()))));
            awaitProblem(spare, NodeSigning.SIGNER_REFUSES, "contradicts the nullify 1/1");
            assertThat(get("/health")).startsWith("503 refused finalize 1/1");
            assertThat(log.lines()).anyMatch(line -> line.contains("refused node " + SPARE.peerId() + " (conflict)"));
        }
        assertThat(get("/metrics"))
                .contains(
                        "signer_refusals_total{cause=\"conflict\"} 1",
                        "signer_signing_seconds_count 1",
                        "signer_serving 1");
    }

    @Test
    void aJournalThatLostVotesByTruncationIsRefused() throws Exception {
        start();
        server.close();
        Path file;
        try (SignerJournal journal = home.journal("first", CHAIN)) {
            file = journal.base().journal().resolve("current");
            Vote vote = new Vote(NULLIFY, new ValidatorIndex(0), NODE.sign(new byte[1]));
            while (!journal.file().isFull()) {
                Collections.nCopies(1_000, new SigningJournal.Entry.Signed(vote))
                        .forEach(journal.file()::append);
                journal.file().sync();
            }
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(3 << 19);
        }

        assertThatThrownBy(() -> listen(0)).hasMessageContaining("is damaged");
    }

    @Test
    void theSignerStartsAgainAfterKubernetesGaveItsVolumeToAGroup() throws Exception {
        start();
        server.close();
        FileTrees.applyFsGroup(directory);

        assertThatCode(() -> listen(0)).doesNotThrowAnyException();
    }

    /** No restart can mend these, so the exit status must be the one after which systemd gives up. */
    @Test
    void aJournalOfAnotherChainOrKeyEndsTheSignerWithStatusTwo() throws Exception {
        start();
        server.close();
        home.generate("second", Chains.load("local").chain(), scheme);
        assertThatThrownBy(() -> listen(0))
                .hasMessageContaining("belongs to chain")
                .isInstanceOfSatisfying(
                        OperatorException.class, e -> assertThat(e.exitStatus()).isEqualTo(2));

        Files.copy(
                directory.resolve("keys/second/journal.id"),
                directory.resolve("keys/first/journal.id"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> home.journal("first", CHAIN))
                .hasMessageContaining("has id")
                .isInstanceOfSatisfying(
                        OperatorException.class, e -> assertThat(e.exitStatus()).isEqualTo(2));
    }

    @Test
    void bothSidesAcceptOnlyPinnedKeys() throws Exception {
        start();
        awaitProblem(connect(STRANGER, home.peerId()), NodeSigning.SIGNER_REFUSES, "--node " + STRANGER.peerId());
        awaitProblem(connect(NODE, STRANGER.peerId()), NodeSigning.SIGNER_ABSENT, "not the one in --signer");
        assertThat(inputs).isEmpty();
    }

    /**
     * Records may also carry nothing at all, such as key updates, and still take the time of the signer's only loop.
     */
    @Test
    void anUnknownNodeIsCutOffByTheLengthOfItsRecordsAndNotOfTheirContent() throws Exception {
        start();
        byte[] call = ByteBuffer.allocate(Integer.BYTES + 128).putInt(128).array();

        assertThat(strangerGetsAReply(call, call.length)).isTrue();
        assertThat(strangerGetsAReply(call, 1)).isFalse();
    }

    private boolean strangerGetsAReply(byte[] call, int bytesPerRecord) throws Exception {
        NodeCertificate own = NodeCertificate.of(STRANGER);
        JdkSslContext tls = (JdkSslContext) SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .keyManager(own.privateKey(), own.certificate())
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .build();
        try (Socket socket =
                tls.context().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.port())) {
            for (int sent = 0; sent < call.length; sent += bytesPerRecord) {
                socket.getOutputStream().write(call, sent, bytesPerRecord);
            }
            return socket.getInputStream().read() >= 0;
        } catch (IOException closed) {
            return false;
        }
    }

    @Test
    void anInvalidSignatureNeverReachesTheReplica() throws Exception {
        start();
        scheme = SignatureSchemes.byId("ml-dsa-65").orElseThrow();
        SignerClient client = connect(NODE, home.peerId());
        awaitProblem(client, NodeSigning.SIGNER_ABSENT, "invalid signature");
        assertThatThrownBy(() -> client.signed(vote(NULLIFY), NODE.sign(new byte[1])))
                .hasMessageContaining("invalid signature");
        assertThat(inputs).isEmpty();
        assertThat(keyring.held()).isEmpty();
    }
}
