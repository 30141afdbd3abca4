package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.decoded;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.quorate.api.governance.OwnerRequestText;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.hostile.SoloPolicy;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Executes each input as an operation of an operator key and of an instance key, and as an owner request that the
 * target signs, in the last block of an epoch. An exception there would halt every validator. Every input meets the
 * same state.
 */
final class ExecutionTarget implements FuzzTarget {
    private static final SignatureScheme SCHEME = SignatureSchemes.ed25519();
    private static final Signer OWNER = DevelopmentKeys.ALICE.operator().signer();
    private static final PublicKey SENDER =
            FuzzMembers.operator(DevelopmentKeys.ALICE).publicKey();

    private static final Signer VOTER = DevelopmentKeys.FERDIE.operator().signer();

    private final Genesis genesis = FuzzMembers.genesis();
    private final BlockTime expiry = genesis.time().plus(Duration.ofMinutes(2));
    private final SoloPolicy policy = new SoloPolicy(genesis.chain(), "alice/policy", VOTER);
    private final SoloPolicy revoked = new SoloPolicy(genesis.chain(), "alice/revoked", VOTER);
    private final Opening open = policy.request("open", expiry);
    private final Opening approved = policy.request("approved", expiry);
    private final Opening amendment = policy.amendment("open", expiry);
    private final FuzzChain fuzzed = new FuzzChain(genesis);

    ExecutionTarget() {
        // The names that the golden operations use.
        Transaction registrations = fuzzed.transaction(
                SENDER,
                List.of(
                        KeyPossession.registerInstance("alice/i", VOTER, OWNER.publicKey(), List.of(""))
                                .encode(),
                        registration("alice/a"),
                        registration("alice/b"),
                        registration("alice/c"),
                        registration("alice/x"),
                        policy.publish().encode(),
                        policy.open(open).encode(),
                        policy.open(approved).encode(),
                        policy.vote(approved, 1, Choice.APPROVE).encode(),
                        policy.open(amendment).encode(),
                        revoked.publish().encode(),
                        revoked.reportStolen().encode(),
                        secret("t", genesis.time().plus(Duration.ofMillis(2_500))),
                        secret("u", expiry),
                        append("alice/l", "first", 1),
                        append("@shared", "first", 1),
                        append("@attested", "first", 1),
                        KvCalls.put("alice/k", Bytes.ofText("v")).encode()));
        fuzzed.setUp(1, registrations);
        fuzzed.setUp(2, fuzzed.transaction(VOTER.publicKey(), List.of(commit("t"))));
    }

    /** Each of these succeeds, except the pruning, which comes before the end of the retention. */
    private List<Operation> approvalCalls() {
        return List.of(
                new SoloPolicy(genesis.chain(), "alice/new", VOTER).publish(),
                policy.open(policy.request("new", expiry)),
                policy.open(policy.amendment("new", expiry)),
                policy.vote(open, 1, Choice.APPROVE),
                policy.vote(open, 1, Choice.REJECT),
                policy.vote(approved, 2, Choice.WITHDRAW),
                policy.vote(amendment, 1, Choice.APPROVE),
                policy.cancel(open),
                policy.reportStolen(),
                revoked.lift(OWNER),
                policy.prune(open));
    }

    private static byte[] append(String log, String id, long ifIndex) {
        return LogCalls.append(log, Bytes.ofText("v"), Optional.of(id), Optional.of(ifIndex))
                .encode();
    }

    private static byte[] registration(String instance) {
        Signer key = SCHEME.signer(
                Sha256.hash(instance.getBytes(StandardCharsets.UTF_8)).toBytes());
        return KeyPossession.registerInstance(instance, key, OWNER.publicKey(), List.of())
                .encode();
    }

    private byte[] secret(String topic, BlockTime commits) {
        DecisionRules rules = new DecisionRules(
                new Electorate.Listed(List.of("alice/a", "alice/i")),
                QuorumKind.MAJORITY,
                Weighting.EQUAL,
                new BallotRule.Secret(commits, commits.plus(Duration.ofMinutes(1))));
        return QuorumCalls.open(topic, rules).encode();
    }

    /** The commitment that the golden reveal opens. */
    private byte[] commit(String topic) {
        Bytes nonce = Bytes.ofText("*".repeat(Commitment.NONCE_BYTES));
        return QuorumCalls.commit("alice/i", topic, Commitment.of(genesis.chain(), topic, "alice/i", "v", nonce))
                .encode();
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>(List.of(secret("w", expiry), commit("u")));
        approvalCalls().forEach(call -> seeds.add(call.encode()));
        seeds.add(LogCalls.share("alice/l", List.of("bob"), Duration.ofMillis(1), true)
                .encode());
        for (String log : List.of("alice/l", "alice/new", "@shared", "@attested")) {
            seeds.addAll(List.of(
                    append(log, "first", 1),
                    append(log, "second", 2),
                    LogCalls.trim(log, 2).encode()));
        }
        for (boolean prepaid : List.of(true, false)) {
            seeds.add(LogCalls.attest("@attested", 1, Hash.ZERO, 0, prepaid).encode());
        }

        for (String line : Files.readAllLines(
                Path.of("../../apps/decisions/core/src/test/resources/io/quorate/modules/operations.txt"))) {
            seeds.add(HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1)));
        }
        for (byte[] evidence : GoldenSeeds.of("evidence-*")) {
            seeds.add(fuzzed.chain.evidenceOperation(StoredForms.evidence(evidence)));
        }
        VoteSubject finalize = VoteSubject.finalize(
                Round.of(1, 1), View.ZERO, new BlockId(genesis.validators().hash()));
        seeds.add(fuzzed.chain.evidenceOperation(
                Evidence.of(voteOfBob(VoteSubject.nullify(finalize.round())), voteOfBob(finalize))
                        .orElseThrow()));
        seeds.add(KeyPossession.registerInstance(
                        "alice/ci", DevelopmentKeys.EVE.operator().signer(), OWNER.publicKey(), List.of())
                .encode());
        for (String action : ownerActions()) {
            seeds.add(OwnerRequests.of(
                            genesis.chain(), "alice", 1, expiry, List.of(TextFormat.parse(action, OwnerAction.class)))
                    .toByteArray());
        }
        return seeds;
    }

    private Vote voteOfBob(VoteSubject subject) {
        Signer bob = DevelopmentKeys.BOB.consensus().signer();
        return new Vote(
                subject,
                genesis.validators().indexOf(bob.publicKey()).orElseThrow(),
                bob.sign(SigningBytes.of(genesis.chain(), subject)));
    }

    private List<String> ownerActions() {
        Stream<String> own = Stream.of(
                "leave {}",
                "add_key { role: NODE key {" + newKey("alice", Role.NODE) + "} }",
                "revoke_key { address: '"
                        + TextFormat.escapeBytes(
                                DevelopmentKeys.ALICE.node().publicKey().toBytes()) + "' }",
                "replace_owner { key {" + newKey("alice", Role.OWNER) + "} revoke_other_keys: true }",
                "replace_consensus_key {" + newKey("alice", Role.CONSENSUS) + "}",
                "withdraw { proposal: '" + "p".repeat(Hash.SIZE) + "' }",
                "set_addresses { addresses: '/dns4/node.example/tcp/1/p2p/"
                        + PeerIds.of(DevelopmentKeys.ALICE.node().publicKey()).text() + "' }");
        Stream<String> proposed = Stream.of(
                        "admit { stake: 5 file {"
                                + TextFormat.printer().printToString(FuzzMembers.file(DevelopmentKeys.DAVE)) + "} }",
                        "expel { member: 'bob' }",
                        "set_stake { member: 'bob' stake: 50 }",
                        "replace_owner { member: 'bob' owner { key {" + newKey("bob", Role.OWNER) + "} } }",
                        "set_parameters { parameters { delta_millis: 300 max_block_bytes: 500000 equivocation_penalty: 9 } }",
                        "set_parameters { settings { module: 'quorum' settings: '\\010\\144' } }",
                        "set_parameters { settings { module: 'log' settings: '\\032\\011\\n\\002@s\\022\\001a\\030\\001' } }",
                        "set_parameters { settings { module: 'log' settings: '" + skips() + "' } }",
                        "schedule_upgrade { name: 'next' protocol_version: 2 time: " + expiry.millis() + " }",
                        "cancel_upgrade { name: 'next' }")
                .map(action -> "approve { actions {" + action + "} salt: '" + "s".repeat(Proposals.SALT_BYTES)
                        + "' expiry: " + expiry.millis() + " }");
        return Stream.concat(own, proposed).toList();
    }

    private static String skips() {
        LogProto.Settings.Builder logs = LogProto.Settings.newBuilder();
        logs.addSharedBuilder()
                .setName("@attested")
                .addMembers("bob")
                .getAttestationBuilder()
                .addSkipIndexes(1)
                .addSkipMembers("alice");
        return TextFormat.escapeBytes(logs.build().toByteString());
    }

    private static String newKey(String member, Role role) {
        Signer key = DevelopmentKeys.EVE.operator().signer();
        return TextFormat.printer()
                .printToString(OwnerRequests.newKey(key, member, (role == Role.OWNER ? key : OWNER).publicKey(), role));
    }

    @Override
    public boolean accepts(byte[] input) {
        ByteString bytes = ByteString.copyFrom(input);
        Optional<OwnerRequest> request = decoded(() -> OwnerRequests.decode(bytes));
        if (request.isPresent()) {
            // What an owner reads before signing a request or proposal file.
            OwnerRequestText.lines(bytes).forEach(Oracles::requirePrintable);
        }
        byte[] operation = request.map(valid -> OwnerRequests.operation(OwnerRequests.sign(valid, OWNER))
                        .encode())
                .orElse(input);
        return fuzzed.accepts(input, operation, SENDER, VOTER.publicKey());
    }
}
