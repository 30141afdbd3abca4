package io.quorate.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.InstanceKey;
import io.quorate.chain.proto.MembersProto;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.proto.QuorumProto;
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
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What an attacker with all consensus keys of a development chain can do: it changes the entries in the receipt of a
 * decision, and finalizes a block with that state. It has no key of an approver.
 */
public final class ForgedState {
    private final ReceiptEntries names = new ReceiptEntries();
    private final Map<Reference, byte[]> entries = new LinkedHashMap<>();
    private final Reference decision;
    private final String number;
    private final BlockHeader real;
    private final SignatureScheme votes;
    private ValidatorSet set;
    private ChainId chain;
    private BlockTime time;

    /** @param genuine the receipt of a decision that exists */
    public ForgedState(Genesis genesis, Receipt genuine) {
        Receipt.Entry claim = (Receipt.Entry) genuine.claim();
        Stream.concat(Stream.of(claim), claim.parts().stream())
                .forEach(entry -> entries.put(
                        new Reference(entry.kind(), entry.name()), entry.value().orElseThrow()));
        decision = new Reference(claim.kind(), claim.name());
        number = Long.toString(
                QuorumTables.DECISIONS.decode(entries.get(decision)).getNumber());
        real = genuine.proven();
        votes = VectorChain.scheme(genesis.scheme());
        set = genesis.validators();
        chain = genesis.chain();
        time = real.time();
    }

    /** The decision, followed by its parts. */
    public List<Reference> entries() {
        return List.copyOf(entries.keySet());
    }

    public ForgedState bytes(Reference entry, UnaryOperator<byte[]> edit) {
        entries.put(entry, edit.apply(Objects.requireNonNull(entries.get(entry), entry.toString())));
        return this;
    }

    /** Lets the decision name the request as it now is. */
    public ForgedState rehashRequest() {
        Hash hash = Sha256.hash("quorate.request.v1".getBytes(US_ASCII), entries.get(part(ReceiptEntries.REQUEST)));
        return decision(edit -> edit.setRequestHash(ByteString.copyFrom(hash.toBytes())));
    }

    ForgedState decision(Consumer<QuorumProto.Decision.Builder> edit) {
        return edit(decision, QuorumProto.Decision.newBuilder(), edit);
    }

    /** Records the decision as decided for a value, whatever its ballots say. */
    ForgedState decided(String value) {
        return decision(edit -> {
            edit.getClosingBuilder().setStatus(QuorumProto.Status.DECIDED).setTime(time.millis());
            edit.getCountBuilder().setLeadingValue(value).getLeadingBuilder().setWeight(3);
        });
    }

    ForgedState request(Consumer<QuorumProto.Request.Builder> edit) {
        return edit(part(ReceiptEntries.REQUEST), QuorumProto.Request.newBuilder(), edit)
                .rehashRequest();
    }

    ForgedState electors(Consumer<QuorumProto.Electorate.Builder> edit) {
        return edit(part(ReceiptEntries.ELECTORS), QuorumProto.Electorate.newBuilder(), edit);
    }

    public ForgedState ballot(String voter, Consumer<QuorumProto.Ballot.Builder> edit) {
        return edit(ballotName(voter), QuorumProto.Ballot.newBuilder(), edit);
    }

    QuorumProto.Ballot ballot(String voter) {
        return QuorumTables.BALLOTS.decode(entries.get(ballotName(voter)));
    }

    /** Changes the record of the key of a voter's ballot. */
    ForgedState key(String voter, Consumer<MembersProto.Key.Builder> edit) {
        return edit(keyName(ballot(voter)), MembersProto.Key.newBuilder(), edit);
    }

    /** Makes this the latest ballot. It is stored under the given name, which need not be that of its voter. */
    ForgedState add(String name, QuorumProto.Ballot ballot) {
        entries.putIfAbsent(
                keyName(ballot),
                MembersProto.Key.newBuilder().setInstance(name).build().toByteArray());
        return decision(edit -> {
            entries.put(
                    ballotName(name),
                    ballot.toBuilder()
                            .setPreviousVoter(edit.getLastVoter())
                            .build()
                            .toByteArray());
            edit.setLastVoter(name);
        });
    }

    /** Gives the block another time. */
    public ForgedState at(BlockTime other) {
        time = other;
        return this;
    }

    /** Moves the state to another chain of development keys, as a restart does. */
    ForgedState on(Genesis other) {
        chain = other.chain();
        set = other.validators();
        return this;
    }

    /** A receipt with a correct certificate and correct proofs. It lacks the parts that do not exist, or would repeat a ballot. */
    public Receipt receipt() {
        Map<StateKey, byte[]> stored = new HashMap<>();
        entries.forEach((entry, value) -> stored.put(key(entry), value));
        MemoryState state = MemoryState.of(stored);
        List<Receipt.Entry> proven = new ArrayList<>();
        Set<Reference> ballots = new HashSet<>();
        Deque<Reference> due = new ArrayDeque<>(List.of(decision));
        while (!due.isEmpty()) {
            Reference next = due.remove();
            byte[] value = entries.get(next);
            if (value != null && (!next.kind().equals(ReceiptEntries.BALLOT) || ballots.add(next))) {
                proven.add(new Receipt.Entry(next.kind(), next.name(), Optional.of(value), state.prove(key(next))));
                due.addAll(names.references(next, value));
            }
        }
        return VectorChain.sealed(
                List.of(finalized(state.root())), List.of(), proven.get(0).withParts(proven.subList(1, proven.size())));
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
        Subject subject = Subject.finalize(new Round(header.epoch(), new View(1)), View.ZERO, header.id());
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

    private <B extends Message.Builder> ForgedState edit(Reference entry, B builder, Consumer<B> edit) {
        builder.mergeFrom(Encoding.decode(builder.build(), entries.get(entry)));
        edit.accept(builder);
        return bytes(entry, unused -> builder.build().toByteArray());
    }

    private StateKey key(Reference entry) {
        return names.key(entry.kind(), entry.name()).orElseThrow();
    }

    Reference part(String kind) {
        return new Reference(kind, number);
    }

    Reference ballotName(String voter) {
        return new Reference(ReceiptEntries.BALLOT, number + "/" + voter);
    }

    private static Reference keyName(QuorumProto.Ballot ballot) {
        return new Reference(
                InstanceKey.TABLE.toString(), VectorFiles.hex(ballot.getKey().toByteArray()));
    }
}
