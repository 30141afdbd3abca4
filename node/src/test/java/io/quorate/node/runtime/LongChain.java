package io.quorate.node.runtime;

import io.quorate.api.application.Applications;
import io.quorate.chain.Chain;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Writes a valid chain of empty blocks, fifty a second up to now, without running validators. */
final class LongChain {
    private LongChain() {}

    /**
     * Fills a new base path with blocks of a cluster's chain. The last block of each epoch, and the last of all, are
     * certified.
     */
    static void write(Path basePath, InProcessCluster cluster, int blocks) {
        Genesis genesis = cluster.genesis();
        Chain ledger = Applications.modules().chain(genesis, SignatureSchemes.ed25519(), SignatureSchemes.ed25519());
        long now = System.currentTimeMillis();
        try (BasePath base = BasePath.open(basePath);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.DEFAULT)) {
            store.commit(GenesisBlock.of(genesis, ledger));
            for (int left = blocks - 1; left >= 0; left--) {
                store.commit(next(store, cluster, ledger, new BlockTime(now - 20L * left), left == 0));
            }
            store.sync();
        }
    }

    private static BlockStore.Commit next(
            BlockStore store, InProcessCluster cluster, Chain ledger, BlockTime time, boolean newest) {
        Genesis genesis = cluster.genesis();
        BlockStore.Head head = store.head().orElseThrow();
        BlockStore.EpochStart epoch = head.epoch();
        Height height = head.block().height().next();
        boolean last = !epoch.time().plus(genesis.epochDuration()).isAfter(time);
        ValidatorIndex leader =
                new ValidatorIndex((int) (height.number() % epoch.set().size()));
        Application.Execution done = (Application.Execution) ledger.execute(
                store.state(),
                new Application.BlockContext(height, epoch.epoch(), time, epoch.set(), leader, last),
                List.of());
        Hash empty = MerkleTree.root(List.of());
        Block block = Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        genesis.chain(),
                        epoch.epoch(),
                        height,
                        head.block().id(),
                        leader,
                        time,
                        0,
                        0,
                        0,
                        empty,
                        empty,
                        done.stateRoot(),
                        epoch.set().hash(),
                        done.next().hash()),
                List.of());
        View view = new View(height.number() - epoch.height().number());
        VoteSubject subject = VoteSubject.finalize(new Round(epoch.epoch(), view), view.plus(-1), block.id());
        return new BlockStore.Commit(
                block,
                List.of(),
                done.changes(),
                done.events(),
                last || newest ? Optional.of(certify(cluster, epoch.set(), subject)) : Optional.empty(),
                last
                        ? Optional.of(new BlockStore.EpochStart(
                                epoch.epoch().next(), block.id(), height, time, done.stateRoot(), done.next()))
                        : Optional.empty(),
                List.of());
    }

    private static Certificate certify(InProcessCluster cluster, ValidatorSet set, VoteSubject subject) {
        Genesis genesis = cluster.genesis();
        BitSet signers = new BitSet();
        List<Signature> signatures = new ArrayList<>();
        for (int index = 0; index < set.size(); index++) {
            for (Genesis.Member founder : genesis.members()) {
                Signer signer = cluster.keys(founder.name()).consensus().signer();
                if (signer.publicKey().equals(set.validators().get(index).key())) {
                    signers.set(index);
                    signatures.add(signer.sign(SigningBytes.of(genesis.chain(), subject)));
                }
            }
        }
        return new Certificate(subject, Signers.of(set.size(), signers), signatures);
    }
}
