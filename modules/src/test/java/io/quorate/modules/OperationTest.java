package io.quorate.modules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.quorate.chain.GoldenFiles;
import io.quorate.chain.MemberChain;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.slashing.Slash;
import io.quorate.chain.slashing.Slashed;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingOperation.Leave;
import io.quorate.chain.staking.StakingOperation.Unjail;
import io.quorate.chain.staking.StakingResult;
import io.quorate.crypto.hash.Blake3;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Request;
import io.quorate.modules.approvals.VoteStatement;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.CommitBallot;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.modules.quorum.QuorumOperation.PruneDecision;
import io.quorate.modules.quorum.QuorumOperation.RevealBallot;
import io.quorate.modules.quorum.QuorumResult;
import io.quorate.modules.values.KvOperation.DeleteValue;
import io.quorate.modules.values.KvOperation.Expected;
import io.quorate.modules.values.KvOperation.PutValue;
import io.quorate.modules.values.KvResult;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperationTest {
    static List<Operation> operations() {
        Bytes value = Bytes.of(new byte[] {0, -1, 7});
        return List.of(
                new CastVote("alice/" + "Az09._-".repeat(9) + "x", "t", "v", Optional.empty()),
                new CastVote("alice/i", "topic", "value", Optional.empty()),
                new CastVote("alice/i", "Grüße \uD83D\uDE80", "ja\nnein", Optional.of(-5)),
                new PutValue("alice/k", value, Optional.empty()),
                new PutValue("alice/k", Bytes.of(new byte[0]), Optional.of(new Expected.Absent())),
                new PutValue("k".repeat(256), value, Optional.of(new Expected.Present(value))),
                new DeleteValue("alice/k", Optional.empty()),
                new DeleteValue("alice/k", Optional.of(value)),
                MemberChain.join("x"),
                new Leave(),
                new Unjail(),
                MemberChain.rotation("x", MemberChain.votes("x"), MemberChain.votes("y")),
                new SubmitEvidence(MemberChain.of(1, 1).equivocation("b", new Epoch(1), 4)),
                new OpenDecision("topic", DecisionRules.ofFirst(1000)),
                new OpenDecision("t", LISTED),
                new OpenDecision(
                        "t",
                        new DecisionRules(
                                new Electorate.Listed(List.of("alice/x")),
                                QuorumKind.PLURALITY,
                                Weighting.EFFECTIVE,
                                new BallotRule.Open(Optional.of(new BlockTime(5))))),
                new OpenDecision("t", GROUPED),
                new CommitBallot("alice/i", "t", COMMITMENT),
                new RevealBallot("alice/i", "t", "v", NONCE),
                new PruneDecision("t"),
                new OpenDecision("t", GROUPED, Optional.of(REQUEST)),
                SignedPoll.signed(VoteStatement.vote(BuiltInTestChain.ID, "t", REQUEST, "alice/i", "approve", "fine")),
                SignedPoll.signed(VoteStatement.withdrawal(BuiltInTestChain.ID, "t", REQUEST, "alice/i", "")),
                new QuorumOperation.WithdrawVote("alice/i", "t", "left", Optional.empty()),
                new QuorumOperation.CancelDecision("t"));
    }

    private static final Request REQUEST =
            new Request("one\ntwo", "https://example.org", List.of(SignedPoll.APP), Optional.of(new BlockTime(1000)));

    private static final DecisionRules LISTED = new DecisionRules(
            new Electorate.Listed(List.of("alice/b", "alice/a")),
            QuorumKind.SUPERMAJORITY,
            Weighting.STAKE,
            new BallotRule.Secret(new BlockTime(256), new BlockTime(257)));
    private static final DecisionRules GROUPED = new DecisionRules(
            new Electorate.Grouped(List.of(List.of("alice/c"), List.of("alice/b", "alice/a")), 2, 1),
            QuorumKind.GROUPS,
            Weighting.EQUAL,
            new BallotRule.Open(Optional.of(new BlockTime(256))));
    private static final Bytes NONCE = Bytes.of(HexFormat.of().parseHex("2a".repeat(32)));
    private static final Hash COMMITMENT = Commitment.of(BuiltInTestChain.ID, "t", "i", "v", NONCE);

    @ParameterizedTest
    @MethodSource("operations")
    void encodingAndDecodingAreInverse(Operation operation) {
        assertThat(BuiltInModules.operation(operation.encode())).isEqualTo(operation);
    }

    @Test
    void theEncodingStaysTheSame() {
        assertThat(hex(new PutValue("k", Bytes.ofText("v"), Optional.of(new Expected.Absent()))))
                .isEqualTo("0a026b76" + "120a" + "0a08" + "0a016b" + "120176" + "1801");
        GoldenFiles.check(
                getClass(),
                "operations.txt",
                operations().stream()
                        .map(operation -> operation.getClass().getSimpleName() + " " + hex(operation))
                        .toList());
    }

    @Test
    void aCommitmentHashesItsPartsWithLengthPrefixes() {
        assertThat(COMMITMENT)
                .isEqualTo(Blake3.hash(HexFormat.of()
                        .parseHex("00000011" + HexFormat.of().formatHex("quorate.ballot.v1".getBytes(UTF_8))
                                + "00000020" + BuiltInTestChain.ID.hash().toHex()
                                + "0000000174" + "0000000169" + "0000000176"
                                + "00000020" + "2a".repeat(32))))
                .isEqualTo(Hash.fromHex("50970c1fe401420e5fe7e6f3613395721b7c1e58d883f8042ec42f27a29f91cb"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Commitment.of(BuiltInTestChain.ID, "t", "i", "v", Bytes.of(new byte[31])));
    }

    @Test
    void inconsistentRulesAreRefused() {
        for (int total : List.of(0, -1, 1001)) {
            assertThatIllegalArgumentException().isThrownBy(() -> DecisionRules.ofFirst(total));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> new Electorate.Listed(List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new Electorate.Listed(List.of("b", "a", "b")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Electorate.Listed(
                        IntStream.range(0, 1001).mapToObj(i -> "i" + i).toList()));
        assertThatIllegalArgumentException().isThrownBy(() -> listing("alice/ä"));
        assertThatIllegalArgumentException().isThrownBy(() -> listing(""));
        for (Weighting weighting : List.of(Weighting.STAKE, Weighting.EFFECTIVE)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new DecisionRules(
                            new Electorate.Open(3), QuorumKind.PLURALITY, weighting, BallotRule.withoutDeadline()));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BallotRule.Secret(new BlockTime(5), new BlockTime(5)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RevealBallot("alice/i", "t", "v", Bytes.of(new byte[33])));
    }

    @Test
    void instancesMayBeListedInAnyOrderButOnlyOnce() {
        QuorumProto.Call.Builder call = listing("alice/b").call().toBuilder();
        call.getOpenBuilder().getListedBuilder().addIds("alice/a");
        assertThat(QuorumOperation.of(call.build())).isEqualTo(listing("alice/a", "alice/b"));

        call.getOpenBuilder().getListedBuilder().addIds("alice/b");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QuorumOperation.of(call.build()))
                .withMessage("an electorate lists an instance twice");
    }

    private static OpenDecision listing(String... instances) {
        return new OpenDecision(
                "t",
                new DecisionRules(
                        new Electorate.Listed(List.of(instances)),
                        QuorumKind.PLURALITY,
                        Weighting.EQUAL,
                        BallotRule.withoutDeadline()));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void truncatedAndExtendedEncodingsAreRefused(Operation operation) {
        byte[] bytes = operation.encode();
        for (int length = 0; length < bytes.length; length++) {
            byte[] prefix = Arrays.copyOf(bytes, length);
            assertThatIllegalArgumentException().isThrownBy(() -> BuiltInModules.operation(prefix));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BuiltInModules.operation(Arrays.copyOf(bytes, bytes.length + 1)))
                .withMessageContaining("malformed");
    }

    /** Random bytes either decode to an operation that can be encoded again, or are refused with a reason. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomBytesAreDecodedOrRefusedWithAReason(long seed) {
        Random random = new Random(seed);
        int decoded = 0;
        for (int i = 0; i < 15_000; i++) {
            byte[] bytes = mutated(random);
            try {
                Operation operation = BuiltInModules.operation(bytes);
                assertThat(BuiltInModules.operation(operation.encode()))
                        .as("seed %d: %s", seed, HexFormat.of().formatHex(bytes))
                        .isEqualTo(operation);
                decoded++;
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
        assertThat(decoded).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a/b c", "a/ä", "a/", "/b", "a/b/c", "a b/c", "a\n", "a:", "\uD83D\uDE80"})
    void instanceIdsWithOtherCharactersAreRefused(String id) {
        assertThatIllegalArgumentException().isThrownBy(() -> new CastVote(id, "t", "v", Optional.empty()));
    }

    @Test
    void lengthsAreLimited() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new CastVote("alice/" + "a".repeat(65), "t", "v", Optional.empty()));
        assertThatIllegalArgumentException().isThrownBy(() -> vote("", "v"));
        assertThatIllegalArgumentException().isThrownBy(() -> vote("\uD83D\uDE80".repeat(129), "v"));
        assertThatIllegalArgumentException().isThrownBy(() -> vote("t", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> vote("t", "v".repeat(4097)));
        assertThatIllegalArgumentException().isThrownBy(() -> vote("t", "ü".repeat(2049)));
        assertThatIllegalArgumentException().isThrownBy(() -> put("", 0));
        assertThatIllegalArgumentException().isThrownBy(() -> put("k".repeat(257), 0));
        assertThatIllegalArgumentException().isThrownBy(() -> put("k", 32 * 1024 + 1));
        assertThat(vote("\uD83D\uDE80".repeat(128), "v".repeat(4096)).encode()).hasSizeLessThan(8192);
        assertThat(put("k", 32 * 1024).encode()).hasSizeLessThan(64 * 1024);
    }

    @Test
    void controlCharactersAndUnpairedSurrogatesAreRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> vote("\u001b[2J", "v"));
        assertThatIllegalArgumentException().isThrownBy(() -> vote("\uD83D", "v"));
        assertThatIllegalArgumentException().isThrownBy(() -> vote("t", "\uDE80"));
        assertThatIllegalArgumentException().isThrownBy(() -> put("a\0b", 0));
        assertThatIllegalArgumentException().isThrownBy(() -> put("\uD83D", 0));
    }

    private static final Slash SLASH = new Slash(
            BuiltInTestChain.ANNA,
            BuiltInTestChain.ANNA,
            Slash.Reason.COLLUSION,
            Round.of(1, 2),
            new VotingPower(3),
            new VotingPower(4),
            Hash.ZERO,
            new Height(5),
            new BlockTime(6),
            new TransactionId(Hash.ZERO));

    @Test
    void resultsAreEncodedAndDecoded() {
        List<String> lines = new ArrayList<>();
        for (Result result : List.of(
                new StakingResult.Queued(0),
                new StakingResult.Rotating(BuiltInTestChain.ANNA),
                new QuorumResult.Voted("t", 1, 2, Decision.Status.OPEN, Optional.empty()),
                new QuorumResult.Voted("t", 2, 1L << 62, Decision.Status.DECIDED, Optional.of("v")),
                new QuorumResult.Opened("t", 7, 4),
                new QuorumResult.Committed("t", 1),
                new QuorumResult.Pruned("t"),
                new KvResult.Put("k", false),
                new KvResult.Deleted("k"),
                new Slashed(List.of(SLASH, SLASH)))) {
            byte[] bytes = result.encode();
            assertThat(BuiltInModules.result(bytes)).isEqualTo(result);
            lines.add(result.getClass().getSimpleName() + " " + HexFormat.of().formatHex(bytes));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> BuiltInModules.result(Arrays.copyOf(bytes, bytes.length - 1)));
        }
        GoldenFiles.check(getClass(), "results.txt", lines);
    }

    private static final List<byte[]> ENCODED =
            operations().stream().map(Operation::encode).toList();

    private static byte[] mutated(Random random) {
        if (random.nextInt(4) == 0) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            return bytes;
        }
        byte[] bytes = ENCODED.get(random.nextInt(ENCODED.size())).clone();
        for (int i = random.nextInt(3); i >= 0; i--) {
            bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? random.nextInt(4) : random.nextInt());
        }
        return bytes;
    }

    private static CastVote vote(String topic, String value) {
        return new CastVote("alice/i", topic, value, Optional.empty());
    }

    private static PutValue put(String key, int length) {
        return new PutValue(key, Bytes.of(new byte[length]), Optional.empty());
    }

    private static String hex(Operation operation) {
        return HexFormat.of().formatHex(operation.encode());
    }

    /** The number -1 is five bytes shorter than in its canonical encoding, and the unknown field 15 takes five. */
    @Test
    void anUnknownFieldCannotHideBehindAShortNumber() {
        ByteString vote = ByteString.fromHex("20ffffffff0f7a03414243");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Encoding.decodeStrictly(QuorumProto.Vote.getDefaultInstance(), vote))
                .withMessageContaining("field 15");
    }
}
