package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.canonical;
import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;

import com.google.protobuf.ByteString;
import io.quorate.api.application.Applications;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.receipt.CallDecoder;
import io.quorate.chain.Chain;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A state after two blocks, on which each input is executed in the last block of an epoch, and leaves no trace. */
final class FuzzChain {
    private static final SignatureScheme SCHEME = SignatureSchemes.ed25519();

    final Chain chain;
    final MemoryState state = new MemoryState();

    private final Genesis genesis;
    private final BlockTime expiry;
    private final List<Throwable> errors = new ArrayList<>();

    FuzzChain(Genesis genesis) {
        this.genesis = genesis;
        this.expiry = genesis.time().plus(Duration.ofMinutes(2));
        this.chain =
                new Chain(genesis, Applications.modules().all(), SCHEME, SCHEME, (_, _, error) -> errors.add(error));
        state.apply(chain.genesis(genesis).changes());
    }

    void setUp(int height, Transaction... setup) {
        Execution done = (Execution) chain.execute(state, block(height, false), List.of(setup));
        require(
                done.results().stream().allMatch(TransactionResult.Ok.class::isInstance),
                "the setup succeeds: " + done.results());
        state.apply(done.changes());
    }

    ChainSnapshots snapshots() {
        return LoadedChain.of(genesis).snapshots();
    }

    /** Whether any of the senders can submit the operation. Each module is also asked the query. */
    boolean accepts(byte[] query, byte[] operation, PublicKey... senders) {
        errors.clear();
        for (ModuleSpec module : Applications.modules().specs()) {
            chain.query(state, new Height(2), genesis.time(), module.name(), ByteString.copyFrom(query));
        }
        boolean wellFormed = false;
        for (PublicKey sender : senders) {
            wellFormed |= executes(sender, operation);
        }
        if (!errors.isEmpty()) {
            throw new AssertionError("a built-in module threw", errors.getFirst());
        }
        return wellFormed;
    }

    private boolean executes(PublicKey sender, byte[] operation) {
        Optional<Transaction> transaction = decoded(() -> transaction(sender, List.of(operation)));
        if (transaction.isEmpty()) {
            return false;
        }
        chain.checkInclusion(state, genesis.time(), transaction.get());
        chain.checkAdmission(state, genesis.time(), transaction.get());
        chain.share(state, transaction.get());
        List<Transaction> body = List.of(transaction.get());
        if (!(chain.execute(state, block(3, true), body) instanceof Execution done)) {
            return false;
        }
        require(
                chain.propose(state, block(3, true), body, () -> Long.MAX_VALUE) instanceof Execution proposed
                        && proposed.stateRoot().equals(done.stateRoot()),
                "the proposer and the voters reach the same state");
        require(
                canonical(StoredForms.encode(done.results()), StoredForms::results, StoredForms::encode)
                        .isPresent(),
                "the stored result can be read");
        // What the explorer and a receipt show of the transaction.
        new CallDecoder(chain.schemas())
                .decode(transaction.get(), done.results().get(0))
                .forEach(call -> Oracles.requirePrintable(call.name()));
        return !(done.results().get(0) instanceof TransactionResult.Failed failed
                && failed.code().equals("MALFORMED_OPERATION"));
    }

    private BlockContext block(int height, boolean last) {
        return new BlockContext(
                new Height(height),
                new Epoch(1),
                genesis.time().plus(Duration.ofSeconds(height)),
                genesis.validators(),
                new ValidatorIndex(0),
                last);
    }

    Transaction transaction(PublicKey sender, List<byte[]> operations) {
        return new Transaction.Draft(genesis.chain(), sender, new Transaction.Salt(0, 0), expiry, operations)
                .signed(Signature.of(new byte[64]));
    }
}
