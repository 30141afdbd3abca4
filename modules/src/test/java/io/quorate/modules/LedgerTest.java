package io.quorate.modules;

import static io.quorate.modules.LedgerTestChain.ANNA;
import static io.quorate.modules.LedgerTestChain.BEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.Chain;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.CommitBallot;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.modules.quorum.QuorumOperation.PruneDecision;
import io.quorate.modules.quorum.QuorumOperation.RegisterInstance;
import io.quorate.modules.quorum.QuorumOperation.RevealBallot;
import io.quorate.modules.values.KvOperation.DeleteValue;
import io.quorate.modules.values.KvOperation.PutValue;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final MerkleState NOTHING = MerkleState.empty();

    /** The state contains every kind of record, so the root changes if a format changes. */
    @Test
    void theFormatsOfStateAndResultsStayTheSame() {
        List<String> roots = new ArrayList<>();
        LedgerTestChain chain = LedgerTestChain.fresh();
        roots.add(chain.root().toHex());

        List<TransactionResult> results = new ArrayList<>(chain.block(
                chain.transaction(ANNA, new RegisterInstance("a"), put("k", "v"), put("gone", "v")),
                chain.transaction(BEN, new RegisterInstance("b"), new RegisterInstance("a")),
                chain.transaction(BEN, new RegisterInstance("b"))));
        results.addAll(chain.block(
                chain.transaction(ANNA, vote("a", "lunch", "soup"), vote("a", "dinner", "stew")),
                chain.transaction(BEN, vote("b", "lunch", "stew"), vote("b", "lunch", "stew")),
                chain.transaction(BEN, vote("b", "lunch", "stew")),
                chain.transaction(ANNA, new DeleteValue("gone", Optional.empty()))));

        roots.add(
                MerkleTree.root(results.stream().map(TransactionResult::toBytes).toList())
                        .toHex());
        roots.add(chain.root().toHex());
        GoldenFiles.check("roots-of-values.txt", roots);
    }

    /** The same for lists, secret ballots, deadlines and prunings. */
    @Test
    void theFormatsOfDecisionsStayTheSame() {
        List<String> roots = new ArrayList<>();
        LedgerTestChain chain = new LedgerTestChain(new LedgerTerms(
                10,
                10,
                10,
                1 << 20,
                Duration.ZERO,
                List.of(new LedgerTerms.Weight(ANNA, 5L), new LedgerTerms.Weight(BEN, 2L))));
        chain.succeed(ANNA, new RegisterInstance("a"), new RegisterInstance("b"));
        chain.succeed(BEN, new RegisterInstance("c"));
        chain.succeed(
                ANNA,
                new OpenDecision(
                        "weighted",
                        new DecisionRules(
                                new Electorate.Listed(List.of("a", "c")),
                                QuorumKind.MAJORITY,
                                Weighting.STAKE,
                                BallotRule.withoutDeadline())));
        BlockTime commits = chain.time().plus(Duration.ofSeconds(10));
        Electorate both = new Electorate.Listed(List.of("a", "b"));
        List<TransactionResult> results = new ArrayList<>(chain.block(
                chain.transaction(
                        ANNA,
                        new OpenDecision(
                                "secret",
                                new DecisionRules(
                                        both,
                                        QuorumKind.SUPERMAJORITY,
                                        Weighting.EQUAL,
                                        new BallotRule.Secret(commits, commits.plus(LedgerTestChain.MINUTE)))),
                        new CommitBallot(
                                "a", "secret", Commitment.of(LedgerTestChain.CHAIN, "secret", "a", "x", NONCE)),
                        new CommitBallot(
                                "b", "secret", Commitment.of(LedgerTestChain.CHAIN, "secret", "b", "x", NONCE))),
                chain.transaction(
                        ANNA,
                        new OpenDecision(
                                "short",
                                new DecisionRules(
                                        both,
                                        QuorumKind.PLURALITY,
                                        Weighting.EQUAL,
                                        new BallotRule.Open(Optional.of(commits)))),
                        vote("a", "short", "x"))));
        chain.nextAt(commits);
        results.addAll(chain.block(
                chain.transaction(ANNA, new RevealBallot("a", "secret", "x", NONCE), new PruneDecision("short")),
                chain.transaction(ANNA, vote("b", "short", "x"))));

        roots.add(
                MerkleTree.root(results.stream().map(TransactionResult::toBytes).toList())
                        .toHex());
        roots.add(chain.root().toHex());
        GoldenFiles.check("roots-of-decisions.txt", roots);
    }

    private static final Bytes NONCE = Bytes.of(new byte[Commitment.NONCE_BYTES]);

    @Test
    void genesisIsDeterministic() {
        Genesis genesis = LedgerTestChain.genesis(new BlockTime(1));
        Execution execution =
                LedgerTestChain.ledger(LedgerTerms.DEFAULT, genesis).genesis(genesis);

        assertThat(execution.next()).isEqualTo(genesis.validators());
        assertThat(execution.results()).isEmpty();
        assertThat(execution.stateRoot())
                .isEqualTo(execution.changes().over(NOTHING).root())
                .isNotEqualTo(Hash.ZERO);
        assertThat(LedgerTestChain.ledger(LedgerTerms.DEFAULT, genesis)
                        .genesis(LedgerTestChain.genesis(new BlockTime(1)))
                        .stateRoot())
                .isEqualTo(execution.stateRoot());
    }

    /** consensus.md, Blocks and execution: blocks that are not final are executed on changes that are not stored. */
    @Test
    void executionOnPendingChangesEqualsExecutionOnStoredChanges() {
        LedgerTestChain stored = LedgerTestChain.fresh();
        Chain ledger = LedgerTestChain.ledger(LedgerTerms.DEFAULT, LedgerTestChain.genesis(stored.time()));
        MerkleState pending = stored.copyOfState();
        for (int block = 1; block <= 20; block++) {
            List<Transaction> transactions = List.of(
                    stored.transaction(ANNA, put("k" + block, "v"), new RegisterInstance("i" + block)),
                    stored.transaction(ANNA, new DeleteValue("k" + (block - 3), Optional.empty())),
                    stored.transaction(ANNA, vote("i" + block, "t" + block / 3, "v")));
            BlockTime time = stored.time().plus(Duration.ofSeconds(20));
            BlockContext context = new BlockContext(
                    new Height(block),
                    new Epoch(1),
                    time,
                    LedgerTestChain.genesis(time).validators(),
                    new ValidatorIndex(0),
                    false);
            Execution execution = (Execution) ledger.execute(pending, context, transactions);
            stored.block(time, transactions);

            assertThat(execution.stateRoot()).as("block %d", block).isEqualTo(stored.root());
            pending = execution.changes().over(pending);
        }
    }

    private static PutValue put(String key, String value) {
        return new PutValue(key, Bytes.ofText(value), Optional.empty());
    }

    private static CastVote vote(String instance, String topic, String value) {
        return new CastVote(instance, topic, value, Optional.empty());
    }
}
