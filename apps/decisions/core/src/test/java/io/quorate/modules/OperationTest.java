package io.quorate.modules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.quorate.chain.GoldenFiles;
import io.quorate.chain.MemberChain;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Blake3;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import java.io.IOException;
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
                QuorumCalls.vote("alice/" + "Az09._-".repeat(9) + "x", "t", "v", Optional.empty()),
                QuorumCalls.vote("alice/i", "topic", "value", Optional.empty()),
                QuorumCalls.vote("alice/i", "Grüße \uD83D\uDE80", "ja\nnein", Optional.of(-5)),
                KvCalls.put("alice/k", value),
                KvCalls.putIfAbsent("alice/k", Bytes.of(new byte[0])),
                KvCalls.putIfEqual("k".repeat(256), value, value),
                KvCalls.delete("alice/k"),
                KvCalls.deleteIfEqual("alice/k", value),
                MemberChain.join("x"),
                StakingCalls.leave(),
                StakingCalls.unjail(),
                MemberChain.rotation("x", MemberChain.votes("x"), MemberChain.votes("y")),
                new SubmitEvidence(MemberChain.of(1, 1).equivocation("b", new Epoch(1), 4)),
                QuorumCalls.open("topic", DecisionRules.ofFirst(1000)),
                QuorumCalls.open("t", LISTED),
                QuorumCalls.open(
                        "t",
                        new DecisionRules(
                                new Electorate.Listed(List.of("alice/x")),
                                QuorumKind.PLURALITY,
                                Weighting.EFFECTIVE,
                                new BallotRule.Open(Optional.of(new BlockTime(5))))),
                QuorumCalls.open("t", GROUPED),
                QuorumCalls.commit("alice/i", "t", COMMITMENT),
                QuorumCalls.reveal("alice/i", "t", "v", NONCE),
                QuorumCalls.prune("t"));
    }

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
        assertThat(BuiltInTestChain.MODULES.operation(operation.encode())).isEqualTo(operation);
    }

    @Test
    void theEncodingStaysTheSame() {
        assertThat(hex(KvCalls.putIfAbsent("k", Bytes.ofText("v"))))
                .isEqualTo("0a026b76" + "120a" + "0a08" + "0a016b" + "120176" + "1801");
        GoldenFiles.check(
                getClass(),
                "operations.txt",
                operations().stream()
                        .map(operation -> operation.module() + " " + hex(operation))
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
                .isThrownBy(() -> QuorumCalls.reveal("alice/i", "t", "v", Bytes.of(new byte[33])));
    }

    @Test
    void instancesMayBeListedInAnyOrderButOnlyOnce() {
        QuorumProto.Call.Builder call = ((QuorumProto.Call) listing("alice/b").call()).toBuilder();
        call.getOpenBuilder().getListedBuilder().addIds("alice/a");
        QuorumCalls.check(call.build());
        assertThat(QuorumCalls.open("t", DecisionRules.of(call.getOpen()))).isEqualTo(listing("alice/a", "alice/b"));

        call.getOpenBuilder().getListedBuilder().addIds("alice/b");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QuorumCalls.check(call.build()))
                .withMessage("an electorate lists an instance twice");
    }

    private static Operation listing(String... instances) {
        return QuorumCalls.open(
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
            assertThatIllegalArgumentException().isThrownBy(() -> BuiltInTestChain.MODULES.operation(prefix));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BuiltInTestChain.MODULES.operation(Arrays.copyOf(bytes, bytes.length + 1)))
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
                Operation operation = BuiltInTestChain.MODULES.operation(bytes);
                assertThat(BuiltInTestChain.MODULES.operation(operation.encode()))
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
        assertThatIllegalArgumentException().isThrownBy(() -> QuorumCalls.vote(id, "t", "v", Optional.empty()));
    }

    @Test
    void lengthsAreLimited() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QuorumCalls.vote("alice/" + "a".repeat(65), "t", "v", Optional.empty()));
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

    private static final ByteString ANNA = ByteString.copyFrom(BuiltInTestChain.ANNA.toBytes());
    private static final ByteString ZERO = ByteString.copyFrom(Hash.ZERO.toBytes());
    private static final StakingProto.Slash SLASH = StakingProto.Slash.newBuilder()
            .setAccount(ANNA)
            .setConsensusKey(ANNA)
            .setReason(StakingProto.Slash.Reason.COLLUSION)
            .setEpoch(1)
            .setView(2)
            .setPenalty(3)
            .setRemainingStake(4)
            .setEvidenceHash(ZERO)
            .setHeight(5)
            .setTimeMillis(6)
            .setTransaction(ZERO)
            .build();

    private static Result result(String module, String text) throws IOException {
        Message.Builder message = BuiltInTestChain.MODULES
                .schemas()
                .find(module)
                .orElseThrow()
                .result()
                .newBuilderForType();
        TextFormat.merge(text, message);
        return Result.of(module, message.build());
    }

    @Test
    void resultsAreEncodedAndDecoded() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Result result : List.of(
                result("staking", "queue_position: 0"),
                Result.of(
                        "staking",
                        StakingProto.Result.newBuilder().setNextKey(ANNA).build()),
                result("quorum", "voted { decision: 't' vote_count: 1 quorum: 2 status: OPEN }"),
                result(
                        "quorum",
                        "voted { decision: 't' vote_count: 2 quorum: 0x4000000000000000 status: DECIDED result: 'v' }"),
                result("quorum", "opened { decision: 't' total_instances: 7 quorum: 4 }"),
                result("quorum", "committed { decision: 't' commit_count: 1 }"),
                result("quorum", "pruned: 't'"),
                result("kv", "replaced: 'k'"),
                result("kv", "deleted: 'k'"),
                Result.of(
                        "slashing",
                        StakingProto.Slashed.newBuilder()
                                .addSlashes(SLASH)
                                .addSlashes(SLASH)
                                .build()))) {
            byte[] bytes = result.encode();
            assertThat(Result.decode(result.message(), bytes)).isEqualTo(result.message());
            lines.add(result.module() + " " + HexFormat.of().formatHex(bytes));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Result.decode(result.message(), Arrays.copyOf(bytes, bytes.length - 1)));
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

    private static Operation vote(String topic, String value) {
        return QuorumCalls.vote("alice/i", topic, value, Optional.empty());
    }

    private static Operation put(String key, int length) {
        return KvCalls.put(key, Bytes.of(new byte[length]));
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
