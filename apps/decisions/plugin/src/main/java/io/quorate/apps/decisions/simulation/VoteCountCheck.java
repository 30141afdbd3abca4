package io.quorate.apps.decisions.simulation;

import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.MembersProto;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.CheckedProperty;
import io.quorate.simulator.check.Violation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts votes independently of the ledger, from transactions and results alone. Checks who owns an instance, who has
 * voted or committed, and which decisions are made. See ledger.md, Decisions and Secret ballots.
 */
public final class VoteCountCheck {
    private final ChainId chain;
    private final Map<String, PublicKey> owners = new TreeMap<>();
    private final Map<String, Decision> decisions = new LinkedHashMap<>();

    /** What this check finds violated. */
    public enum Property implements CheckedProperty {
        /** Each vote counts once, and a decision is final. */
        DECISIONS;

        @Override
        public String text() {
            return "a decision counted an invalid vote";
        }
    }

    /** The votes on a decision and its outcome. */
    private static final class Decision {
        private final Map<String, String> votes = new LinkedHashMap<>();
        private final Map<String, Hash> commitments = new LinkedHashMap<>();
        private final Set<String> decided = new LinkedHashSet<>();
    }

    VoteCountCheck(ChainId chain) {
        this.chain = chain;
    }

    /** Takes the next block of the chain with its results. */
    void add(Block block, List<TransactionResult> results) {
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof TransactionResult.Ok ok) {
                Transaction transaction = block.transactions().get(i);
                for (int part = 0; part < ok.results().size(); part++) {
                    if (Operation.isFor(
                            QuorumModule.NAME, transaction.operations().get(part))) {
                        add(
                                transaction.sender(),
                                Encoding.decodeStrictly(
                                        QuorumModule.SCHEMA.call(),
                                        Operation.envelope(
                                                        transaction.operations().get(part))
                                                .getCall()),
                                Result.decode(
                                        QuorumProto.Result.getDefaultInstance(),
                                        ok.results().get(part)));
                    } else if (Operation.isFor(
                            Members.MODULE, transaction.operations().get(part))) {
                        changeInstance(transaction.operations().get(part));
                    }
                }
            }
        }
    }

    /** A member's operator key has registered an instance, given it a new key, or revoked it. */
    private void changeInstance(byte[] operation) {
        MembersProto.Call call = Encoding.decodeStrictly(
                MembersProto.Call.getDefaultInstance(),
                Operation.envelope(operation).getCall());
        if (call.hasRegisterInstance()) {
            owners.put(
                    call.getRegisterInstance().getName(),
                    Members.key(call.getRegisterInstance().getKey()).address());
        } else {
            owners.remove(call.getRevokeInstance().getName());
        }
    }

    private void add(PublicKey sender, QuorumProto.Call call, QuorumProto.Result result) {
        if (call.hasOpen()) {
            QuorumProto.Open open = call.getOpen();
            require(
                    decisions.put(open.getDecision(), new Decision()) == null,
                    "decision " + open.getDecision() + " opens twice");
        } else if (call.hasCommit()) {
            QuorumProto.Commit commit = call.getCommit();
            requireOwner(commit.getInstanceId(), sender);
            require(
                    decision(commit.getDecision())
                                    .commitments
                                    .put(
                                            commit.getInstanceId(),
                                            Hash.of(commit.getCommitment().toByteArray()))
                            == null,
                    commit.getInstanceId() + " commits twice on " + commit.getDecision());
        } else if (call.hasReveal()) {
            QuorumProto.Reveal reveal = call.getReveal();
            Hash commitment = Commitment.of(
                    chain,
                    reveal.getDecision(),
                    reveal.getInstanceId(),
                    reveal.getValue(),
                    Bytes.of(reveal.getNonce().toByteArray()));
            require(
                    Optional.of(commitment)
                            .equals(Optional.ofNullable(
                                    decision(reveal.getDecision()).commitments.get(reveal.getInstanceId()))),
                    reveal.getInstanceId() + " reveals on " + reveal.getDecision()
                            + " a value that does not match its commitment");
            count(sender, reveal.getInstanceId(), reveal.getValue(), result.getVoted());
        } else if (call.hasVote()) {
            QuorumProto.Vote cast = call.getVote();
            count(sender, cast.getInstanceId(), cast.getValue(), result.getVoted());
        }
    }

    private void count(PublicKey sender, String instance, String value, QuorumProto.Result.Voted result) {
        requireOwner(instance, sender);
        Decision decision = decision(result.getDecision());
        require(decision.decided.isEmpty(), "a vote on " + result.getDecision() + " was counted after the decision");
        require(
                decision.votes.put(instance, value) == null,
                instance + " votes twice on " + result.getDecision() + ", and both count");
        require(
                decision.votes.size() == result.getVoteCount(),
                decision.votes.size() + " votes on " + result.getDecision() + " are reported as "
                        + result.getVoteCount());
        if (result.hasResult()) {
            String decided = result.getResult();
            require(
                    decision.votes.containsValue(decided),
                    result.getDecision() + " is decided for a value that nobody voted for");
            decision.decided.add(decided);
        }
    }

    /** The state of a decision. A first vote opens a decision if nobody did before. */
    private Decision decision(String name) {
        return decisions.computeIfAbsent(name, unknown -> new Decision());
    }

    private void requireOwner(String instance, PublicKey sender) {
        require(
                Optional.of(sender).equals(Optional.ofNullable(owners.get(instance))),
                "somebody else acts for instance " + instance);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Violation(Property.DECISIONS, otherwise);
        }
    }
}
