package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Empty;
import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingOperation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumFailures;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.values.KvOperation;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Provokes each of the ledger's failure codes on a real network. Also creates operations that need some preparation.
 */
final class LedgerFailures {
    /**
     * A short deadline, so that tests can wait for it. If a transaction misses it, the test tries again with a new one.
     */
    private static final Duration SOON = Duration.ofMillis(1_500);

    private static final Duration LATER = Duration.ofHours(1);

    private final LedgerByCurl ledger;

    LedgerFailures(LedgerByCurl ledger) {
        this.ledger = ledger;
    }

    // ---- operations

    static Operation register(String instance) {
        return new QuorumOperation.RegisterInstance(instance);
    }

    static Operation vote(String instance, String topic, String value) {
        return new QuorumOperation.CastVote(instance, topic, value, Optional.empty());
    }

    static Operation vote(String instance, String topic, String value, int total) {
        return new QuorumOperation.CastVote(instance, topic, value, Optional.of(total));
    }

    static Operation put(String key, String value) {
        return new KvOperation.PutValue(key, text(value), Optional.empty());
    }

    static Bytes text(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static Operation open(
            String topic, Electorate electorate, QuorumKind quorum, Weighting weighting, BallotRule ballot) {
        return new QuorumOperation.OpenDecision(topic, new DecisionRules(electorate, quorum, weighting, ballot));
    }

    static Operation open(String topic, int total) {
        return open(
                topic, new Electorate.Open(total), QuorumKind.PLURALITY, Weighting.EQUAL, BallotRule.withoutDeadline());
    }

    static Operation open(String topic, int total, BallotRule ballot) {
        return open(topic, new Electorate.Open(total), QuorumKind.PLURALITY, Weighting.EQUAL, ballot);
    }

    static Operation open(String topic, Weighting weighting, String... listed) {
        return open(
                topic,
                new Electorate.Listed(List.of(listed)),
                QuorumKind.PLURALITY,
                weighting,
                BallotRule.withoutDeadline());
    }

    static Bytes nonce(String instance) {
        return Bytes.of(Sha256.hash(instance.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    /** A commitment to a value. Each instance has one fixed nonce. */
    Hash commitment(String instance, String topic, String value) {
        return Commitment.of(ledger.chain(), topic, instance, value, nonce(instance));
    }

    Operation commit(String instance, String topic, String value) {
        return new QuorumOperation.CommitBallot(instance, topic, commitment(instance, topic, value));
    }

    static Operation reveal(String instance, String topic, String value) {
        return new QuorumOperation.RevealBallot(instance, topic, value, nonce(instance));
    }

    Operation join(String name, Signer account, Signer votes) {
        Signature proof = votes.sign(KeyProofs.join(ledger.chain(), account.publicKey(), votes.publicKey()));
        return new StakingOperation.Join(name, votes.publicKey(), proof);
    }

    Operation rotation(Signer account, Signer old, Signer next) {
        byte[] statement = KeyProofs.rotation(ledger.chain(), account.publicKey(), old.publicKey(), next.publicKey());
        return new StakingOperation.RotateKey(next.publicKey(), old.sign(statement), next.sign(statement));
    }

    /** Evidence that a validator voted for two blocks in one round. */
    Operation equivocation(ObjectNode seat, Signer votes, long epoch) {
        Round round = new Round(new Epoch(epoch), new View(1_000_000));
        Vote[] both = new Vote[2];
        for (byte block = 0; block < 2; block++) {
            BlockId id = new BlockId(Sha256.hash(new byte[] {block}));
            both[block] = cast(seat, votes, Subject.finalize(round, View.ZERO, id));
        }
        return new SubmitEvidence(Evidence.of(both[0], both[1]).orElseThrow());
    }

    /** Evidence that a validator voted for its own header with more transactions than genesis allows. */
    Operation invalidProposal(ObjectNode seat, Signer votes) {
        Epoch epoch = new Epoch(seat.path("epoch").asLong());
        Hash set = Hash.fromHex(seat.path("setHash").asText());
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                ledger.chain(),
                epoch,
                new Height(9),
                new BlockId(Hash.ZERO),
                new ValidatorIndex(seat.path("index").asInt()),
                new BlockTime(0),
                60_000,
                0,
                100,
                MerkleTree.root(List.of()),
                Hash.ZERO,
                Hash.ZERO,
                set,
                set);
        Subject subject = Subject.notarize(new Round(epoch, new View(1_000_000)), View.ZERO, header.id());
        return new SubmitEvidence(new Evidence.InvalidHeader(cast(seat, votes, subject), header));
    }

    private Vote cast(ObjectNode seat, Signer votes, Subject subject) {
        return new Vote(
                subject,
                new ValidatorIndex(seat.path("index").asInt()),
                votes.sign(SigningBytes.of(ledger.chain(), subject)));
    }

    // ---- secret ballots

    /** A decision with a secret ballot, in which instances of one sender have committed. */
    record Sealed(String topic, Signer sender, List<String> instances, BlockTime commits, BlockTime reveals) {
        String instance(int number) {
            return instances.get(number);
        }
    }

    /**
     * Creates a decision whose first instances have committed to {@code yes}.
     *
     * @param untilLater whether reveals end only in an hour; otherwise both deadlines are short
     */
    Sealed sealed(int total, int committed, boolean untilLater) throws Exception {
        return sealed(total, Collections.nCopies(committed, "yes"), untilLater);
    }

    /** Creates a decision whose first instances have committed to these values. */
    private Sealed sealed(int total, List<String> values, boolean untilLater) throws Exception {
        while (true) {
            BlockTime commits = ledger.now().plus(SOON);
            BlockTime reveals = commits.plus(untilLater ? LATER : SOON);
            List<String> instances = IntStream.range(0, total)
                    .mapToObj(i -> ledger.name("sealed"))
                    .toList();
            Sealed sealed = new Sealed(ledger.name("ballot"), ledger.newAccount(), instances, commits, reveals);
            List<Operation> operations = new ArrayList<>();
            instances.forEach(instance -> operations.add(register(instance)));
            operations.add(open(sealed.topic(), total, new BallotRule.Secret(commits, reveals)));
            for (int i = 0; i < values.size(); i++) {
                operations.add(commit(instances.get(i), sealed.topic(), values.get(i)));
            }
            JsonNode receipt = ledger.receipt(sealed.sender(), operations);
            // The network was too slow for the deadline: try again.
            if (!receipt.path("code").asText().equals(QuorumFailures.DEADLINE_PASSED.code())) {
                LedgerByCurl.results(receipt);
                return sealed;
            }
        }
    }

    /** Creates a decision as above, and waits until it accepts reveals. */
    Sealed revealing(int total, int committed) throws Exception {
        return revealing(total, Collections.nCopies(committed, "yes"));
    }

    Sealed revealing(int total, List<String> values) throws Exception {
        Sealed sealed = sealed(total, values, true);
        ledger.await(sealed.commits());
        return sealed;
    }

    private BallotRule secretUntilLater() throws Exception {
        BlockTime commits = ledger.now().plus(LATER);
        return new BallotRule.Secret(commits, commits.plus(LATER));
    }

    // ---- each code

    /** Provokes a failure with this code. All operations before the last one would succeed. */
    void provoke(String code) throws Exception {
        Signer sender = ledger.newAccount();
        String one = ledger.name("instance");
        String two = ledger.name("instance");
        String topic = ledger.name("topic");
        switch (code) {
            case "MALFORMED_OPERATION" -> evidenceInCompany(sender);
            case "UNKNOWN_MODULE" -> refused(code, sender, Operation.of("escrow", Empty.getDefaultInstance()));
            case "NOT_REGISTERED" -> fails(code, sender, vote(one, topic, "yes"));
            case "NOT_OWNER" -> {
                ledger.succeed(sender, List.of(register(one), put(one, "mine")));
                fails(code, ledger.newAccount(), vote(one, topic, "yes"));
                fails(code, ledger.newAccount(), put(one, "not mine"));
            }
            case "INSTANCE_TAKEN" -> {
                ledger.succeed(sender, register(one));
                fails(code, ledger.newAccount(), register(one));
            }
            case "INVALID_TOTAL" -> {
                fails(code, sender, register(one), vote(one, topic, "yes", 0));
                fails(code, sender, register(one), vote(one, topic, "yes", 1_001));
            }
            case "NO_SUCH_DECISION" -> {
                fails(code, sender, register(one), commit(one, topic, "yes"));
                fails(code, sender, new QuorumOperation.PruneDecision(topic));
            }
            case "RULES_MISMATCH" -> {
                // ledger.md, Decisions: a later, different total fails
                fails(code, sender, register(one), register(two), vote(one, topic, "a", 5), vote(two, topic, "a", 4));
                fails(code, sender, register(one), open(topic, 3), commit(one, topic, "yes"));
                fails(code, sender, open(topic, 3), open(topic, 4));
            }
            case "DECISION_CLOSED" ->
                fails(code, sender, register(one), register(two), vote(one, topic, "a", 1), vote(two, topic, "a"));
            case "ALREADY_OPENED" -> fails(code, sender, open(topic, 3), open(topic, 3));
            case "ALREADY_PRUNED" -> pruning(sender, one, topic);
            case "DEADLINE_PASSED" ->
                fails(code, sender, open(topic, 3, new BallotRule.Open(Optional.of(new BlockTime(1)))));
            case "TOO_EARLY" ->
                fails(code, sender, register(one), vote(one, topic, "a"), new QuorumOperation.PruneDecision(topic));
            case "TOO_LATE" -> {
                Sealed sealed = revealing(3, 2);
                fails(code, sealed.sender(), commit(sealed.instance(2), sealed.topic(), "yes"));
            }
            case "NO_WEIGHT" -> fails(code, sender, register(one), open(topic, Weighting.EFFECTIVE, one));
            case "SHARED_WEIGHT" -> countedTwice(topic);
            case "NOT_IN_ELECTORATE" ->
                fails(
                        code,
                        sender,
                        register(one),
                        register(two),
                        open(topic, Weighting.EQUAL, one),
                        vote(two, topic, "a"));
            case "NO_COMMITMENT", "INVALID_REVEAL" -> {
                Sealed sealed = revealing(3, 2);
                fails("NO_COMMITMENT", sealed.sender(), reveal(sealed.instance(2), sealed.topic(), "yes"));
                fails("INVALID_REVEAL", sealed.sender(), reveal(sealed.instance(0), sealed.topic(), "no"));
            }
            case "ALREADY_VOTED" -> {
                fails(code, sender, register(one), vote(one, topic, "a"), vote(one, topic, "a"));
                fails(code, sender, register(one), vote(one, topic, "a"), vote(one, topic, "b"));
            }
            case "ELECTORATE_FULL" ->
                fails(
                        code,
                        sender,
                        register(one),
                        register(two),
                        open(topic, 1, secretUntilLater()),
                        commit(one, topic, "yes"),
                        commit(two, topic, "yes"));
            case "NO_SUCH_KEY" -> fails(code, sender, new KvOperation.DeleteValue(one, Optional.empty()));
            case "VALUE_MISMATCH" -> {
                Optional<KvOperation.Expected> none = Optional.of(new KvOperation.Expected.Absent());
                fails(code, sender, put(one, "a"), new KvOperation.PutValue(one, text("b"), none));
                fails(code, sender, put(one, "a"), new KvOperation.DeleteValue(one, Optional.of(text("b"))));
            }
            case "NOT_A_VALIDATOR" -> {
                fails(code, sender, join("nobody", sender, ledger.newAccount()));
                fails(code, sender, new StakingOperation.Leave());
            }
            case "CHANGE_PENDING" -> fails(code, alice(), rotated(ledger.newAccount()), rotated(ledger.newAccount()));
            case "ALREADY_A_VALIDATOR" -> fails(code, alice(), join("alice", alice(), ledger.newAccount()));
            case "NOT_JAILED" -> fails(code, alice(), new StakingOperation.Unjail());
            case "KEY_TAKEN" -> fails(code, alice(), rotated(BOB.validator().signer()));
            case "INVALID_KEY", "INVALID_PROOF" -> badKeys();

            case "FUTURE_EVIDENCE", "INVALID_EVIDENCE" -> badEvidence(sender);
            case "TOO_MANY_INSTANCES" -> fails(code, sender, many(LedgerByCurl.INSTANCES + 1, name -> register(name)));
            case "TOO_MANY_OPEN_DECISIONS" ->
                fails(code, sender, many(LedgerByCurl.OPEN_DECISIONS + 1, name -> open(name, 3)));
            case "TOO_MANY_KEYS" -> fails(code, sender, many(LedgerByCurl.KEYS + 1, name -> put(name, "a")));
            case "STATE_QUOTA_EXCEEDED" ->
                fails(code, sender, many(2, name -> put(name, "x".repeat(LedgerByCurl.BYTES / 2))));
            default -> throw new IllegalStateException(code + " has no test");
        }
    }

    private void fails(String code, Signer sender, Operation... operations) throws Exception {
        ledger.fails(code, sender, List.of(operations));
    }

    /** A node does not admit a transaction that fails whatever the state is, nor evidence that can punish nobody. */
    void refused(String code, Signer sender, Operation... operations) throws Exception {
        JsonNode error = ledger.at(ALICE)
                .error("tx.submit", LedgerByCurl.submission(ledger.transaction(sender, List.of(operations))));
        assertThat(error.at("/data/code").asText()).isEqualTo(code);
    }

    private interface Maker {
        Operation of(String name);
    }

    private Operation[] many(int count, Maker maker) {
        return IntStream.range(0, count)
                .mapToObj(i -> maker.of(ledger.name("many")))
                .toArray(Operation[]::new);
    }

    private static Signer alice() {
        return ALICE.account().signer();
    }

    private Operation rotated(Signer next) {
        return rotation(alice(), ALICE.validator().signer(), next);
    }

    /** Evidence must be the only operation in its transaction. The check for malformed operations comes first. */
    private void evidenceInCompany(Signer sender) throws Exception {
        Operation evidence = equivocation(seat(), ALICE.validator().signer(), 1);
        refused("MALFORMED_OPERATION", sender, new StakingOperation.Leave(), evidence);
    }

    private ObjectNode seat() throws Exception {
        return ledger.seat(alice().publicKey()).orElseThrow();
    }

    private void badEvidence(Signer sender) throws Exception {
        Signer votes = ALICE.validator().signer();
        refused("FUTURE_EVIDENCE", sender, equivocation(seat(), votes, 1_000_000));
        ObjectNode seat = seat();
        fails(
                "INVALID_EVIDENCE",
                sender,
                equivocation(seat, sender, seat.path("epoch").asLong()));
    }

    private void badKeys() throws Exception {
        byte[] noPoint = new byte[32];
        Arrays.fill(noPoint, (byte) 0xff);
        Signature none = Signature.of(new byte[64]);
        fails("INVALID_KEY", alice(), new StakingOperation.RotateKey(PublicKey.of(noPoint), none, none));
        fails(
                "INVALID_PROOF",
                alice(),
                new StakingOperation.RotateKey(ledger.newAccount().publicKey(), none, none));
    }

    private void countedTwice(String topic) throws Exception {
        List<Operation> operations = new ArrayList<>();
        String[] heavy = new String[2];
        for (int i = 0; i < heavy.length; i++) {
            heavy[i] = ledger.name("heavy");
            operations.add(register(heavy[i]));
        }
        operations.add(open(topic, Weighting.STAKE, heavy));
        ledger.fails(QuorumFailures.SHARED_WEIGHT.code(), LedgerByCurl.HEAVY, operations);
    }

    private void pruning(Signer sender, String instance, String topic) throws Exception {
        ledger.succeed(sender, List.of(register(instance), vote(instance, topic, "yes", 1)));
        ledger.await(ledger.now().plus(Duration.ofSeconds(2)));
        Operation prune = new QuorumOperation.PruneDecision(topic);
        fails("NOT_OWNER", ledger.newAccount(), prune);
        fails("ALREADY_PRUNED", sender, prune, prune);
    }
}
