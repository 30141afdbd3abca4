package io.quorate.client;

import com.google.protobuf.Message;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What an attacker with all consensus keys of a development chain can do: it changes the entries in the receipt of a
 * request, and finalizes a block with that state.
 */
public final class ForgedState {
    private final ReceiptEntries names = new ReceiptEntries();
    private final Map<Reference, Optional<byte[]>> entries = new LinkedHashMap<>();
    private final BlockHeader real;
    private final SignatureScheme votes;
    private final ValidatorSet set;
    private final ChainId chain;
    private BlockTime time;

    /**
     * @param genesis the chain of the forged receipt, which need not be that of the genuine one
     * @param genuine a receipt of several entries
     */
    public ForgedState(Genesis genesis, Receipt genuine) {
        ((Receipt.Entries) genuine.claim())
                .entries()
                .forEach(entry -> entries.put(new Reference(entry.kind(), entry.name()), entry.value()));
        real = genuine.proven();
        votes = VectorChain.scheme(genesis.scheme());
        set = genesis.validators();
        chain = genesis.chain();
        time = real.time();
    }

    /** The entries that the receipt will prove, present or absent. Changes of the map change the state. */
    public Map<Reference, Optional<byte[]>> entries() {
        return entries;
    }

    <V extends Message> ForgedState put(Table<V> table, String key, V value) {
        entries.put(new Reference(table.toString(), key), Optional.of(value.toByteArray()));
        return this;
    }

    public <V extends Message> V get(Table<V> table, String key) {
        return table.decode(entries.get(new Reference(table.toString(), key)).orElseThrow());
    }

    public <V extends Message> ForgedState edit(Table<V> table, String key, UnaryOperator<V> edit) {
        return editBytes(table, key, bytes -> edit.apply(table.decode(bytes)).toByteArray());
    }

    ForgedState editBytes(Table<?> table, String key, UnaryOperator<byte[]> edit) {
        Reference entry = new Reference(table.toString(), key);
        entries.put(entry, Optional.of(edit.apply(entries.get(entry).orElseThrow())));
        return this;
    }

    /** Proves that an entry is absent. */
    ForgedState delete(Table<?> table, String key) {
        entries.put(new Reference(table.toString(), key), Optional.empty());
        return this;
    }

    /** Proves nothing about an entry. */
    ForgedState omit(Table<?> table, String key) {
        Objects.requireNonNull(entries.remove(new Reference(table.toString(), key)), key);
        return this;
    }

    /** Gives the block another time. */
    public void setTime(BlockTime other) {
        time = other;
    }

    /** A receipt with a correct certificate and correct proofs. */
    public Receipt receipt() {
        Map<StateKey, byte[]> stored = new HashMap<>();
        entries.forEach((entry, value) -> value.ifPresent(bytes -> stored.put(key(entry), bytes)));
        MemoryState state = MemoryState.of(stored);
        List<Receipt.Entry> proven = new ArrayList<>();
        entries.forEach((entry, value) ->
                proven.add(new Receipt.Entry(entry.kind(), entry.name(), value, state.prove(key(entry)))));
        return VectorChain.sealed(List.of(finalized(state.root())), List.of(), new Receipt.Entries(proven));
    }

    private Receipt.Step finalized(Hash stateRoot) {
        BlockHeader header = new BlockHeader(
                real.version(),
                chain,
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
                set.hash(),
                set.hash());
        VoteSubject subject = VoteSubject.finalize(new Round(header.epoch(), new View(1)), View.ZERO, header.id());
        Signers signers = Signers.none(set.size());
        List<Signature> signatures = new ArrayList<>();
        for (ValidatorIndex index : set.indexes()) {
            Optional<Signer> signer = LedgerChain.signer(set.get(index), votes);
            if (signer.isPresent()) {
                signers = signers.with(index);
                signatures.add(signer.get().sign(SigningBytes.of(chain, subject)));
            }
        }
        return new Receipt.Step(header, new Certificate(subject, signers, signatures), set);
    }

    private StateKey key(Reference entry) {
        return names.key(entry.kind(), entry.name()).orElseThrow();
    }
}
