package io.quorate.storage;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Random well-formed blocks, votes and certificates. They are not valid, since the storage does not verify its data.
 */
public final class StoredSamples {
    public static final ChainId CHAIN = new ChainId(hash("chain"));
    public static final ChainId OTHER_CHAIN = new ChainId(hash("other chain"));
    static final int VALIDATORS = 4;
    static final int BLOCKS_IN_EPOCH = 5;
    public static final int KEYS = 20;

    private StoredSamples() {}

    public static Hash hash(String text) {
        return Sha256.hash(text.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    static Signature signature(Random random) {
        return Signature.of(bytes(random, 64));
    }

    public static ValidatorSet set(long seed) {
        Random random = new Random(seed);
        List<Validator> validators = new ArrayList<>();
        for (int i = 0; i < VALIDATORS; i++) {
            validators.add(new Validator(PublicKey.of(bytes(random, 32)), new VotingPower(1 + random.nextInt(9))));
        }
        return ValidatorSet.of(validators);
    }

    public static Vote vote(Random random) {
        Round round = Round.of(random.nextInt(3), 2 + random.nextInt(1000));
        VoteSubject subject = switch (random.nextInt(3)) {
            case 0 -> VoteSubject.nullify(round);
            case 1 -> VoteSubject.notarize(round, View.ZERO, new BlockId(Hash.of(bytes(random, 32))));
            default -> VoteSubject.finalize(round, View.ZERO, new BlockId(Hash.of(bytes(random, 32))));
        };
        return new Vote(subject, new ValidatorIndex(random.nextInt(VALIDATORS)), signature(random));
    }

    public static Certificate certificate(Random random) {
        BitSet signers = new BitSet();
        signers.set(0, 3);
        return new Certificate(
                vote(random).subject(),
                Signers.of(VALIDATORS, signers),
                List.of(signature(random), signature(random), signature(random)));
    }

    public static Transaction transaction(Random random) {
        Transaction.Draft draft = new Transaction.Draft(
                CHAIN,
                PublicKey.of(bytes(random, 32)),
                new Transaction.Salt(random.nextLong(), random.nextLong()),
                new BlockTime(1_000),
                List.of(bytes(random, 1 + random.nextInt(300))));
        return draft.signed(signature(random));
    }

    public static Block block(Random random, Height height, BlockId parent, Epoch epoch) {
        return block(random, height, parent, epoch, () -> Hash.of(bytes(random, 32)));
    }

    private static Block block(Random random, Height height, BlockId parent, Epoch epoch, Supplier<Hash> root) {
        List<Transaction> transactions = new ArrayList<>();
        for (int count = random.nextInt(4); count > 0; count--) {
            transactions.add(transaction(random));
        }
        ValidatorSet set = set(epoch.number());
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                CHAIN,
                epoch,
                height,
                parent,
                new ValidatorIndex(random.nextInt(VALIDATORS)),
                new BlockTime(height.number() * 10),
                transactions.size(),
                Block.operationCount(transactions),
                Block.bodySize(transactions),
                hash("transactions"),
                hash("results"),
                root.get(),
                set.hash(),
                set.hash());
        return Block.of(header, transactions);
    }

    public static Entry entry(Random random) {
        return switch (random.nextInt(10)) {
            case 0 -> new Entry.Held(certificate(random));
            case 1 ->
                new Entry.Stored(
                        block(random, new Height(1 + random.nextInt(100)), new BlockId(hash("parent")), Epoch.ZERO));
            case 3 -> new Entry.PooledEvidence(evidence(random));
            case 4 -> new Entry.Silenced(new Epoch(random.nextInt(3)));
            case 5 -> new Entry.Resumed(Round.of(random.nextInt(3), random.nextInt(100)));
            case 2 -> new Entry.Floor(Round.of(random.nextInt(3), random.nextInt(100)));
            default -> new Entry.Signed(vote(random));
        };
    }

    private static Evidence evidence(Random random) {
        Round round = Round.of(random.nextInt(3), 1 + random.nextInt(100));
        ValidatorIndex validator = new ValidatorIndex(random.nextInt(100));
        Vote nullify =
                new Vote(VoteSubject.nullify(round), validator, vote(random).signature());
        Vote finalize = new Vote(
                VoteSubject.finalize(round, View.ZERO, new BlockId(hash("lie"))),
                validator,
                vote(random).signature());
        return Evidence.of(nullify, finalize).orElseThrow();
    }

    public static List<Entry> entries(Random random, int count) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(entry(random));
        }
        return entries;
    }

    /** The events of a block. Every third block has none. */
    static List<Event> events(Height height) {
        return height.number() % 3 == 0
                ? List.of()
                : List.of(new Event("sample", new TreeMap<>(Map.of("height", height.toString()))));
    }

    public static StateKey key(int index) {
        return StateKey.of("key " + index);
    }

    /** Creates the commits of a chain from genesis on. The same seed gives the same chain. */
    public static final class Chain {
        private final Random random;
        private final MemoryState state = new MemoryState();
        private Height height = Height.ZERO;
        private BlockId parent = VoteSubject.NO_BLOCK;
        private Epoch epoch = Epoch.ZERO;

        public Chain(long seed) {
            this.random = new Random(seed);
        }

        /** The next commit. It sets all keys of the state to the block's height, or deletes them all. */
        public Commit next() {
            return next(new TreeMap<>());
        }

        /** The next commit, which also writes a value of this many bytes. */
        public Commit nextWithValue(int length) {
            return next(new TreeMap<>(Map.of(StateKey.of("long value"), Optional.of(bytes(random, length)))));
        }

        private Commit next(TreeMap<StateKey, Optional<byte[]>> changes) {
            boolean delete = random.nextInt(10) == 0;
            for (int i = 0; i < KEYS; i++) {
                byte[] value = height.toString().getBytes(StandardCharsets.UTF_8);
                changes.put(key(i), delete ? Optional.empty() : Optional.of(value));
            }
            Block block = block(
                    random,
                    height,
                    parent,
                    epoch,
                    StateChanges.of(state, changes).over(state)::root);
            boolean last = height.number() % BLOCKS_IN_EPOCH == 0;
            if (last && height.number() > 0) {
                epoch = epoch.next();
            }
            Optional<EpochStart> next = last
                    ? Optional.of(new EpochStart(
                            epoch,
                            block.id(),
                            height,
                            block.header().time(),
                            block.header().stateRoot(),
                            set(epoch.number())))
                    : Optional.empty();
            List<TransactionResult> results = new ArrayList<>();
            for (Transaction transaction : block.transactions()) {
                results.add(
                        random.nextBoolean()
                                ? new TransactionResult.Ok(transaction.id(), List.of())
                                : new TransactionResult.Failed(transaction.id(), 0, "kv", "no", new byte[] {1, 2, 3}));
            }
            IndexedTransaction.write(
                    height, block.transactions(), (key, value) -> changes.put(key, Optional.of(value)));
            Commit commit = new Commit(
                    block,
                    results,
                    StateChanges.of(state, changes),
                    events(height),
                    random.nextBoolean() ? Optional.of(certificate(random)) : Optional.empty(),
                    next,
                    random.nextBoolean() ? List.of(certificate(random)) : List.of());
            state.apply(commit.changes());
            parent = block.id();
            height = height.next();
            return commit;
        }
    }
}
