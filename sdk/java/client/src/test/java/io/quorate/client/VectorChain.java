package io.quorate.client;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A chain without randomness, whose receipts become test vectors. */
final class VectorChain {
    final String name;
    final LedgerChain ledger;
    private final VectorFiles out;
    private long salt;

    VectorChain(VectorFiles out, String name, Genesis specification) {
        this.out = out;
        this.name = name;
        this.ledger = new LedgerChain(specification);
        out.genesis(name, Json.read(ledger.genesisFile));
    }

    /** A new history of the chain of Alice, Bob and Charlie. */
    static VectorChain basic(VectorFiles out) {
        return new VectorChain(out, "basic", specification(SignatureSchemes.ed25519(), ALICE, BOB, CHARLIE));
    }

    /** A new history of a chain of Alice and Bob, who vote with this scheme. */
    static VectorChain ofScheme(VectorFiles out, String name, String scheme) {
        ObjectNode file = GenesisFormat.tree(specification(scheme(scheme), ALICE, BOB));
        file.put("maxBlockBytes", Limits.MAX_BODY_BYTES);
        return new VectorChain(out, name, GenesisFormat.parse(file.toString().getBytes(UTF_8), name));
    }

    /** Has the modules of release 0.3.0 only. {@link LedgerChain#specification} has all modules of the program. */
    static Genesis specification(SignatureScheme votes, DevelopmentKeys... first) {
        return LedgerChain.specification(votes, first).withModules(FirstModules.of(Applications.modules()));
    }

    static SignatureScheme scheme(String id) {
        return SignatureSchemes.deterministic(id).orElseThrow();
    }

    static byte[] seed(String holder, SignatureScheme scheme) {
        byte[] seed = new byte[scheme.seedLength()];
        new Random(holder.hashCode()).nextBytes(seed);
        return seed;
    }

    static Signer signer(String holder) {
        return SignatureSchemes.ed25519().signer(seed(holder, SignatureSchemes.ed25519()));
    }

    static Operation put(String key, String value) {
        return KvCalls.put(key, Bytes.of(value.getBytes(UTF_8)));
    }

    BlockTime in(Duration later) {
        return ledger.top().header().time().plus(later);
    }

    Transaction transaction(Signer sender, Operation... operations) {
        salt++;
        Transaction.Draft draft = new Transaction.Draft(
                ledger.genesis.chain(),
                sender.publicKey(),
                new Transaction.Salt(48, salt),
                in(Duration.ofMinutes(2)),
                Stream.of(operations).map(Operation::encode).toList());
        return draft.signed(sender.sign(draft.signingBytes()));
    }

    void send(Signer sender, Operation... operations) {
        assertThat(ledger.block(transaction(sender, operations))).hasOnlyElementsOfType(TransactionResult.Ok.class);
    }

    /** Registers an instance of the member for each holder, under the holder's name and key. */
    void register(DevelopmentKeys member, String... holders) {
        send(
                member.operator().signer(),
                Stream.of(holders)
                        .map(holder -> ledger.registration(member.id() + "/" + holder, signer(holder)))
                        .toArray(Operation[]::new));
    }

    void send(String sender, Operation... operations) {
        send(signer(sender), operations);
    }

    /** A header with the real signatures of the validators at these indexes. */
    Step signed(BlockHeader header, VoteSubject subject, ValidatorSet set, int... indexes) {
        Signers signers = Signers.none(set.size());
        List<Signature> signatures = new ArrayList<>();
        for (int index : indexes) {
            signers = signers.with(new ValidatorIndex(index));
            signatures.add(ledger.signer(set.validators().get(index)).sign(SigningBytes.of(header.chain(), subject)));
        }
        return new Step(header, new Certificate(subject, signers, signatures), set);
    }

    Step finalized(BlockHeader header, ValidatorSet set, int... indexes) {
        return signed(
                header,
                VoteSubject.finalize(new Round(header.epoch(), new View(7)), new View(5), header.id()),
                set,
                indexes);
    }

    static Receipt sealed(List<Step> steps, List<BlockHeader> descent, Receipt.Claim claim) {
        Receipt receipt = new Receipt(Optional.empty(), steps, descent, claim, Hash.ZERO);
        return receipt.sealed(StoredForms.seal(receipt));
    }

    /** Changes the receipt and seals it again, as a forger would. */
    static byte[] edited(Receipt receipt, Consumer<Wire.Receipt.Builder> edit) {
        Wire.Receipt.Builder wire =
                Encoding.decode(Wire.Receipt.getDefaultInstance(), StoredForms.encode(receipt)).toBuilder();
        edit.accept(wire);
        Hash seal = Sha256.hash(
                "quorate.receipt.v1".getBytes(UTF_8), wire.clearSeal().build().toByteArray());
        return wire.setSeal(ByteString.copyFrom(seal.toBytes())).build().toByteArray();
    }

    void proven(String title, Receipt receipt) {
        proven(title, receipt, Optional.empty());
    }

    /** Adds a valid receipt. */
    ObjectNode proven(String title, Receipt receipt, Optional<TrustedBlock> trustedBlock) {
        ObjectNode vector = add(title, "proven").put("receiptHex", VectorFiles.hex(StoredForms.encode(receipt)));
        trustedBlock.ifPresent(block -> vector.put("pin", block.toString()));
        return vector.put("block", TrustedBlock.of(receipt.proven()).toString());
    }

    ObjectNode refused(String title, Check check, Receipt receipt) {
        return refused(title, check, StoredForms.encode(receipt));
    }

    ObjectNode refused(String title, Check check, Receipt receipt, Consumer<Wire.Receipt.Builder> edit) {
        return refused(title, check, edited(receipt, edit));
    }

    ObjectNode refused(String title, Check check, byte[] receipt) {
        return add(title, "refused").put("check", check.id()).put("receiptHex", VectorFiles.hex(receipt));
    }

    ObjectNode add(String title, String verdict) {
        return out.add("receipts", title).put("genesis", name).put("verdict", verdict);
    }
}
