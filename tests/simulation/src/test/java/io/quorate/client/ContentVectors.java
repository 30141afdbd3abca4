package io.quorate.client;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.KvProto;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.wire.TransactionWire;
import io.quorate.protocol.types.wire.TransactionWire.TransactionBody;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** receipts.md, The content of a transaction. */
final class ContentVectors {
    private static final Signer ALICE = DevelopmentKeys.ALICE.operator().signer();
    private static final Signer BOB = DevelopmentKeys.BOB.operator().signer();

    private final VectorFiles out;
    private final VectorChain chain;
    private final Transaction good;
    private final Receipt honest;

    ContentVectors(VectorFiles out) {
        this.out = out;
        chain = VectorChain.basic(out);
        good = chain.transaction(ALICE, VectorChain.put("alice/price", "42"), VectorChain.put("alice/unit", "kg"));
        honest = executed(chain, good);
    }

    void generate() {
        chain.proven("content: a transaction that succeeded", honest);
        Transaction failed = chain.transaction(BOB, VectorChain.put("bob/b", "1"), VectorChain.put("alice/b", "1"));
        chain.proven("content: a transaction that failed", executed(chain, failed));
        chain.proven("content: no operations", executed(chain, chain.transaction(ALICE)));
        chain.refused(
                "content: another transaction of the chain",
                Check.CONTENT,
                honest,
                wire -> wire.getExecutionBuilder().setContent(ByteString.copyFrom(failed.bytes())));
        altered();
        forged();
        longKeys();
    }

    private void altered() {
        ByteString cheaper =
                ByteString.copyFrom(VectorChain.put("alice/price", "41").encode());
        refusedBody("another call", Check.CONTENT, body -> body.setOperations(0, cheaper));
        refusedBody("the calls left out", Check.CONTENT, TransactionBody.Builder::clearOperations);
        refusedBody(
                "another sender",
                Check.CONTENT,
                body -> body.setSender(ByteString.copyFrom(BOB.publicKey().toBytes())));
        refused(
                "the signature of another key",
                Check.CONTENT,
                signed -> signed.setSignature(
                        ByteString.copyFrom(BOB.sign(good.signingBytes()).toBytes())));
        refused("no signature", Check.FORM, TransactionWire.Transaction.Builder::clearSignature);
        refused("a signature of 65 bytes", Check.FORM, signed -> signed.setSignature(zeros(65)));
        refused(
                "an unknown field",
                Check.FORM,
                signed -> signed.setBody(signed.getBody().concat(ByteString.fromHex("7801"))));
        refusedBody("a chain id of 31 bytes", Check.FORM, body -> body.setChainId(zeros(31)));
        refusedBody("a sender of 34 bytes", Check.FORM, body -> body.setSender(zeros(34)));
        refusedBody("a sender of 35 bytes", Check.CONTENT, body -> body.setSender(zeros(35)));
        refusedBody("a salt of 15 bytes", Check.FORM, body -> body.setSalt(zeros(15)));
        refusedBody("an expiry of 2^63", Check.FORM, body -> body.setExpiry(Long.MIN_VALUE));
        refusedBody("257 operations", Check.FORM, body -> body.addAllOperations(Collections.nCopies(255, zeros(0))));
    }

    private void forged() {
        ChainId id = good.chain();
        chain.refused(
                "forged: content that its sender did not sign",
                Check.CONTENT,
                certified(chain, signed(id, BOB, good.operations())));
        chain.refused(
                "forged: content for another chain",
                Check.CONTENT,
                certified(chain, signed(new ChainId(Hash.ZERO), ALICE, good.operations())));
        Operation hostile = Operation.of(
                "kv",
                KvProto.Call.newBuilder()
                        .setDelete(KvProto.Delete.newBuilder().setKey("\nsender \u001b[2J\u009b\u202e"))
                        .build());
        List<byte[]> operations = List.of(
                hostile.encode(), Operation.of("\nsender", hostile.call()).encode(), new byte[] {-1});
        chain.proven(
                "forged: content with control characters, and undecodable calls and results",
                certified(chain, signed(id, ALICE, operations)));
    }

    private void longKeys() {
        SignatureScheme scheme = VectorChain.scheme("ml-dsa-65");
        Signer sender = scheme.signer(VectorChain.seed("ann", scheme));
        VectorChain other = VectorChain.ofScheme(out, "ml-dsa", scheme.id());
        other.proven("content: signed with ed25519 on a chain of ml-dsa-65", executed(other, other.transaction(ALICE)));
        other.proven("forged: content signed with the chain's ml-dsa-65", certified(other, other.transaction(sender)));
        chain.refused(
                "forged: content signed with a scheme that the chain lacks",
                Check.CONTENT,
                certified(chain, chain.transaction(sender)));
    }

    private static Receipt executed(VectorChain chain, Transaction transaction) {
        chain.ledger.block(transaction);
        return chain.ledger.receiptWithContent(transaction);
    }

    /** A transaction that names Alice as its sender. */
    private Transaction signed(ChainId id, Signer signer, List<byte[]> operations) {
        Transaction.Draft draft =
                new Transaction.Draft(id, ALICE.publicKey(), new Transaction.Salt(0, 0), good.expiry(), operations);
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    /** A quorum signs the last block again, with an invented result in place of its only one. */
    private static Receipt certified(VectorChain chain, Transaction transaction) {
        TransactionResult result = new TransactionResult.Ok(transaction.id(), List.of(new byte[] {-1}));
        BlockHeader real = chain.ledger.top().header();
        String header = VectorFiles.hex(real.toBytes())
                .replace(
                        real.resultsRoot().toHex(),
                        MerkleTree.root(List.of(result.toBytes())).toHex());
        return VectorChain.sealed(
                List.of(chain.finalized(
                        BlockHeader.fromBytes(HexFormat.of().parseHex(header)), chain.ledger.set(), 0, 1)),
                List.of(),
                new Receipt.Execution(result, 0, List.of()).withContent(transaction));
    }

    private void refusedBody(String title, Check check, Consumer<TransactionBody.Builder> edit) {
        refused(title, check, signed -> {
            TransactionBody.Builder body =
                    Encoding.decode(
                            TransactionBody.getDefaultInstance(),
                            signed.getBody().toByteArray())
                            .toBuilder();
            edit.accept(body);
            signed.setBody(body.build().toByteString());
        });
    }

    private void refused(String title, Check check, Consumer<TransactionWire.Transaction.Builder> edit) {
        TransactionWire.Transaction.Builder signed =
                Encoding.decode(TransactionWire.Transaction.getDefaultInstance(), good.bytes()).toBuilder();
        edit.accept(signed);
        chain.refused(
                "content: " + title,
                check,
                honest,
                wire -> wire.getExecutionBuilder().setContent(signed.build().toByteString()));
    }

    private static ByteString zeros(int length) {
        return ByteString.copyFrom(new byte[length]);
    }
}
