package io.quorate.node.snapshot;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.SnapshotProver;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.VoteKind;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.state.StateView;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Verifies everything in a node's store: the links between blocks, their transactions' signatures, results and
 * certificates, the proof chain from genesis and from a trusted block to the newest certificate, and each entry of the
 * state against the root in the newest block. Used once.
 */
public final class StoreCheck {
    private final RocksBlockStore store;
    private final Genesis genesis;
    private final ChainSnapshots layout;
    private final BlockId first;
    private final SignatureScheme votes;
    private final Verifier verifier;
    private final Consumer<Progress> progress;
    private long transactions;
    private long certificates;

    /** The progress of a check. For the state it counts entries, whose total is unknown in advance. */
    public record Progress(String what, long done, Optional<Long> of) {}

    /**
     * The result of a successful check.
     *
     * @param proven the last block that is proven final. A crash may have lost the certificate of those above it
     */
    public record Report(Height from, Height to, Height proven, long transactions, long certificates, long entries) {}

    /** The first inconsistency found. */
    public static final class InconsistencyException extends Exception {
        private static final long serialVersionUID = 1L;

        InconsistencyException(String message) {
            super(message);
        }
    }

    private StoreCheck(RocksBlockStore store, LoadedChain chain, SignatureScheme votes, Consumer<Progress> progress) {
        this.store = store;
        this.genesis = chain.genesis();
        this.layout = chain.snapshots();
        this.first = chain.genesisBlock().block().id();
        this.votes = votes;
        this.verifier = Verifier.of(genesis, votes, SignatureSchemes.ed25519());
        this.progress = progress;
    }

    /**
     * Verifies a store that has blocks.
     *
     * @param trusted a block that the caller has found in the store
     * @param progress called after each block and each part of the state
     * @throws InconsistencyException at the first inconsistency
     * @throws io.quorate.protocol.port.StorageException if the store can't be read
     */
    public static Report run(
            RocksBlockStore store,
            LoadedChain chain,
            SignatureScheme votes,
            Optional<TrustedBlock> trusted,
            Consumer<Progress> progress)
            throws InconsistencyException {
        return new StoreCheck(store, chain, votes, progress).run(trusted);
    }

    private Report run(Optional<TrustedBlock> trusted) throws InconsistencyException {
        Head head = store.head().orElseThrow(() -> new InconsistencyException("there is no block"));
        store.verifyChecksums();
        Height to = head.block().height();
        Height from = store.oldest();
        Optional<BlockId> parent = Optional.empty();
        for (Height height = from; !height.isAfter(to); height = height.next()) {
            Block block = block(height);
            require(
                    !height.equals(Height.ZERO) || block.id().equals(first),
                    block,
                    "is not that of this chain's genesis");
            require(
                    parent.filter(id -> !id.equals(block.header().parent())).isEmpty(),
                    block,
                    "does not follow the one before it");
            check(block);
            parent = Optional.of(block.id());
            progress.accept(new Progress(
                    "blocks", height.number() - from.number() + 1, Optional.of(to.number() - from.number() + 1)));
        }
        return new Report(
                from, to, checkProofChain(from, to, trusted), transactions, certificates, entries(head.block()));
    }

    private Block block(Height height) throws InconsistencyException {
        return store.block(height).orElseThrow(() -> new InconsistencyException("block " + height + " is missing"));
    }

    private static void require(boolean valid, Block block, String otherwise) throws InconsistencyException {
        if (!valid) {
            throw new InconsistencyException(block + " " + otherwise);
        }
    }

    private void check(Block block) throws InconsistencyException {
        Height height = block.height();
        if (height.equals(Height.ZERO)) {
            return; // it is known from genesis, and nobody signed it
        }
        VerificationResult<CheckedBlock> verdict = verifier.block(block);
        require(
                verdict instanceof VerificationResult.Accepted<CheckedBlock> accepted
                        && accepted.verified().value().isGood(),
                block,
                "holds a transaction with an invalid signature, or does not match its header");
        transactions += block.transactions().size();
        Optional<List<TransactionResult>> results = store.results(height);
        require(
                results.map(all -> TransactionResult.root(all)
                                .equals(block.header().resultsRoot()))
                        .orElseGet(() -> cameWithSnapshot(block)),
                block,
                "has results that do not match its header");
        Optional<Certificate> finalization = store.finalization(height);
        if (finalization.isPresent()) {
            check(block, finalization.get());
        }
    }

    /** The node has not executed the block of its snapshot, so it has no results of it. */
    private boolean cameWithSnapshot(Block block) {
        return store.origin().stream().anyMatch(step -> step.header().equals(block.header()));
    }

    private void check(Block block, Certificate finalization) throws InconsistencyException {
        if (store.epoch(finalization.round().epoch()).isEmpty() && cameWithSnapshot(block)) {
            // The snapshot's block ended its epoch. Only the snapshot's proof has the validators of that epoch.
            require(
                    store.origin().stream()
                                    .anyMatch(step -> step.header().equals(block.header())
                                            && step.certificate().equals(finalization))
                            && isProven(store.origin()),
                    block,
                    "has an invalid finalization certificate");
            certificates++;
            return;
        }
        EpochStart epoch = store.epoch(finalization.round().epoch())
                .orElseThrow(() ->
                        new InconsistencyException(block + " was finalized by an epoch whose validators are missing"));
        EpochSets sets = EpochSets.of(epoch.epoch(), epoch.set());
        require(
                finalization.kind() == VoteKind.FINALIZE
                        && finalization.subject().block().equals(block.id())
                        && block.header().validators().equals(epoch.set().hash())
                        && verifier.certificate(finalization, sets) instanceof VerificationResult.Accepted<Certificate>,
                block,
                "has an invalid finalization certificate");
        certificates++;
    }

    /** Finds the last block that is trusted or certified, and verifies it. Its hash proves the blocks below it. */
    private Height checkProofChain(Height from, Height to, Optional<TrustedBlock> trusted)
            throws InconsistencyException {
        for (long number = to.number(); number >= from.number(); number--) {
            Block block = block(new Height(number));
            if (number == 0
                    || trusted.filter(trustedBlock -> trustedBlock.is(block.header()))
                            .isPresent()) {
                return block.height();
            }
            if (store.finalization(block.height()).isPresent()) {
                checkProofChain(block, trusted);
                return block.height();
            }
        }
        throw new InconsistencyException("no block has a finalization");
    }

    private void checkProofChain(Block block, Optional<TrustedBlock> trusted) throws InconsistencyException {
        SnapshotProver prover = new SnapshotProver(store, genesis);
        SnapshotProver.Prepared prepared;
        SnapshotContent.Reply proof;
        try {
            prepared = prover.prepare(block);
            proof = prover.prove(prepared.offer(), trusted.map(TrustedBlock::height));
        } catch (IllegalStateException | NoSuchElementException e) {
            throw new InconsistencyException("the stored epochs do not lead to " + block + ": " + e.getMessage());
        }
        if (!prepared.fromGenesis() && trusted.isEmpty()) {
            throw OperatorException.failure(
                    "this node has no proof of " + block
                            + " from genesis that is short enough: confirm it with another node, and give it as --trusted HEIGHT:ID");
        }
        Optional<SnapshotVerifier.FailedCheck> rejection = new SnapshotVerifier(
                        genesis, votes, Optional.empty(), trusted)
                .verify(proof, block.header().time());
        if (rejection.isPresent()) {
            throw new InconsistencyException(rejection.get().reason());
        }
    }

    private boolean isProven(List<Step> path) {
        return new ReceiptVerifier(genesis, votes, (kind, name) -> Optional.empty())
                .verifyFromFirst(path)
                .isEmpty();
    }

    /** The tree must have the root, each entry must be one of its leaves, and there must be no other leaves. */
    private long entries(Block head) throws InconsistencyException {
        Hash root = head.header().stateRoot();
        AtomicLong count = new AtomicLong();
        try (StateView view = store.snapshot()) {
            long leaves = view.readTree(StateTree::verify);
            ChainSnapshots.forAll(view, ChainSnapshots.PROVEN, batch -> {
                for (StateEntry entry : batch) {
                    if (!view.prove(entry.key()).includes(root, entry.key().toBytes(), entry.value())) {
                        throw new IllegalArgumentException("the entry " + entry.key() + " is not in the state");
                    }
                }
                progress.accept(new Progress("entries of the state", count.addAndGet(batch.size()), Optional.empty()));
            });
            if (leaves != count.get() || !view.root().equals(root)) {
                throw new InconsistencyException("the state after " + head + " lacks entries");
            }
            checkSideEntries(view);
            return leaves;
        } catch (IllegalArgumentException e) {
            throw new InconsistencyException("the state differs from the root in " + head + ": " + e.getMessage());
        }
    }

    /** The records must pass the checks of a node that fetches them, and the indexes must have all that follows from them. */
    private void checkSideEntries(StateView view) {
        AtomicLong bytes = new AtomicLong();
        ChainSnapshots.forAll(layout.carried(view, view), ChainSnapshots.RECORDS, excerpts -> {
            layout.restore(new Overlay(view), excerpts);
            progress.accept(new Progress(
                    "MB of logs", bytes.addAndGet(StateEntry.bytes(excerpts)) / 1_000_000, Optional.empty()));
        });
        layout.deriveIndexes(view, view, (key, value) -> {
            if (view.get(key).filter(stored -> Arrays.equals(stored, value)).isEmpty()) {
                throw new IllegalArgumentException("the entry " + key + " of an index is wrong or missing");
            }
        });
    }
}
