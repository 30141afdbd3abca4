package io.quorate.benchmarks.system;

import com.sun.management.OperatingSystemMXBean;
import io.quorate.api.application.Applications;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.node.config.Chains;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.rocks.RocksLimits;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds blocks to a store without consensus, each transaction with new keys. The transactions are not signed. */
final class GrowingChain {
    /** Operations in a transaction that only fills the state. A block of these stays below the work limit. */
    static final int FILL_OPERATIONS = 16;

    static final RocksLimits LIMITS =
            RocksLimits.within(MemoryBudget.parse("4GB").store());

    private static final int BLOCK = 100;
    private static final Duration BLOCK_TIME = Duration.ofMillis(20);
    private static final PublicKey SENDER = DevelopmentKeys.ALICE.operator().publicKey();
    private static final Signature UNCHECKED = Signature.of(new byte[64]);
    private static final Hash NO_ITEMS = MerkleTree.root(List.of());
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final Genesis genesis;
    private final Application ledger;
    private final BlockStore store;
    private final BooleanSupplier stopped;
    private Block head;
    private long keys;

    /** The elapsed time of execution and commit, and the CPU time of the process meanwhile. */
    record Cost(long nanos, long cpuNanos) {}

    GrowingChain(Genesis genesis, BlockStore store, BooleanSupplier stopped) {
        SignatureScheme ed25519 = SignatureSchemes.ed25519();
        this.genesis = genesis;
        this.ledger = Applications.modules().chain(genesis, ed25519, ed25519);
        this.store = store;
        this.stopped = stopped;
        Commit first = GenesisBlock.of(genesis, ledger);
        store.commit(first);
        this.head = first.block();
    }

    /** A chain like {@code local4}. One member writes all keys, so its quotas must not end the run. */
    static Genesis genesis() {
        return Chains.load("local4")
                .withModules(List.of(
                        QuorumModule.SCHEMA.spec(QuorumModule.SCHEMA.settings()),
                        KvModule.SCHEMA.spec(KvProto.Settings.newBuilder()
                                .setMaxKeys(Long.MAX_VALUE)
                                .setMaxBytes(Long.MAX_VALUE)
                                .build())));
    }

    /** Adds keys until there are {@code size}, with so many operations in each transaction. */
    Cost grow(long size, int operations) {
        long nanos = 0;
        long cpu = 0;
        while (keys < size && !stopped.getAsBoolean()) {
            List<Transaction> transactions = new ArrayList<>();
            while (transactions.size() < BLOCK && keys < size) {
                transactions.add(transaction((int) Math.min(operations, size - keys)));
            }
            long cpuBefore = SYSTEM.getProcessCpuTime();
            long before = System.nanoTime();
            add(transactions, header -> Optional.empty());
            nanos += System.nanoTime() - before;
            cpu += SYSTEM.getProcessCpuTime() - cpuBefore;
        }
        return new Cost(nanos, cpu);
    }

    /** Adds an empty block that all validators have finalized, so that a node can offer the state after it. */
    void certify() {
        add(List.of(), header -> Optional.of(finalization(header)));
    }

    private Certificate finalization(BlockHeader header) {
        VoteSubject subject = VoteSubject.finalize(Round.of(1, header.height().number()), View.ZERO, header.id());
        List<Signature> signatures = genesis.validators().validators().stream()
                .flatMap(validator -> Stream.of(DevelopmentKeys.values())
                        .map(owner -> owner.consensus().signer())
                        .filter(signer -> signer.publicKey().equals(validator.key())))
                .map(signer -> signer.sign(SigningBytes.of(genesis.chain(), subject)))
                .toList();
        BitSet all = new BitSet();
        all.set(0, signatures.size());
        return new Certificate(subject, Signers.of(signatures.size(), all), signatures);
    }

    private BlockTime nextTime() {
        return head.header().time().plus(BLOCK_TIME);
    }

    private Transaction transaction(int operations) {
        List<byte[]> encoded = new ArrayList<>();
        for (int i = 0; i < operations; i++) {
            encoded.add(
                    KvCalls.put("alice/key-" + keys++, Bytes.of(new byte[32])).encode());
        }
        return new Transaction.Draft(
                        genesis.chain(),
                        SENDER,
                        new Transaction.Salt(1, keys),
                        nextTime().plus(Duration.ofMinutes(2)),
                        encoded)
                .signed(UNCHECKED);
    }

    /** The roots of transactions and results are right only in an empty block. */
    private void add(List<Transaction> transactions, Function<BlockHeader, Optional<Certificate>> finalization) {
        BlockContext context = new BlockContext(
                head.height().next(), new Epoch(1), nextTime(), genesis.validators(), new ValidatorIndex(0), false);
        Outcome outcome = ledger.execute(store.state(), context, transactions);
        if (!(outcome instanceof Execution execution)
                || !execution.results().stream().allMatch(TransactionResult.Ok.class::isInstance)) {
            throw new IllegalStateException("the block is invalid: " + outcome);
        }
        Hash set = genesis.validators().hash();
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                genesis.chain(),
                context.epoch(),
                context.height(),
                head.id(),
                context.proposer(),
                nextTime(),
                transactions.size(),
                Block.operationCount(transactions),
                Block.bodySize(transactions),
                NO_ITEMS,
                NO_ITEMS,
                execution.stateRoot(),
                set,
                set);
        head = Block.of(header, transactions);
        store.commit(new Commit(
                head,
                execution.results(),
                execution.changes(),
                execution.events(),
                finalization.apply(header),
                Optional.empty(),
                List.of()));
        store.sync();
    }
}
