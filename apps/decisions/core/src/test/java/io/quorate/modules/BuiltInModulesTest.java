package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.Chain;
import io.quorate.chain.GoldenFiles;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BuiltInModulesTest {
    private static final MerkleState NOTHING = MerkleState.empty();

    /** The state contains every kind of record, so the root changes if a format changes. */
    @Test
    void theFormatsOfStateAndResultsStayTheSame() {
        List<String> roots = new ArrayList<>();
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        roots.add(chain.root().toHex());

        List<TransactionResult> results = new ArrayList<>(chain.block(
                chain.transaction(
                        ANNA, registration("anna/a"), registration("anna/b"), put("k", "v"), put("gone", "v")),
                chain.transaction(BEN, put("k", "v"))));
        results.addAll(chain.block(
                chain.ofVoter(vote("a", "lunch", "soup"), vote("a", "dinner", "stew")),
                chain.ofVoter(vote("b", "lunch", "stew"), vote("b", "lunch", "stew")),
                chain.ofVoter(vote("b", "lunch", "stew")),
                chain.transaction(ANNA, KvCalls.delete("anna/gone"))));

        roots.add(
                MerkleTree.root(results.stream().map(TransactionResult::toBytes).toList())
                        .toHex());
        roots.add(chain.root().toHex());
        GoldenFiles.check(getClass(), "roots-of-values.txt", roots);
    }

    /** The same for lists, secret ballots, deadlines and prunings. */
    @Test
    void theFormatsOfDecisionsStayTheSame() {
        List<String> roots = new ArrayList<>();
        BuiltInTestChain chain = new BuiltInTestChain(new BuiltInSettings(
                10,
                10,
                1 << 20,
                Duration.ZERO,
                List.of(
                        new BuiltInSettings.Weight(BuiltInTestChain.keyOf("anna/a"), 5L),
                        new BuiltInSettings.Weight(BuiltInTestChain.keyOf("ben/c"), 2L))));
        chain.register("anna/a", "anna/b", "ben/c");
        chain.succeed(
                ANNA,
                QuorumCalls.open(
                        "anna/weighted",
                        new DecisionRules(
                                Poll.listed("a", "ben/c"),
                                QuorumKind.MAJORITY,
                                Weighting.STAKE,
                                BallotRule.withoutDeadline())));
        BlockTime commits = chain.time().plus(Duration.ofSeconds(10));
        Electorate both = Poll.listed("a", "b");
        List<TransactionResult> results = new ArrayList<>(chain.block(
                chain.transaction(
                        BuiltInTestChain.keyOf("anna/a"),
                        QuorumCalls.open(
                                "anna/secret",
                                new DecisionRules(
                                        both,
                                        QuorumKind.SUPERMAJORITY,
                                        Weighting.EQUAL,
                                        new BallotRule.Secret(commits, commits.plus(BuiltInTestChain.MINUTE)))),
                        QuorumCalls.commit(
                                "anna/a",
                                "anna/secret",
                                Commitment.of(BuiltInTestChain.ID, "anna/secret", "anna/a", "x", NONCE))),
                chain.ofVoter(QuorumCalls.commit(
                        "anna/b",
                        "anna/secret",
                        Commitment.of(BuiltInTestChain.ID, "anna/secret", "anna/b", "x", NONCE))),
                chain.transaction(
                        BuiltInTestChain.keyOf("anna/a"),
                        QuorumCalls.open(
                                "anna/short",
                                new DecisionRules(
                                        both,
                                        QuorumKind.PLURALITY,
                                        Weighting.EQUAL,
                                        new BallotRule.Open(Optional.of(commits)))),
                        vote("a", "short", "x"))));
        chain.nextAt(commits);
        results.addAll(chain.block(
                chain.ofVoter(QuorumCalls.reveal("anna/a", "anna/secret", "x", NONCE), QuorumCalls.prune("anna/short")),
                chain.ofVoter(vote("b", "short", "x"))));

        roots.add(
                MerkleTree.root(results.stream().map(TransactionResult::toBytes).toList())
                        .toHex());
        roots.add(chain.root().toHex());
        GoldenFiles.check(getClass(), "roots-of-decisions.txt", roots);
    }

    private static final Bytes NONCE = Bytes.of(new byte[Commitment.NONCE_BYTES]);

    @Test
    void genesisIsDeterministic() {
        Genesis genesis = BuiltInTestChain.fresh().genesis();
        Execution execution = BuiltInTestChain.fresh().ledger().genesis(genesis);

        assertThat(execution.next()).isEqualTo(genesis.validators());
        assertThat(execution.results()).isEmpty();
        assertThat(execution.stateRoot())
                .isEqualTo(execution.changes().over(NOTHING).root())
                .isNotEqualTo(Hash.ZERO);
        assertThat(BuiltInTestChain.fresh().ledger().genesis(genesis).stateRoot())
                .isEqualTo(execution.stateRoot());
    }

    /** consensus.md, Blocks and execution: blocks that are not final are executed on changes that are not stored. */
    @Test
    void executionOnPendingChangesEqualsExecutionOnStoredChanges() {
        BuiltInTestChain stored = BuiltInTestChain.fresh();
        Chain ledger = BuiltInTestChain.fresh().ledger();
        MerkleState pending = stored.copyOfState();
        for (int block = 1; block <= 20; block++) {
            List<Transaction> transactions = List.of(
                    stored.transaction(ANNA, put("k" + block, "v"), registration("anna/i" + block)),
                    stored.transaction(ANNA, KvCalls.delete("anna/k" + (block - 3))),
                    stored.transaction(
                            block == 1 ? ANNA : BuiltInTestChain.keyOf("anna/i" + (block - 1)),
                            vote("i" + (block - 1), "t" + block / 3, "v")));
            BlockTime time = stored.time().plus(Duration.ofSeconds(20));
            BlockContext context = stored.context(time);
            Execution execution = (Execution) ledger.execute(pending, context, transactions);
            stored.block(time, transactions);

            assertThat(execution.stateRoot()).as("block %d", block).isEqualTo(stored.root());
            pending = execution.changes().over(pending);
        }
    }

    private static Operation put(String key, String value) {
        return KvCalls.put("anna/" + key, Bytes.ofText(value));
    }

    private static Operation vote(String instance, String topic, String value) {
        return QuorumCalls.vote("anna/" + instance, "anna/" + topic, value, Optional.empty());
    }

    private static Operation registration(String instance) {
        return KeyPossession.registerInstance(
                instance, BuiltInTestChain.key(instance), BuiltInTestChain.account("anna"), List.of(""));
    }
}
