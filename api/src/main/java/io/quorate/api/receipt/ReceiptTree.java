package io.quorate.api.receipt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/** A receipt as a JSON object. The methods that convert to the types of the protocol throw {@link IllegalArgumentException}. */
record ReceiptTree(
        @Doc("the format of the file") @Values(oneOf = ReceiptTree.FORMAT)
        String format,

        @Doc("by its kind a transaction, an unexecuted one, or an entry")
        ObjectNode claim,

        @Doc("from the claim's block up to the certified one") @Values(min = 0, max = Receipt.MAX_DESCENT)
        List<Header> descent,

        @Doc("where the proof begins, if not at genesis") Optional<Checkpoint> checkpoint,

        @Doc("certified headers, the earliest first") @Values(min = 1, max = Receipt.MAX_STEPS)
        List<Step> steps,

        @Doc("a checksum") Hash seal) {
    static final String FORMAT = "quorate-receipt-1";

    private static final String TRANSACTION = "transaction";
    private static final String UNEXECUTED = "unexecuted";

    static ReceiptTree of(Receipt receipt) {
        Record claim;
        if (receipt.claim() instanceof Receipt.Execution execution) {
            claim = new Executed(
                    TRANSACTION,
                    execution.result().transaction(),
                    ResultJson.of(execution.result()),
                    execution.index(),
                    execution.siblings());
        } else if (receipt.claim() instanceof Receipt.Unexecuted absent) {
            claim = new Unexecuted(
                    UNEXECUTED,
                    absent.id(),
                    absent.expiry(),
                    Entry.of(absent.entry()),
                    absent.gaps().stream().map(Proof::of).toList());
        } else {
            claim = Entry.of((Receipt.Entry) receipt.claim());
        }
        return new ReceiptTree(
                FORMAT,
                Json.of(claim),
                receipt.descent().stream().map(Header::of).toList(),
                receipt.checkpoint().map(start -> new Checkpoint(Header.of(start.header()), Member.of(start.set()))),
                receipt.steps().stream()
                        .map(step -> new Step(
                                Header.of(step.header()), Finalization.of(step.certificate()), Member.of(step.set())))
                        .toList(),
                receipt.seal());
    }

    Receipt toReceipt() {
        return new Receipt(
                checkpoint.map(
                        start -> new Receipt.Checkpoint(start.header.toHeader(), Member.toSet(start.validators))),
                steps.stream()
                        .map(step -> new Receipt.Step(
                                step.header.toHeader(),
                                step.finalization.toCertificate(),
                                Member.toSet(step.validators)))
                        .toList(),
                descent.stream().map(Header::toHeader).toList(),
                toClaim(),
                seal);
    }

    private Receipt.Claim toClaim() {
        return switch (claim.path("kind").asText()) {
            case TRANSACTION -> {
                Executed executed = Json.parse(claim, Executed.class);
                yield new Receipt.Execution(executed.result.toResult(executed.id), executed.index, executed.siblings);
            }
            case UNEXECUTED -> {
                Unexecuted absent = Json.parse(claim, Unexecuted.class);
                yield new Receipt.Unexecuted(
                        absent.id,
                        absent.expiryMillis,
                        absent.entry.toEntry(),
                        absent.gaps.stream().map(Proof::toProof).toList());
            }
            default -> Json.parse(claim, Entry.class).toEntry();
        };
    }

    record Executed(
            @Doc("transaction") String kind,
            @Doc("the transaction") TransactionId id,
            ResultJson result,
            @Doc("in its block") int index,

            @Doc("from the leaf up") @Values(min = 0, max = 32)
            List<Hash> siblings) {}

    record Unexecuted(
            @Doc("unexecuted") String kind,
            @Doc("the transaction") TransactionId id,
            @Doc("its expiry") BlockTime expiryMillis,
            @Doc("the roots of the executed ids") Entry entry,

            @Doc("its absence under each root") @Values(min = 0, max = Receipt.MAX_GAPS)
            List<Proof> gaps) {}

    record Entry(
            @Doc("decision, key, or module/table") String kind,
            @Doc("its key") String name,
            @Doc("whether it has a value") boolean present,
            @Doc("the encoded value") Optional<Bytes> value,
            Proof proof,

            @Doc("the entries that it refers to: a decision's electors and votes")
            @Values(min = 1, max = Receipt.MAX_PARTS)
            Optional<List<Part>> parts) {
        static Entry of(Receipt.Entry entry) {
            return new Entry(
                    entry.kind(),
                    entry.name(),
                    entry.value().isPresent(),
                    entry.value().map(Bytes::of),
                    Proof.of(entry.proof()),
                    Optional.of(entry.parts().stream().map(Part::of).toList()).filter(all -> !all.isEmpty()));
        }

        Receipt.Entry toEntry() {
            return new Receipt.Entry(
                    kind,
                    name,
                    value.map(Bytes::toBytes),
                    proof.toProof(),
                    parts.orElse(List.of()).stream().map(Part::toEntry).toList());
        }
    }

    record Part(
            @Doc("electors or ballot") String kind,
            @Doc("its key") String name,
            @Doc("the encoded value") Bytes value,
            Proof proof) {
        static Part of(Receipt.Entry part) {
            return new Part(part.kind(), part.name(), Bytes.of(part.value().orElseThrow()), Proof.of(part.proof()));
        }

        Receipt.Entry toEntry() {
            return new Receipt.Entry(kind, name, Optional.of(value.toBytes()), proof.toProof());
        }
    }

    record Proof(
            @Doc("from the root down") @Values(min = 0, max = SparseMerkleProof.MAX_DEPTH)
            List<Hash> siblings,

            @Doc("the leaf in the place of an absent key") Optional<Leaf> other) {
        static Proof of(SparseMerkleProof proof) {
            return new Proof(proof.siblings(), proof.other().map(leaf -> new Leaf(leaf.keyHash(), leaf.valueHash())));
        }

        SparseMerkleProof toProof() {
            return new SparseMerkleProof(
                    siblings, other.map(leaf -> new SparseMerkleProof.Leaf(leaf.keyHash, leaf.valueHash)));
        }
    }

    record Leaf(
            @Doc("SHA-256") Hash keyHash, @Doc("SHA-256") Hash valueHash) {}

    record Checkpoint(
            @Doc("a trusted block") Header header,

            @Doc("of its epoch") @Values(min = 1, max = ValidatorSet.LIMIT)
            List<Member> validators) {}

    record Step(
            @Doc("a final block") Header header,
            @Doc("its certificate") Finalization finalization,

            @Doc("of its epoch") @Values(min = 1, max = ValidatorSet.LIMIT)
            List<Member> validators) {}

    record Header(
            @Doc("of the protocol") int version,
            @Doc("chain id") ChainId chain,
            @Doc("of the proposal") Epoch epoch,
            @Doc("from 0") Height height,
            @Doc("the block before it") BlockId parent,
            @Doc("index in the set") ValidatorIndex proposer,
            @Doc("block time") BlockTime timeMillis,
            @Doc("in the body") int transactionCount,
            @Doc("in the body") int operationCount,
            @Doc("length of the body") int bodyBytes,
            @Doc("Merkle root") Hash transactionsRoot,
            @Doc("Merkle root") Hash resultsRoot,
            @Doc("after the block") Hash stateRoot,
            @Doc("of this epoch") Hash validatorsHash,
            @Doc("of the next block's epoch") Hash nextValidatorsHash) {
        static Header of(BlockHeader header) {
            return new Header(
                    header.version(),
                    header.chain(),
                    header.epoch(),
                    header.height(),
                    header.parent(),
                    header.proposer(),
                    header.time(),
                    header.transactionCount(),
                    header.operationCount(),
                    header.bodySize(),
                    header.transactionsRoot(),
                    header.resultsRoot(),
                    header.stateRoot(),
                    header.validators(),
                    header.nextValidators());
        }

        BlockHeader toHeader() {
            return new BlockHeader(
                    version,
                    chain,
                    epoch,
                    height,
                    parent,
                    proposer,
                    timeMillis,
                    transactionCount,
                    operationCount,
                    bodyBytes,
                    transactionsRoot,
                    resultsRoot,
                    stateRoot,
                    validatorsHash,
                    nextValidatorsHash);
        }
    }

    record Finalization(
            @Doc("3 for finalize") int kind,
            @Doc("of the round") Epoch epoch,
            @Doc("of the round") View view,
            @Doc("of the parent's notarization") View parentView,
            @Doc("the block") BlockId block,

            @Doc("number of validators") @Values(min = 0, max = ValidatorSet.LIMIT)
            int setSize,

            @Doc("a bitmap") Bytes signers,

            @Doc("in set order") @Values(min = 0, max = ValidatorSet.LIMIT)
            List<Signature> signatures) {
        static Finalization of(Certificate certificate) {
            Subject subject = certificate.subject();
            return new Finalization(
                    subject.kind().code(),
                    subject.round().epoch(),
                    subject.view(),
                    subject.parentView(),
                    subject.block(),
                    certificate.signers().setSize(),
                    Bytes.of(certificate.signers().toBytes()),
                    certificate.signatures());
        }

        Certificate toCertificate() {
            return new Certificate(
                    new Subject(VoteKind.ofCode(kind), new Round(epoch, view), parentView, block),
                    Signers.fromBytes(setSize, signers.toBytes()),
                    signatures);
        }
    }

    /** Powers are strings, because some languages cannot represent all 64-bit numbers. */
    record Member(
            @Doc("consensus key") PublicKey key,
            @Doc("in decimal") String power,
            @Doc("in decimal") String leaderWeight) {
        static List<Member> of(ValidatorSet set) {
            return set.validators().stream()
                    .map(validator -> new Member(
                            validator.key(), validator.power().toString(), Long.toString(validator.leaderWeight())))
                    .toList();
        }

        static ValidatorSet toSet(List<Member> members) {
            return ValidatorSet.of(members.stream()
                    .map(member -> new Validator(
                            member.key, new VotingPower(decimal(member.power)), decimal(member.leaderWeight)))
                    .toList());
        }

        private static long decimal(String text) {
            if (!text.matches("[0-9]{1,19}")) {
                throw new IllegalArgumentException("a power or weight is not a decimal number");
            }
            return Long.parseLong(text);
        }
    }
}
