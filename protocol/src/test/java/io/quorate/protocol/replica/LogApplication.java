package io.quorate.protocol.replica;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A minimal application: a log of transactions. Its state root is a hash chain over the ids of all transactions, each
 * of which executes once. It also records punished offences.
 */
class LogApplication implements Application {
    /** An operation withheld until a block is final. */
    static final byte[] SECRET = {'S'};

    private static final byte EVIDENCE = 'A';
    private static final StateKey ROOT = StateKey.of("root");

    private final Map<Epoch, ValidatorSet> sets;

    /** An application that always keeps the validator set of genesis. */
    LogApplication() {
        this(new TreeMap<>());
    }

    /** An application that changes to the given sets at the start of their epochs. */
    LogApplication(Map<Epoch, ValidatorSet> sets) {
        this.sets = sets;
    }

    @Override
    public Execution genesis(Genesis genesis) {
        return execution(Sha256.hash(), new TreeMap<>(), List.of(), genesis.validators());
    }

    @Override
    public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
        if (transactions.stream().filter(this::isEvidence).count() > MAX_EVIDENCE_PER_BLOCK) {
            return new Outcome.Invalid(new Rejection("TOO_MUCH_EVIDENCE", "too many in the block"));
        }
        Hash root = Hash.of(parent.get(ROOT).orElseThrow());
        TreeMap<StateKey, Optional<byte[]>> changes = new TreeMap<>();
        List<TransactionResult> results = new ArrayList<>();
        for (Transaction transaction : transactions) {
            Optional<Rejection> rejection = checkInclusion(parent, context.time(), transaction);
            if (rejection.isPresent() || changes.containsKey(seen(transaction.id()))) {
                return new Outcome.Invalid(rejection.orElse(new Rejection("ALREADY_EXECUTED", "twice in the block")));
            }
            changes.put(seen(transaction.id()), Optional.of(new byte[] {1}));
            for (byte[] operation : transaction.operations()) {
                if (operation[0] == EVIDENCE) {
                    changes.put(
                            punished(StoredForms.evidence(Arrays.copyOfRange(operation, 1, operation.length))),
                            Optional.of(new byte[] {1}));
                }
            }
            root = Sha256.hash(root.toBytes(), transaction.id().hash().toBytes());
            results.add(new TransactionResult.Ok(transaction.id(), List.of()));
        }
        return execution(root, changes, results, next(context));
    }

    private ValidatorSet next(BlockContext context) {
        if (!context.lastOfEpoch()) {
            return context.validators();
        }
        return Optional.ofNullable(sets.get(context.epoch().next())).orElse(context.validators());
    }

    private static Execution execution(
            Hash root,
            SortedMap<StateKey, Optional<byte[]>> changes,
            List<TransactionResult> results,
            ValidatorSet next) {
        changes.put(ROOT, Optional.of(root.toBytes()));
        return new Execution(root, new StateChanges(changes), results, List.of(), next, 0);
    }

    @Override
    public Optional<Rejection> checkInclusion(ReadableState parent, BlockTime time, Transaction transaction) {
        if (parent.get(seen(transaction.id())).isPresent()) {
            return Optional.of(new Rejection("ALREADY_EXECUTED", "it was executed"));
        }
        return time.isAfter(transaction.expiry())
                ? Optional.of(new Rejection("EXPIRED", "it has expired"))
                : Optional.empty();
    }

    @Override
    public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction) {
        if (isEvidence(transaction)) {
            byte[] operation = transaction.operations().get(0);
            return checkEvidence(last, time, StoredForms.evidence(Arrays.copyOfRange(operation, 1, operation.length)));
        }
        return transaction.operations().stream().limit(1).anyMatch(first -> Arrays.equals(first, SECRET))
                        && time.equals(BlockTime.EPOCH)
                ? Optional.of(new Rejection("TOO_EARLY", "nothing is final yet"))
                : Optional.empty();
    }

    /** Each key is a member of its own. */
    @Override
    public Optional<Share> share(ReadableState state, Transaction transaction) {
        return Optional.of(new Share(transaction.sender().toHex(), Share.Kind.GENERAL));
    }

    private static StateKey seen(TransactionId id) {
        return StateKey.of("seen/" + id);
    }

    @Override
    public byte[] evidenceOperation(Evidence evidence) {
        byte[] proof = StoredForms.encode(evidence);
        return ByteBuffer.allocate(1 + proof.length).put(EVIDENCE).put(proof).array();
    }

    @Override
    public boolean isEvidence(Transaction transaction) {
        return !transaction.operations().isEmpty() && transaction.operations().get(0)[0] == EVIDENCE;
    }

    @Override
    public Optional<Rejection> checkEvidence(ReadableState state, BlockTime time, Evidence evidence) {
        return state.get(punished(evidence)).map(mark -> new Rejection("RECORDED", "it was punished"));
    }

    static StateKey punished(Evidence evidence) {
        return punished(Offence.of(evidence).get(0));
    }

    static StateKey punished(Offence offence) {
        return StateKey.of("punished/" + offence);
    }
}
