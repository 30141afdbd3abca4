package io.quorate.simulator.explore;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.consensus.LeaderSchedule;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.cluster.SharedGenesis;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The chain that all replicas of an exploration share, with all keys. Validators are numbered in the order in which
 * they lead.
 */
final class ExplorerChain {
    static final int VALIDATORS = 4;
    static final SimulatedScheme SCHEME = new SimulatedScheme(1);

    final Genesis genesis;
    final Block root;
    final ValidatorSet set;
    private final MerkleState state;
    final Verifier verifier;
    final Application ledger;
    private final List<Signer> signers = new ArrayList<>();
    private final LeaderSchedule schedule;
    private final Transaction unrelatedTransaction;

    ExplorerChain(Duration epoch, List<Long> powers) {
        List<Genesis.Member> members = new ArrayList<>();
        for (int i = 0; i < powers.size(); i++) {
            Signer signer = SCHEME.named("validator " + i);
            signers.add(signer);
            members.add(new Genesis.Member(
                    "node-" + i,
                    signer.publicKey(),
                    SCHEME.named("account " + i).publicKey(),
                    new VotingPower(powers.get(i))));
        }
        genesis = new Genesis(
                        new ChainId(Sha256.hash("table".getBytes(StandardCharsets.UTF_8))),
                        "table",
                        true,
                        new BlockTime(0),
                        SCHEME.id(),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        epoch,
                        new BlockLimits(1 << 20, 1_000),
                        members)
                .withModules(ModuleSetup.PLATFORM.builtIn().specs());
        ledger = new SharedGenesis(ModuleSetup.PLATFORM.builtIn().chain(genesis, SCHEME, SCHEME), genesis);
        Commit commit = GenesisBlock.of(genesis, ledger);
        root = commit.block();
        state = commit.changes().over(MerkleState.empty());
        set = genesis.validators();
        schedule = LeaderSchedule.of(root.id().hash(), weights(set));
        verifier = Verifier.of(genesis, SCHEME, SCHEME);
        Signer client = SCHEME.named("client");
        Transaction.Draft draft = new Transaction.Draft(
                genesis.chain(),
                client.publicKey(),
                new Transaction.Salt(0, 0),
                new BlockTime(1_000_000),
                List.of(new byte[] {6}));
        unrelatedTransaction = draft.signed(client.sign(draft.signingBytes()));
    }

    Signer signer(int validator) {
        return signers.get(validator);
    }

    /** A valid empty block on genesis, proposed by the given validator. */
    Made make(BlockTime time, int proposer) {
        return make(root, state, time, proposer);
    }

    /** A valid empty block of the first epoch, on an empty block that follows genesis. */
    Made makeOn(Block parent, BlockTime time, int proposer) {
        BlockHeader header = parent.header();
        Application.Execution execution =
                execute(root, state, header.time(), header.proposer().number());
        return make(parent, execution.changes().over(state), time, proposer);
    }

    private Application.Execution execute(Block parent, MerkleState before, BlockTime time, int proposer) {
        return (Application.Execution) ledger.execute(
                before,
                new Application.BlockContext(
                        parent.height().next(), new Epoch(1), time, set, new ValidatorIndex(proposer), isLastAt(time)),
                List.of());
    }

    private boolean isLastAt(BlockTime time) {
        return time.millis() - root.header().time().millis()
                >= genesis.epochDuration().toMillis();
    }

    private Made make(Block parent, MerkleState before, BlockTime time, int proposer) {
        Application.Execution execution = execute(parent, before, time, proposer);
        Block block = Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        genesis.chain(),
                        new Epoch(1),
                        parent.height().next(),
                        parent.id(),
                        new ValidatorIndex(proposer),
                        time,
                        0,
                        0,
                        0,
                        root.header().transactionsRoot(),
                        root.header().resultsRoot(),
                        execution.stateRoot(),
                        set.hash(),
                        execution.next().hash()),
                List.of());
        return new Made(block, execution.next());
    }

    /** A block and the validator set after it. If the block ends its epoch, that is the set of the next one. */
    record Made(Block block, ValidatorSet next) {
        /** The leader of a view in the epoch that starts after this block. */
        int leader(long view) {
            return ExplorerChain.leader(block.id(), next, new View(view));
        }
    }

    /** The leader of a view in the epoch that started after the given block. */
    static int leader(BlockId first, ValidatorSet set, View view) {
        return LeaderSchedule.of(first.hash(), weights(set)).leader(view).number();
    }

    /** The block's header with a body that doesn't belong to it. */
    Block mangled(Block block) {
        return Block.of(block.header(), List.of(unrelatedTransaction));
    }

    private static List<Long> weights(ValidatorSet of) {
        return of.validators().stream().map(one -> one.leaderWeight()).toList();
    }

    /** The leader of a view of the first epoch. */
    int leader(long view) {
        return schedule.leader(new View(view)).number();
    }
}
