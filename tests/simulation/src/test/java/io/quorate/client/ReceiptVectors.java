package io.quorate.client;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static io.quorate.crypto.keystore.DevelopmentKeys.EVE;
import static io.quorate.crypto.keystore.DevelopmentKeys.FERDIE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Names;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Receipts of every kind as a node builds them, and what somebody without the validators' keys can make of them. */
final class ReceiptVectors {
    /** With a byte order mark, which some UTF-8 decoders drop, and a character outside the basic plane. */
    private static final String UNICODE = "\ufeffcaf\u00e9 \"\ud83d\ude00\"";

    private final VectorFiles out;
    private final VectorChain chain;
    private final LedgerChain ledger;

    ReceiptVectors(VectorFiles out) {
        this.out = out;
        this.chain = VectorChain.basic(out);
        this.ledger = chain.ledger;
    }

    void generate() {
        entries();
        decisions();
        transactions();
        unexecuted();
        epochs();
        scheme("ml-dsa", "ml-dsa-65");
        scheme("hybrid", "ed25519+ml-dsa-65");
        scheme("two-schemes", "ed25519,ed25519+ml-dsa-65");
        scheme("falcon", "falcon-1024-round3");
        severalEntries();
    }

    private void severalEntries() {
        VectorChain other = VectorChain.basic(out);
        other.send(ALICE.operator().signer(), VectorChain.put("alice/colour", "blue"));
        List<Receipt> single = List.of(
                other.ledger.receipt("kv/values", "alice/colour"), other.ledger.receipt("approvals/policies", "a/b"));
        Receipt receipt = VectorChain.sealed(
                single.get(0).steps(),
                List.of(),
                new Receipt.Entries(single.stream()
                        .map(each -> (Receipt.Entry) each.claim())
                        .toList()));
        other.proven("several entries, of which one is absent", receipt);
        other.refused(
                "several entries: none",
                Check.FORM,
                receipt,
                wire -> wire.getEntriesBuilder().clearEntries());
        other.refused(
                "several entries: one has a part",
                Check.FORM,
                receipt,
                wire -> wire.getEntriesBuilder()
                        .getEntriesBuilder(1)
                        .addParts(wire.getEntries().getEntries(0)));
        other.refused(
                "several entries: the last names no table",
                Check.NAME,
                receipt,
                wire -> wire.getEntriesBuilder().getEntriesBuilder(1).setKind("approvals"));
        other.refused(
                "several entries: the first is said to be absent",
                Check.PROOF,
                receipt,
                wire -> wire.getEntriesBuilder().getEntriesBuilder(0).clearValue());
        other.refused(
                "several entries: the last is said to be present",
                Check.PROOF,
                receipt,
                wire -> wire.getEntriesBuilder().getEntriesBuilder(1).setValue(ByteString.EMPTY));
    }

    private void entries() {
        chain.register(ALICE, "ann");
        chain.register(BOB, "ben");
        chain.send("ann", VectorChain.put("alice/colour", "blue"), VectorChain.put("alice/" + UNICODE, ""));
        Receipt key = ledger.receipt("key", "alice/colour");
        chain.proven("a key", key);
        chain.proven("a key that is not ASCII", ledger.receipt("key", "alice/" + UNICODE));
        chain.proven("an absent key that begins with a byte order mark", ledger.receipt("key", UNICODE));
        chain.proven("an instance", ledger.receipt("members/instances", "alice/ann"));
        chain.proven("an entry of a table", ledger.receipt("members/members", "alice"));
        chain.proven("an entry with the empty key", ledger.receipt("kv/totals", ""));
        for (boolean other : List.of(true, false)) {
            chain.proven(
                    "an absent key, at " + (other ? "another leaf" : "an empty subtree"),
                    IntStream.range(0, 100)
                            .mapToObj(i -> ledger.receipt("key", "absent-" + i))
                            .filter(receipt -> ((Receipt.Entry) receipt.claim())
                                            .proof()
                                            .other()
                                            .isPresent()
                                    == other)
                            .findFirst()
                            .orElseThrow());
        }
        chain.refused(
                "an unknown kind",
                Check.NAME,
                key,
                wire -> wire.getEntryBuilder().setKind("value"));
        chain.refused(
                "a malformed table",
                Check.NAME,
                key,
                wire -> wire.getEntryBuilder().setKind("KV/values"));
        chain.refused(
                "another name", Check.PROOF, key, wire -> wire.getEntryBuilder().setName("color"));
        chain.refused(
                "another value",
                Check.PROOF,
                key,
                wire -> wire.getEntryBuilder().setValue(ByteString.EMPTY));
        chain.refused("absence, shown by the key's own leaf", Check.PROOF, key, wire -> {
            addOwnLeaf(wire.getEntryBuilder());
            wire.getEntryBuilder().clearValue();
        });
        chain.refused("presence, with a needless leaf", Check.PROOF, key, wire -> addOwnLeaf(wire.getEntryBuilder()));
        chain.refused("a wrong seal", Check.SEAL, key.sealed(Hash.ZERO));
        malformed(key);
    }

    private static void addOwnLeaf(Wire.EntryClaim.Builder entry) {
        entry.getOtherBuilder()
                .setKeyHash(ByteString.copyFrom(Sha256.hash(("Mkv/values/" + entry.getName()).getBytes(UTF_8))
                        .toBytes()))
                .setValueHash(ByteString.copyFrom(
                        Sha256.hash(entry.getValue().toByteArray()).toBytes()));
    }

    private void malformed(Receipt key) {
        ByteString bytes = ByteString.copyFrom(StoredForms.encode(key));
        ByteString content = bytes.substring(0, bytes.size() - 34);
        ByteString seal = bytes.substring(content.size());
        chain.refused("no bytes", Check.FORM, new byte[0]);
        chain.refused(
                "an unknown field",
                Check.FORM,
                bytes.concat(ByteString.fromHex("7801")).toByteArray());
        chain.refused("a field twice", Check.FORM, bytes.concat(seal).toByteArray());
        chain.refused("fields out of order", Check.FORM, seal.concat(content).toByteArray());
        chain.refused(
                "a padded length",
                Check.FORM,
                content.concat(ByteString.fromHex("32a000"))
                        .concat(seal.substring(2))
                        .toByteArray());
        chain.refused("no step", Check.FORM, key, Wire.Receipt.Builder::clearSteps);
        chain.refused(
                "a name of 513 bytes",
                Check.FORM,
                key,
                wire -> wire.getEntryBuilder().setName("x".repeat(513)));
        chain.refused(
                "a signer outside the set",
                Check.FORM,
                key,
                wire -> wire.getStepsBuilder(0)
                        .getCertificateBuilder()
                        .getSignersBuilder()
                        .setBitmap(ByteString.fromHex("0b")));
        chain.refused(
                "a validator twice",
                Check.FORM,
                key,
                wire -> wire.getStepsBuilder(0)
                        .getSetBuilder()
                        .setValidators(1, wire.getSteps(0).getSet().getValidators(0)));
    }

    private void decisions() {
        chain.proven("an absent decision", ledger.receipt("decision", "bob/lunch"));
        chain.send(
                "ben",
                QuorumCalls.open(
                        "bob/lunch",
                        new DecisionRules(
                                new Electorate.Listed(List.of("alice/ann", "bob/ben")),
                                QuorumKind.MAJORITY,
                                Weighting.EQUAL,
                                BallotRule.withoutDeadline())));
        List.of("alice/ann", "bob/ben")
                .forEach(name ->
                        chain.send(Names.local(name), QuorumCalls.vote(name, "bob/lunch", "soup", Optional.empty())));
        Receipt decision = ledger.receipt("decision", "bob/lunch");
        chain.proven("a decision with its electors and ballots", decision);
        chain.proven(
                "a decision as an entry of its table, without parts", ledger.receipt("quorum/decisions", "bob/lunch"));
        chain.proven("a ballot with the one before it", ledger.receipt("ballot", "0/bob/ben"));
        chain.refused(
                "a ballot omitted",
                Check.PARTS,
                decision,
                wire -> wire.getEntryBuilder().removeParts(2));
        chain.refused(
                "a ballot twice",
                Check.PARTS,
                decision,
                wire -> wire.getEntryBuilder().addParts(wire.getEntry().getParts(2)));
        chain.refused(
                "the electors last",
                Check.PARTS,
                decision,
                wire -> wire.getEntryBuilder()
                        .addParts(wire.getEntry().getParts(0))
                        .removeParts(0));
        chain.refused(
                "a ballot changed",
                Check.PROOF,
                decision,
                wire -> wire.getEntryBuilder().getPartsBuilder(2).setValue(ByteString.EMPTY));
    }

    private void transactions() {
        Transaction good = chain.transaction(
                VectorChain.signer("ann"), VectorChain.put("alice/a", "1"), VectorChain.put("alice/a", "2"));
        Transaction failed = chain.transaction(
                VectorChain.signer("ben"), VectorChain.put("bob/b", "1"), VectorChain.put("alice/b", "1"));
        Transaction empty = chain.transaction(VectorChain.signer("ann"));
        ledger.block(good, failed, empty);
        Receipt receipt = ledger.receipt(good.id());
        chain.proven("a transaction that succeeded", receipt);
        chain.proven("a transaction that failed", ledger.receipt(failed.id()));
        chain.proven("a transaction without operations", ledger.receipt(empty.id()));
        chain.refused(
                "another index",
                Check.PROOF,
                receipt,
                wire -> wire.getExecutionBuilder().setIndex(1));
        chain.refused(
                "an index beyond the block",
                Check.PROOF,
                receipt,
                wire -> wire.getExecutionBuilder().setIndex(4));
        chain.refused(
                "a failure of operation 256",
                Check.FORM,
                receipt,
                wire -> wire.getExecutionBuilder()
                        .setResult(ByteString.copyFrom(
                                new TransactionResult.Failed(good.id(), 256, "kv", "NOT_OWNER", new byte[0])
                                        .toBytes())));

        ledger.block();
        ledger.block();
        Receipt descent = ledger.build(
                receipt.proven().height(),
                receipt.claim(),
                Optional.of(ledger.top().height()));
        chain.proven("a descent", descent);
        chain.proven(
                "pinned in the descent",
                descent,
                Optional.of(TrustedBlock.of(descent.descent().get(1))));
        chain.proven(
                "pinned at the last step",
                descent,
                Optional.of(TrustedBlock.of(descent.last().header())));
        chain.refused(
                "a gap in the descent",
                Check.DESCENT,
                VectorChain.sealed(descent.steps(), descent.descent().subList(0, 1), descent.claim()));
    }

    private void unexecuted() {
        Transaction lost = chain.transaction(VectorChain.signer("ann"));
        Transaction executed = chain.transaction(VectorChain.signer("ann"));
        ledger.block(executed);
        for (int i = 0; i < 4; i++) {
            ledger.pause(Duration.ofSeconds(61));
            chain.send("ann");
        }
        Receipt receipt = ledger.unexecuted(lost.id(), lost.expiry());
        chain.proven("a transaction that never executed", receipt);
        chain.refused(
                "never executed, but it was",
                Check.PROOF,
                receipt,
                wire -> wire.getUnexecutedBuilder()
                        .setId(ByteString.copyFrom(executed.id().hash().toBytes())));
        chain.refused(
                "never executed, with a period omitted",
                Check.PROOF,
                receipt,
                wire -> wire.getUnexecutedBuilder()
                        .removeGaps(wire.getUnexecuted().getGapsCount() - 1));
        chain.refused(
                "never executed, but not expired",
                Check.PROOF,
                receipt,
                wire -> wire.getUnexecutedBuilder()
                        .setExpiry(chain.in(Duration.ofHours(2)).millis())
                        .clearGaps());
        for (int i = 0; i < 4; i++) {
            ledger.pause(Duration.ofMinutes(40));
        }
        Receipt later = ledger.unexecuted(lost.id(), chain.in(Duration.ofMinutes(-1)));
        chain.proven("never executed, after earlier periods were dropped", later);
        chain.refused(
                "never executed, but its periods were dropped",
                Check.PROOF,
                later,
                wire -> wire.getUnexecutedBuilder()
                        .setExpiry(lost.expiry().millis())
                        .clearGaps());
    }

    private void epochs() {
        TrustedBlock pin = TrustedBlock.of(ledger.top().header());
        ledger.admit(100, DAVE, EVE, FERDIE);
        for (int i = 0; i < 3; i++) {
            DevelopmentKeys joining = List.of(DAVE, EVE, FERDIE).get(i);
            chain.send(joining.operator().signer(), ledger.join(joining));
            ledger.endEpoch();
            chain.send(List.of(ALICE, BOB, CHARLIE).get(i).operator().signer(), StakingCalls.leave());
            ledger.endEpoch();
        }
        ledger.endEpoch();
        Receipt whole = ledger.receipt("key", "alice/colour");
        Receipt pinned = ledger.receipt("key", "alice/colour", Optional.of(pin.height()));
        chain.proven("after all validators were replaced", whole);
        chain.proven("from a checkpoint", pinned, Optional.of(pin));
        chain.refused(
                "only the last step", Check.TRUST, VectorChain.sealed(List.of(whole.last()), List.of(), whole.claim()));
        chain.refused("a checkpoint without a pin", Check.START, pinned);
        chain.refused("a checkpoint with another pin", Check.START, pinned)
                .put("pin", TrustedBlock.of(pinned.proven()).toString());
        chain.refused(
                        "a checkpoint with another set",
                        Check.SET,
                        pinned,
                        wire -> wire.getCheckpointBuilder()
                                .setSet(wire.getSteps(wire.getStepsCount() - 1).getSet()))
                .put("pin", pin.toString());
        chain.refused("without the pinned block", Check.CHECKPOINT, whole)
                .put("pin", new TrustedBlock(whole.proven().height(), pin.id()).toString());
    }

    private void scheme(String name, String scheme) {
        VectorChain other = VectorChain.ofScheme(out, name, scheme);
        other.send(ALICE.operator().signer(), VectorChain.put("alice/colour", "blue"));
        Receipt receipt = other.ledger.receipt("key", "alice/colour");
        other.proven("signed with " + scheme, receipt);
        other.refused("only the first 64 bytes of a signature of " + scheme, Check.SIGNATURES, receipt, wire -> {
            Wire.Certificate.Builder certificate = wire.getStepsBuilder(0).getCertificateBuilder();
            certificate.setSignatures(1, certificate.getSignatures(1).substring(0, 64));
        });
    }
}
