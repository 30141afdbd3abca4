package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.ANY;
import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Changes of the validator set, and slashing. */
record StakingScript(ChainRecording chain) {
    private static final BlockId ONE = new BlockId(Sha256.hash(new byte[] {1}));
    private static final BlockId OTHER = new BlockId(Sha256.hash(new byte[] {2}));

    static void record(ChainRecording chain) throws IOException {
        chain.start(chain.genesis());
        StakingScript script = new StakingScript(chain);
        script.joining();
        script.rotating();
        script.leaving();
        script.jailing();
        script.slashing();
    }

    /** A chain with the most validators and members, whose activation queue fills up behind one that cannot join. */
    static void recordLargestSet(ChainRecording chain) throws IOException {
        List<Genesis.Member> founders = new ArrayList<>(List.of(chain.founder("a", 1_000_000)));
        for (int n = 1; n < 1_000; n++) {
            founders.add(new Genesis.Member(
                    "v" + n, chain.address("v" + n + " consensus"), chain.address("v" + n), new VotingPower(1)));
        }
        chain.start(chain.genesis(true, founders));
        // The one key of a founder without a member file ceases to be an operator key in the middle of the block.
        chain.block(
                "NOT_PERMITTED",
                chain.deciding("replace_owner { member: 'v1' owner { key %s } }", chain.newKey("v1", "v1", Role.OWNER)),
                chain.transaction("v1", chain.operation("kv", "put { key: 'v1/k' }")));
        for (int n = 1_000; n <= 1_024; n++) {
            chain.decide(n < 1_024 ? OK : "TOO_MANY_MEMBERS", "admit { file %s stake: 1 }", chain.file("v" + n));
        }
        StakingScript script = new StakingScript(chain);
        script.join(OK, "v1000");
        for (int batch = 0; batch < 256; batch++) {
            GovernanceProto.Proposal.Builder proposal =
                    chain.proposal("").toBuilder().clearActions();
            for (int n = 1; n <= 16; n++) {
                proposal.addActionsBuilder()
                        .getSetStakeBuilder()
                        .setMember("v" + (batch % 62 * 16 + n))
                        .setStake(2);
            }
            chain.ask(OK, "a", "approve %s", proposal);
            if (batch % 62 == 61) {
                chain.endEpoch();
            }
        }
        script.join("ACTIVATION_QUEUE_FULL", "v1001");
    }

    private void joining() {
        chain.decide(OK, "admit { file %s }", chain.file("e"));
        join("NOT_A_VALIDATOR", "e");
        unjail("NOT_A_VALIDATOR", "e");
        chain.decide("STAKE_LIMIT", "set_stake { member: 'e' stake: %d }", (1L << 61) - 1);
        chain.decide(OK, "set_stake { member: 'e' stake: 500 }");
        String unproven = "join { consensus_key: %s proof: '" + "p".repeat(64) + "' }";
        chain.call("KEY_TAKEN", "e", "staking", unproven, chain.address("b consensus"));
        chain.call("INVALID_KEY", "e", "staking", unproven, Hash.ZERO);
        chain.call("INVALID_PROOF", "e", "staking", unproven, chain.address("e consensus"));
        // This change is more than a third of the power, so those behind it wait for another epoch.
        chain.decide(OK, "set_stake { member: 'a' stake: 20000 }");
        join(OK, "e");
        join("CHANGE_PENDING", "e");
        chain.decide(OK, "admit { file %s stake: 1 }", chain.file("f"));
        join(OK, "f");
        chain.endEpoch();
        chain.endEpoch();
        join("ALREADY_A_VALIDATOR", "e");
    }

    private void rotating() {
        chain.send("KEY_TAKEN", "e", rotation("e", "e consensus", "b consensus"));
        chain.send("INVALID_PROOF", "e", rotation("e", "b consensus", "next"));
        Signature junk = Signature.of(new byte[64]);
        chain.send("INVALID_KEY", "e", StakingCalls.rotateKey(PublicKey.of(new byte[32]), junk, junk));
        chain.send(OK, "e", rotation("e", "e consensus", "next"));
        chain.send("CHANGE_PENDING", "e", rotation("e", "e consensus", "third"));
        chain.endEpoch();
        chain.ask(OK, "e", "replace_consensus_key %s", chain.newKey("e", "third", Role.CONSENSUS));
        chain.endEpoch();
    }

    private void leaving() {
        chain.send("WRONG_ROLE", "d", StakingCalls.leave());
        chain.send(OK, "d owner", StakingCalls.leave());
        chain.ask("CHANGE_PENDING", "d", "leave {}");
        chain.endEpoch();
        chain.ask("NOT_A_VALIDATOR", "d", "leave {}");
        join("MEMBER_LEFT", "d");
        chain.decide(OK, "set_stake { member: 'd' stake: 333 }");
        join(OK, "d");
        chain.endEpoch();
    }

    private void jailing() {
        unjail("NOT_JAILED", "b");
        chain.send("INVALID_EVIDENCE", "a", invalidHeader("b", 1));
        chain.send(OK, "a", invalidHeader("b", 5_001));
        chain.send("ALREADY_PUNISHED", "a", invalidHeader("b", 5_002));
        chain.send(OK, "a", invalidTransaction("f"));
        join("JAILED", "b");
        unjail("TOO_EARLY", "b");
        chain.endEpoch();
        unjail("NO_STAKE", "f");
        unjail(OK, "b");
        chain.endEpoch();
    }

    private void slashing() {
        Operation old = equivocation("b");
        Operation late = equivocation("c");
        chain.send("MALFORMED_OPERATION", "a", late, late);
        chain.send("FUTURE_EVIDENCE", "a", equivocation("c", index("c"), new Round(new Epoch(99), new View(7))));
        chain.send("INVALID_EVIDENCE", "a", equivocation("c", new ValidatorIndex(99), round()));
        // The penalty is that of the epoch of the fault.
        chain.decide(OK, "set_parameters { parameters { equivocation_penalty: 2500 } }");
        chain.endEpoch();
        Transaction[] copies = Stream.generate(() -> chain.transaction("a node", late))
                .limit(17)
                .toArray(Transaction[]::new);
        chain.block("invalid TOO_MUCH_EVIDENCE", copies);
        chain.block("ALREADY_PUNISHED", Arrays.copyOf(copies, 16));
        unjail("TOMBSTONED", "c");
        chain.decide("TOMBSTONED", "set_stake { member: 'c' stake: 5 }");
        chain.send(
                OK,
                "a",
                new SubmitEvidence(Evidence.of(
                                vote("d", index("d"), VoteSubject.nullify(round())),
                                vote("d", index("d"), VoteSubject.finalize(round(), View.ZERO, ONE)))
                        .orElseThrow()));
        chain.decide(OK, "expel { member: 'e' }");
        for (int epoch = 0; epoch < Evidence.WINDOW_EPOCHS + 2; epoch++) {
            chain.pass(Evidence.WINDOW.toSeconds());
        }
        chain.send("EVIDENCE_TOO_OLD", "a", old);
        // All validators collude, and one is kept so that the chain can go on.
        Operation collusion = new SubmitEvidence(
                Evidence.of(finalization(ONE), finalization(OTHER)).orElseThrow());
        chain.send(OK, "a", collusion);
        chain.send("ALREADY_PUNISHED", "a", collusion);
        chain.endEpoch();
        chain.decide(OK, "admit { file %s stake: 10 }", chain.file("g"));
        join(ANY, "g");
        chain.endEpoch();
    }

    private void join(String expected, String member) {
        Signer key = chain.key(member + " consensus");
        byte[] statement = KeyProofs.join(chain.id(), chain.address(member + " owner"), key.publicKey());
        chain.send(expected, member, StakingCalls.join(key.publicKey(), key.sign(statement)));
    }

    private void unjail(String expected, String member) {
        chain.call(expected, member, "staking", "unjail {}");
    }

    Operation rotation(String member, String from, String to) {
        Signer old = chain.key(from);
        Signer next = chain.key(to);
        byte[] statement =
                KeyProofs.rotation(chain.id(), chain.address(member + " owner"), old.publicKey(), next.publicKey());
        return StakingCalls.rotateKey(next.publicKey(), old.sign(statement), next.sign(statement));
    }

    Operation equivocation(String member) {
        return equivocation(member, index(member), round());
    }

    private Operation equivocation(String member, ValidatorIndex index, Round round) {
        return new SubmitEvidence(Evidence.of(
                        vote(member, index, VoteSubject.notarize(round, View.ZERO, ONE)),
                        vote(member, index, VoteSubject.notarize(round, View.ZERO, OTHER)))
                .orElseThrow());
    }

    private Certificate finalization(BlockId block) {
        VoteSubject subject = VoteSubject.finalize(round(), View.ZERO, block);
        return new Certificate(
                subject,
                Signers.none(2).with(index("a")).with(index("b")),
                Stream.of("a", "b")
                        .map(member -> vote(member, index(member), subject).signature())
                        .toList());
    }

    private Operation invalidHeader(String member, int transactions) {
        BlockHeader header = header(member, transactions, Hash.ZERO);
        return new SubmitEvidence(new Evidence.InvalidHeader(proposal(member, header), header));
    }

    private Operation invalidTransaction(String member) {
        Transaction forged = new Transaction.Draft(
                        chain.id(),
                        chain.address("a"),
                        new Transaction.Salt(0, 0),
                        new BlockTime(chain.in(60)),
                        List.of())
                .signed(Signature.of(new byte[64]));
        List<byte[]> leaves = List.of(forged.bytes());
        BlockHeader header = header(member, 1, MerkleTree.root(leaves));
        return new SubmitEvidence(
                new Evidence.InvalidTransaction(proposal(member, header), header, MerkleTree.prove(leaves, 0), forged));
    }

    private BlockHeader header(String member, int transactions, Hash root) {
        Hash set = chain.executed().validators().hash();
        return new BlockHeader(
                BlockHeader.VERSION,
                chain.id(),
                round().epoch(),
                new Height(9),
                ONE,
                index(member),
                new BlockTime(chain.in(0)),
                transactions,
                0,
                200,
                root,
                Hash.ZERO,
                Hash.ZERO,
                set,
                set);
    }

    private Vote proposal(String member, BlockHeader header) {
        return vote(member, index(member), VoteSubject.notarize(round(), View.ZERO, header.id()));
    }

    private Vote vote(String member, ValidatorIndex index, VoteSubject subject) {
        return new Vote(subject, index, chain.key(member + " consensus").sign(SigningBytes.of(chain.id(), subject)));
    }

    private ValidatorIndex index(String member) {
        return chain.executed()
                .validators()
                .indexOf(chain.key(member + " consensus").publicKey())
                .orElseThrow();
    }

    private Round round() {
        return new Round(chain.executed().epoch(), new View(7));
    }
}
