package io.quorate.protocol.receipt;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A final chain of several epochs, with the keys of all its validators. Each epoch has three blocks; the second has
 * no certificate of its own. Block {@code h} sets the entry {@code height} to {@code h}.
 */
final class EpochChain {
    static final SignatureScheme SCHEME = SignatureSchemes.ed25519();
    static final int BLOCKS = 3;
    static final EntryNames NAMES =
            (kind, name) -> kind.equals("entry") && !name.isEmpty() ? Optional.of(StateKey.of(name)) : Optional.empty();

    final Genesis genesis;
    final BlockStore store = new MemoryBlockStore();
    private final List<SmallTree> states = new ArrayList<>();

    /** The validators of epoch {@code i + 1} have the keys {@code members[i]} and a power of 1 each. */
    EpochChain(int[]... members) {
        ValidatorSet first = set(members[0]);
        genesis = new Genesis(
                new ChainId(Sha256.hash(SmallTree.bytes("epochs"))),
                "epochs",
                true,
                new BlockTime(0),
                SCHEME.id(),
                Duration.ofMillis(250),
                Duration.ofSeconds(1),
                Duration.ofSeconds(20),
                new BlockLimits(1 << 20, 1_000),
                first.validators().stream()
                        .map(member ->
                                new Genesis.Member(member.key().toHex(), member.key(), member.key(), member.power()))
                        .toList());
        grow(Epoch.ZERO, first, Optional.of(first), false);
        for (int i = 1; i <= members.length; i++) {
            Optional<ValidatorSet> next = i < members.length ? Optional.of(set(members[i])) : Optional.empty();
            for (int j = 1; j <= BLOCKS; j++) {
                grow(new Epoch(i), set(members[i - 1]), j == BLOCKS ? next : Optional.empty(), j != 2);
            }
        }
    }

    static Signer signer(int key) {
        return SCHEME.signer(Sha256.hash(SmallTree.bytes("key " + key)).toBytes());
    }

    static ValidatorSet set(int... keys) {
        List<Validator> validators = new ArrayList<>();
        for (int key : keys) {
            validators.add(new Validator(signer(key).publicKey(), new VotingPower(1)));
        }
        return ValidatorSet.of(validators);
    }

    /** Adds a block. It ends its epoch if {@code next} is the set of another one. */
    private void grow(Epoch epoch, ValidatorSet own, Optional<ValidatorSet> next, boolean certified) {
        int height = states.size();
        SmallTree state = height == 0
                ? new SmallTree()
                        .with("fixed", "for good")
                        .with("colour", "red")
                        .with("shape", "round")
                : states.get(height - 1).copy().with("height", "" + height);
        List<TransactionResult> results = new ArrayList<>();
        for (int i = 0; i < height % 4; i++) {
            TransactionId id = new TransactionId(Sha256.hash(SmallTree.bytes("transaction " + height + "/" + i)));
            results.add(
                    i == 1
                            ? new TransactionResult.Failed(id, 0, "kv", "NO_SUCH_KEY", new byte[] {0})
                            : new TransactionResult.Ok(id, List.of(new byte[] {(byte) i})));
        }
        Block block = Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        genesis.chain(),
                        epoch,
                        new Height(height),
                        height == 0
                                ? new BlockId(Hash.ZERO)
                                : header(height - 1).id(),
                        new ValidatorIndex(0),
                        new BlockTime(1_000L * height),
                        results.size(),
                        0,
                        0,
                        MerkleTree.root(List.of()),
                        MerkleTree.root(
                                results.stream().map(TransactionResult::toBytes).toList()),
                        state.root(),
                        own.hash(),
                        next.orElse(own).hash()),
                List.of());
        states.add(state);
        store.commit(new Commit(
                block,
                results,
                StateChanges.NONE,
                List.of(),
                certified ? Optional.of(finalization(block.header(), own)) : Optional.empty(),
                next.map(set -> new EpochStart(
                        epoch.next(),
                        block.id(),
                        block.height(),
                        block.header().time(),
                        block.header().stateRoot(),
                        set)),
                List.of()));
    }

    BlockHeader header(long height) {
        return store.header(new Height(height)).orElseThrow();
    }

    SmallTree tree(long height) {
        return states.get((int) height);
    }

    long top() {
        return states.size() - 1L;
    }

    /** The finalization of a header, signed by the first members of the set that form a quorum. */
    Certificate finalization(BlockHeader header, ValidatorSet set) {
        return certificate(
                VoteSubject.finalize(
                        new Round(header.epoch(), new View(header.height().number() + 1)), View.ZERO, header.id()),
                set);
    }

    Certificate certificate(VoteSubject subject, ValidatorSet set) {
        Signers signers = Signers.none(set.size());
        for (int i = 0; !set.isQuorum(signers); i++) {
            signers = signers.with(new ValidatorIndex(i));
        }
        return certificate(subject, set, signers);
    }

    Certificate certificate(VoteSubject subject, ValidatorSet set, Signers signers) {
        List<Signature> signatures = new ArrayList<>();
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            signatures.add(signerOf(set.validators().get(i)).sign(SigningBytes.of(genesis.chain(), subject)));
        }
        return new Certificate(subject, signers, signatures);
    }

    private static Signer signerOf(Validator validator) {
        for (int key = 0; key < 100; key++) {
            if (signer(key).publicKey().equals(validator.key())) {
                return signer(key);
            }
        }
        throw new IllegalStateException("no signer has this key");
    }

    ReceiptVerifier verifier() {
        return new ReceiptVerifier(genesis, SCHEME, NAMES);
    }

    /** The claim that an entry has its value after the block at a height, with the proof. */
    Receipt.Entry claim(long height, String name) {
        return new Receipt.Entry(
                "entry", name, tree(height).value(name), tree(height).prove(name));
    }

    Receipt entry(long height, String name) {
        return built(height, claim(height, name), Optional.empty());
    }

    Receipt execution(long height, int index) {
        ReceiptBuilder.Executed executed = ReceiptBuilder.claim(store, new Location(new Height(height), index))
                .orElseThrow();
        return built(executed.height().number(), executed.claim(), Optional.empty());
    }

    Receipt built(long height, Receipt.Claim claim, Optional<Height> checkpoint) {
        return ((ReceiptBuilder.Built.Ready)
                        new ReceiptBuilder(store, genesis).build(new Height(height), claim, checkpoint))
                .receipt();
    }

    static Receipt sealed(Receipt receipt) {
        return receipt.sealed(StoredForms.seal(receipt));
    }
}
