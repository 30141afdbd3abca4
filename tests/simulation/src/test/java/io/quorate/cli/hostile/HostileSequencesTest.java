package io.quorate.cli.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.cli.hostile.Attacker.Role;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.consensus.LeaderSchedule;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Attacks that need a sequence of messages, and that once succeeded on running nodes. */
@Tag("full")
class HostileSequencesTest extends AttackFixture {
    private static final TestMember MALLORY = TestMember.of("mallory", 30);
    private static final int BLOCK_BYTES = 1 << 20;
    private static final long SMALL_BUDGET = 256 * 1024;
    private static final long LARGE_BUDGET = 1L << 30;

    @Test
    void honestNodesDoNotRelayTheBodyOfAProposalOverTheLimits() throws Exception {
        start(Role.VALIDATOR, LARGE_BUDGET);
        Transaction large = signed(KvCalls.put("mallory/key", Bytes.of(new byte[32_000])));
        BlockProposal proposal =
                new Forgeries(attacker).proposal(laterRoundOfAttacker(), Collections.nCopies(100, large));
        try (Link link = connect(attacker, "alice")) {
            link.send(Frames.of(new Message.ProposalMessage(proposal, Optional.empty())));
            judge.await("alice has read the proposal", () -> bytesReadBy("alice") > 100L * large.size());
            for (int round = 0; round < 10; round++) {
                judge.assertWritesBecomeFinal();
            }
        }
        assertThat(bytesReadBy("bob")).isLessThan(BLOCK_BYTES);
    }

    @Test
    void aValidatorThatReconnectsDoesNotFillTheLogUnderAnotherName() throws Exception {
        start(Role.VALIDATOR, LARGE_BUDGET);
        Logger logger = (Logger) LoggerFactory.getLogger("quorate.peers");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Level before = logger.getLevel();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try {
            Identity identity = attacker.takeIdentity().orElseThrow();
            byte[] hello = Frames.of(
                    FrameKind.HELLO,
                    Hello.of(identity, 1, 1, "attacker", "carol").encode());
            for (int attempt = 0; attempt < 200; attempt++) {
                try (Link link = attacker.dial(identity, cluster.node("alice").address())) {
                    link.send(Frames.concat(hello, Frames.of(FrameKind.ACCEPT, Frames.NONE)));
                    link.verdict().get();
                    judge.await(
                            "alice has the connection",
                            () -> !link.isOpen()
                                    || cluster.node("alice").node().peers().size() == 4);
                }
            }
        } finally {
            logger.detachAppender(log);
            logger.setLevel(before);
        }
        List<String> lines = List.copyOf(log.list).stream()
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
        assertThat(lines.size()).isLessThan(100);
        assertThat(lines).noneMatch(line -> line.contains("carol") && !line.contains("mallory"));
    }

    /**
     * The owner spends each sequence number itself, just after the honest node has found the long request authentic.
     */
    @Test
    void ownerRequestsThatANodeCarriesDoNotUseUpItsMembersBalance() throws Exception {
        start(Role.MEMBER, SMALL_BUDGET);
        ClusterNode alice = cluster.node("alice");
        RpcConnection rpc = QuorateClient.at(alice.rpcUrl()).connection();
        OwnerAction.Builder brief = OwnerAction.newBuilder();
        brief.getSetAddressesBuilder();
        OwnerAction.Builder lengthy = OwnerAction.newBuilder();
        lengthy.getApproveBuilder()
                .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                .setExpiry(System.currentTimeMillis() + 600_000)
                .addActionsBuilder()
                .getSetParametersBuilder()
                .addSettingsBuilder()
                .setModule("kv")
                .setSettings(ByteString.copyFrom(new byte[43 * 1024]));
        for (int race = 0; race < 10; race++) {
            long sequence = new Members(alice.node().blocks().state())
                            .require("mallory")
                            .getSequence()
                    + 1;
            SignedOwnerRequest carried = request(sequence, lengthy.build());
            ObjectNode parameters = Json.object()
                    .put("request", hex(carried.getRequest()))
                    .put("ownerKey", hex(carried.getOwnerKey()))
                    .put("signature", hex(carried.getSignature()))
                    .put("force", true);
            CompletableFuture<FinalTransaction> own =
                    alice.submit(signed(OwnerRequests.operation(request(sequence, brief.build()))));
            var _ = catchThrowable(() -> rpc.call("member.submit", parameters, Duration.ofSeconds(60)));
            cluster.awaitHeight(own.get().height());
        }
        judge.assertWritesBecomeFinal();
    }

    /** Erin's nodes only listen, as full nodes do that are connected to one validator. */
    @Test
    void aMemberIsNotNamedForWhatOthersHaveRelayedToIt() throws Exception {
        start(Role.VALIDATOR, LARGE_BUDGET);
        TestMember erin = TestMember.of("erin", 8);
        cluster.admit(erin, 0);
        ClusterNode alice = cluster.node("alice");
        try (Attacker listener = new Attacker(cluster.genesis(), erin, Role.MEMBER, QuorateClient.at(alice.rpcUrl()))) {
            for (int key = 0; key < erin.nodes().size(); key++) {
                connect(listener, "alice");
            }
            Attack puts = new OperationAttacks(attacker).putsIntoTheNamespaceOf("bob");
            try (Flood flood = attacker.flood(puts, alice.address(), Long.MAX_VALUE, 20 << 20)) {
                judge.await("all transactions are sent", flood::isExhausted);
                judge.awaitRead(flood, Flood.Sent::allBytes);
                for (int round = 0; round < 5; round++) {
                    judge.assertWritesBecomeFinal();
                }
                judge.assertNoHonestNodeIsPenalized();
            }
        }
    }

    private SignedOwnerRequest request(long sequence, OwnerAction action) {
        BlockTime expiry = new BlockTime(System.currentTimeMillis() + 600_000);
        return OwnerRequests.sign(
                OwnerRequests.of(cluster.genesis().chain(), "mallory", sequence, expiry, List.of(action)),
                MALLORY.owner().signer());
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    private void start(Role role, long budget) throws Exception {
        InProcessCluster.Builder builder = honestValidators(BLOCK_BYTES, budget);
        if (role == Role.VALIDATOR) {
            builder.absentValidator(MALLORY, 100);
        }
        start(builder, MALLORY, role);
        judge.assertWritesBecomeFinal();
    }

    private Transaction signed(Operation... operations) {
        return attacker.sign(MALLORY.operator().signer(), List.of(operations));
    }

    private Link connect(Attacker from, String node) throws Exception {
        Identity identity = from.takeIdentity().orElseThrow();
        // A node learns of a new member's keys a moment after the block that admits it.
        for (int attempt = 0; attempt < 100; attempt++) {
            Link link = from.dial(identity, cluster.node(node).address());
            link.send(from.handshake(identity));
            if (link.verdict().get()) {
                return link;
            }
            link.close();
            cluster.awaitBlocks(1);
        }
        throw new AssertionError(node + " has refused every connection");
    }

    /** A round that the attacker leads, in the middle of the window. */
    private Round laterRoundOfAttacker() {
        var epoch = cluster.node("dave").node().consensus().epoch();
        LeaderSchedule schedule = LeaderSchedule.of(
                epoch.block().hash(),
                epoch.set().validators().stream().map(Validator::leaderWeight).toList());
        return IntStream.range(30, 60)
                .mapToObj(attacker.view()::round)
                .filter(round -> schedule.leader(round.view()).equals(attacker.index()))
                .findFirst()
                .orElseThrow();
    }

    private long bytesReadBy(String node) {
        return cluster.node(node).node().peers().stream()
                .mapToLong(peer -> peer.bytesIn())
                .sum();
    }
}
