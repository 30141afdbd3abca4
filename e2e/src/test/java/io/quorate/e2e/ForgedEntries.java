package io.quorate.e2e;

import com.google.protobuf.Message;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What an attacker with the only consensus key of the chain {@code dev} can do: it changes the entries of a receipt, and
 * finalizes a block with that state.
 */
final class ForgedEntries {
    private final Map<Reference, Optional<byte[]>> entries = new LinkedHashMap<>();
    private final ValidatorSet validators;
    private final BlockHeader real;
    private BlockTime time;

    ForgedEntries(ValidatorSet validators, Receipt genuine) {
        this.validators = validators;
        ((Receipt.Entries) genuine.claim())
                .entries()
                .forEach(entry -> entries.put(new Reference(entry.kind(), entry.name()), entry.value()));
        real = genuine.proven();
        time = real.time();
    }

    <V extends Message> V get(Table<V> table, String key) {
        return table.decode(entries.getOrDefault(new Reference(table.toString(), key), Optional.empty())
                .orElseThrow());
    }

    <V extends Message> ForgedEntries change(Table<V> table, String key, UnaryOperator<V> change) {
        entries.put(
                new Reference(table.toString(), key),
                Optional.of(change.apply(get(table, key)).toByteArray()));
        return this;
    }

    /** Gives the block another time. */
    ForgedEntries at(BlockTime other) {
        time = other;
        return this;
    }

    /** A receipt with a correct certificate and correct proofs. */
    Receipt receipt() {
        Map<StateKey, byte[]> stored = new HashMap<>();
        entries.forEach((entry, value) -> value.ifPresent(bytes -> stored.put(key(entry), bytes)));
        MemoryState state = MemoryState.of(stored);
        List<Receipt.Entry> proven = entries.entrySet().stream()
                .map(entry -> new Receipt.Entry(
                        entry.getKey().kind(),
                        entry.getKey().name(),
                        entry.getValue(),
                        state.prove(key(entry.getKey()))))
                .toList();
        Receipt receipt = new Receipt(
                Optional.empty(), List.of(finalized(state.root())), List.of(), new Receipt.Entries(proven), Hash.ZERO);
        return receipt.sealed(StoredForms.seal(receipt));
    }

    private Receipt.Step finalized(Hash stateRoot) {
        BlockHeader header = new BlockHeader(
                real.version(),
                real.chain(),
                real.epoch(),
                real.height(),
                real.parent(),
                real.proposer(),
                time,
                real.transactionCount(),
                real.operationCount(),
                real.bodySize(),
                real.transactionsRoot(),
                real.resultsRoot(),
                stateRoot,
                validators.hash(),
                validators.hash());
        Subject subject = Subject.finalize(new Round(header.epoch(), new View(1)), View.ZERO, header.id());
        Signature signature = DevelopmentKeys.ALICE.consensus().signer().sign(SigningBytes.of(real.chain(), subject));
        Signers signers = Signers.none(validators.size()).with(new ValidatorIndex(0));
        return new Receipt.Step(header, new Certificate(subject, signers, List.of(signature)), validators);
    }

    private static StateKey key(Reference entry) {
        return new ReceiptEntries().key(entry.kind(), entry.name()).orElseThrow();
    }
}
