package io.quorate.protocol.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what a receipt proves, and that forged receipts are refused: receipts.md. */
class ReceiptVerifierTest {
    /** Each epoch replaces one of four validators, so the fifth epoch has none of the first. */
    private static final EpochChain CHAIN = new EpochChain(
            new int[] {0, 1, 2, 3},
            new int[] {1, 2, 3, 4},
            new int[] {2, 3, 4, 5},
            new int[] {3, 4, 5, 6},
            new int[] {4, 5, 6, 7},
            new int[] {5, 6, 7, 8});

    private static final ReceiptVerifier VERIFIER = CHAIN.verifier();
    private static final Optional<TrustedBlock> NO_PIN = Optional.empty();

    private static Outcome verify(Receipt receipt) {
        return VERIFIER.verify(StoredForms.encode(receipt), NO_PIN);
    }

    private static Outcome.Proven proven(Receipt receipt, Optional<TrustedBlock> trustedBlock) {
        Outcome outcome = VERIFIER.verify(StoredForms.encode(receipt), trustedBlock);
        assertThat(outcome).isInstanceOf(Outcome.Proven.class);
        return (Outcome.Proven) outcome;
    }

    private static TrustedBlock trustedBlock(long height) {
        return new TrustedBlock(new Height(height), CHAIN.header(height).id());
    }

    private static void refused(Receipt forged, Check check) {
        refused(VERIFIER.verify(EpochChain.sealed(forged), NO_PIN), check);
    }

    private static void refused(Outcome outcome, Check check) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Unproven.class,
                        refused ->
                                assertThat(refused.check()).as(refused.reason()).isEqualTo(check));
    }

    // ---- valid receipts

    @Test
    void entriesAreProvenFromGenesisInEveryBlockOfEveryEpoch() {
        for (long height = 1; height <= CHAIN.top(); height++) {
            byte[] value = SmallTree.bytes("" + height);
            Outcome.Proven proven = proven(CHAIN.entry(height, "height"), NO_PIN);

            assertThat(((Receipt.Entry) proven.claim()).value())
                    .hasValueSatisfying(bytes -> assertThat(bytes).isEqualTo(value));
            assertThat(proven.under()).isEqualTo(CHAIN.header(height));
            assertThat(proven.pinned()).isFalse();
        }
    }

    @Test
    void everyBlockIsProvenFinalWithoutAClaim() {
        ReceiptBuilder builder = new ReceiptBuilder(CHAIN.store, CHAIN.genesis);
        for (long height = 0; height <= CHAIN.top(); height++) {
            BlockProof proof =
                    ((ReceiptBuilder.BuiltProof.Ready) builder.prove(new Height(height), Optional.empty())).proof();

            assertThat(VERIFIER.verify(proof, NO_PIN)).isEmpty();
            assertThat(proof.proven()).isEqualTo(CHAIN.header(height));
        }
    }

    @Test
    void absentEntriesAreProvenToBeAbsent() {
        for (int i = 0; i < 50; i++) {
            Outcome.Proven proven = proven(CHAIN.entry(5, "nothing " + i), NO_PIN);

            assertThat(((Receipt.Entry) proven.claim()).value()).isEmpty();
        }
    }

    @Test
    void aTransactionIsProvenWithItsResult() {
        for (long height = 1; height <= CHAIN.top(); height++) {
            List<TransactionResult> results =
                    CHAIN.store.results(new Height(height)).orElseThrow();
            for (int i = 0; i < results.size(); i++) {
                Receipt.Claim claim = proven(CHAIN.execution(height, i), NO_PIN).claim();

                assertThat(((Receipt.Execution) claim).result().toBytes())
                        .isEqualTo(results.get(i).toBytes());
            }
        }
        assertThat(ReceiptBuilder.claim(CHAIN.store, new Location(new Height(4), 0)))
                .isEmpty();
    }

    @Test
    void aBlockWithoutACertificateIsProvenThroughTheNextCertifiedBlock() {
        Receipt receipt = CHAIN.entry(2, "height");

        Outcome.Proven proven = proven(receipt, NO_PIN);

        assertThat(receipt.descent()).hasSize(1);
        assertThat(proven.under().height().number()).isEqualTo(2);
        assertThat(proven.certified().height().number()).isEqualTo(3);
    }

    @Test
    void oneStepSpansManyEpochsIfAQuorumOfTheSetRemains() {
        int[][] members = new int[40][];
        for (int i = 0; i < members.length; i++) {
            members[i] = new int[] {0, 1, 2, 10 + i};
        }
        EpochChain chain = new EpochChain(members);

        Receipt receipt = chain.entry(chain.top(), "height");

        assertThat(receipt.steps()).hasSize(1);
        assertThat(chain.verifier().verify(receipt, NO_PIN)).isInstanceOf(Outcome.Proven.class);
    }

    @Test
    void moreStepsAreNeededIfNoQuorumOfTheSetRemains() {
        Receipt receipt = CHAIN.entry(CHAIN.top(), "height");

        assertThat(receipt.steps()).hasSizeBetween(3, 6);
        assertThat(proven(receipt, NO_PIN).steps()).isEqualTo(receipt.steps().size());
    }

    @Test
    void anEntirelyNewSetIsTrustedBecauseThePreviousEpochNamedIt() {
        EpochChain chain = new EpochChain(new int[] {0, 1, 2}, new int[] {3, 4, 5, 6}, new int[] {7, 8});

        Receipt receipt = chain.entry(chain.top(), "height");

        assertThat(receipt.steps()).hasSize(3);
        assertThat(chain.verifier().verify(receipt, NO_PIN)).isInstanceOf(Outcome.Proven.class);
        Receipt gap = new Receipt(
                Optional.empty(),
                List.of(receipt.steps().get(0), receipt.last()),
                List.of(),
                receipt.claim(),
                Hash.ZERO);
        refused(chain.verifier().verify(EpochChain.sealed(gap), NO_PIN), Check.TRUST);
    }

    // ---- trusted blocks

    @Test
    void aReceiptMayStartAtAPinnedBlock() {
        for (long start = 1; start < CHAIN.top(); start++) {
            long height = CHAIN.top();
            Receipt receipt = CHAIN.built(height, CHAIN.claim(height, "colour"), Optional.of(new Height(start)));

            assertThat(proven(receipt, Optional.of(trustedBlock(start))).pinned())
                    .as("from %d", start)
                    .isTrue();
            refused(VERIFIER.verify(receipt, NO_PIN), Check.START);
            refused(
                    VERIFIER.verify(receipt, Optional.of(new TrustedBlock(new Height(start), new BlockId(Hash.ZERO)))),
                    Check.START);
            refused(VERIFIER.verify(receipt, Optional.of(trustedBlock(start + 1))), Check.START);
        }
    }

    @Test
    void aPinnedBlockMayBeAnyBlockOfTheReceipt() {
        Receipt receipt = CHAIN.entry(CHAIN.top() - 1, "colour");
        List<Long> shown = new ArrayList<>();
        receipt.steps().forEach(step -> shown.add(step.header().height().number()));
        receipt.descent().forEach(header -> shown.add(header.height().number()));

        for (long height = 1; height <= CHAIN.top(); height++) {
            Outcome outcome = VERIFIER.verify(receipt, Optional.of(trustedBlock(height)));
            if (shown.contains(height)) {
                assertThat(outcome).as("pin at %d", height).isInstanceOf(Outcome.Proven.class);
            } else {
                refused(outcome, Check.CHECKPOINT);
            }
        }
    }

    @Test
    void aClaimMayLieBelowThePinnedBlock() {
        for (long above = 4; above <= 9; above++) {
            Receipt receipt = CHAIN.built(4, CHAIN.claim(4, "colour"), Optional.of(new Height(above)));

            assertThat(proven(receipt, Optional.of(trustedBlock(above))).under())
                    .isEqualTo(CHAIN.header(4));
        }
    }

    @Test
    void aCheckpointWithAnotherSetIsRefused() {
        Receipt receipt = CHAIN.built(9, CHAIN.claim(9, "colour"), Optional.of(new Height(4)));
        Receipt forged = new Receipt(
                Optional.of(new Receipt.Checkpoint(CHAIN.header(4), EpochChain.set(5, 6, 7, 8))),
                receipt.steps(),
                receipt.descent(),
                receipt.claim(),
                Hash.ZERO);

        refused(VERIFIER.verify(EpochChain.sealed(forged), Optional.of(trustedBlock(4))), Check.SET);
    }

    @Test
    void impossibleReceiptsAreReported() {
        ReceiptBuilder builder = new ReceiptBuilder(CHAIN.store, CHAIN.genesis);
        Receipt.Claim claim = CHAIN.claim(1, "colour");

        assertThat(builder.build(new Height(CHAIN.top() + 1), claim, Optional.empty()))
                .isInstanceOf(ReceiptBuilder.Built.NotCertified.class);
        assertThat(builder.build(new Height(1), claim, Optional.of(Height.ZERO)))
                .isInstanceOf(ReceiptBuilder.Built.Impossible.class);
        assertThat(builder.build(new Height(1), claim, Optional.of(new Height(1_000))))
                .isInstanceOf(ReceiptBuilder.Built.Impossible.class);
    }

    @Test
    void aPathIsNoLongerThanAReceipt() {
        BlockHeader block = CHAIN.header(CHAIN.top());
        EpochStart epoch = CHAIN.store.epoch(block.epoch()).orElseThrow();
        Certificate whole = CHAIN.store.finalization(block.height()).orElseThrow();
        BitSet signers = new BitSet();
        signers.set(0, 1024);
        Signature longest = Signature.of(new byte[Receipt.MAX_BYTES / 1024]);
        Certificate longer =
                new Certificate(whole.subject(), Signers.of(1024, signers), Collections.nCopies(1024, longest));
        BlockStore store = (BlockStore) Proxy.newProxyInstance(
                BlockStore.class.getClassLoader(),
                new Class<?>[] {BlockStore.class},
                (proxy, method, arguments) -> method.getName().equals("finalization")
                                && block.height().equals(arguments[0])
                        ? Optional.of(longer)
                        : method.invoke(CHAIN.store, arguments));

        assertThat(new ReceiptBuilder(CHAIN.store, CHAIN.genesis).path(block, epoch))
                .isPresent();
        assertThat(new ReceiptBuilder(store, CHAIN.genesis).path(block, epoch)).isEmpty();
    }

    @Test
    void aPinIsAHeightAndAnId() {
        assertThat(TrustedBlock.parse(trustedBlock(7).toString())).isEqualTo(trustedBlock(7));
        for (String bad : List.of(
                "",
                "7",
                "7:",
                ":" + trustedBlock(7).id(),
                "0:" + trustedBlock(7).id(),
                "7:" + trustedBlock(7).id() + ":",
                "-7:x")) {
            assertThatThrownBy(() -> TrustedBlock.parse(bad)).as(bad).isInstanceOf(IllegalArgumentException.class);
        }
    }

    // ---- refused receipts, check by check

    private static Receipt with(Receipt receipt, Step last) {
        List<Step> steps = new ArrayList<>(receipt.steps());
        steps.set(steps.size() - 1, last);
        return new Receipt(receipt.checkpoint(), steps, receipt.descent(), receipt.claim(), Hash.ZERO);
    }

    private static Receipt with(Receipt receipt, Receipt.Claim claim) {
        return new Receipt(receipt.checkpoint(), receipt.steps(), receipt.descent(), claim, Hash.ZERO);
    }

    private static Receipt with(Receipt receipt, Certificate certificate) {
        return with(
                receipt,
                new Step(receipt.last().header(), certificate, receipt.last().set()));
    }

    private static Receipt with(Receipt receipt, ValidatorSet set) {
        return with(receipt, new Step(receipt.last().header(), receipt.last().certificate(), set));
    }

    /** A made-up header that was never final. */
    private static BlockHeader madeUp(BlockHeader like, Epoch epoch, ValidatorSet set) {
        return new BlockHeader(
                like.version(),
                like.chain(),
                epoch,
                like.height(),
                like.parent(),
                like.proposer(),
                like.time(),
                like.transactionCount(),
                like.operationCount(),
                like.bodySize(),
                like.transactionsRoot(),
                like.resultsRoot(),
                new SmallTree().with("colour", "blue").root(),
                set.hash(),
                set.hash());
    }

    private static Receipt madeUp(Epoch epoch, ValidatorSet own, ValidatorSet signing) {
        BlockHeader header = madeUp(CHAIN.header(4), epoch, own);
        SmallTree tree = new SmallTree().with("colour", "blue");
        return new Receipt(
                Optional.empty(),
                List.of(new Step(header, CHAIN.finalization(header, signing), own)),
                List.of(),
                new Receipt.Entry("entry", "colour", tree.value("colour"), tree.prove("colour")),
                Hash.ZERO);
    }

    @Test
    void formerValidatorsCannotCertifyAChildOfThePinnedBlock() {
        BlockHeader pinned = CHAIN.header(CHAIN.top() - 1);
        ValidatorSet founders = EpochChain.set(0, 1, 2, 3);
        BlockHeader child = madeUp(CHAIN.header(CHAIN.top()), new Epoch(1), founders);
        Receipt forged = EpochChain.sealed(new Receipt(
                Optional.empty(),
                List.of(new Step(child, CHAIN.finalization(child, founders), founders)),
                List.of(pinned),
                CHAIN.claim(CHAIN.top() - 1, "colour"),
                Hash.ZERO));

        assertThat(proven(forged, NO_PIN).certified()).isEqualTo(child);
        refused(VERIFIER.verify(forged, Optional.of(TrustedBlock.of(pinned))), Check.CHECKPOINT);
    }

    private static final Receipt HONEST = CHAIN.entry(4, "colour");

    @Test
    void aReceiptOfAnotherChainOrVersionIsRefused() {
        BlockHeader header = HONEST.last().header();
        BlockHeader foreign = new BlockHeader(
                header.version(),
                new ChainId(Sha256.hash()),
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
        BlockHeader newer = new BlockHeader(
                BlockHeader.VERSION + 1,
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
        for (BlockHeader other : List.of(foreign, newer)) {
            refused(
                    with(
                            HONEST,
                            new Step(
                                    other,
                                    CHAIN.finalization(other, HONEST.last().set()),
                                    HONEST.last().set())),
                    Check.CHAIN);
        }
    }

    @Test
    void stepsWithoutAscendingHeightsAreRefused() {
        for (long back : List.of(1L, 3L, 4L)) {
            Receipt earlier = CHAIN.entry(back, "colour");
            refused(
                    new Receipt(
                            Optional.empty(),
                            List.of(HONEST.last(), earlier.last()),
                            List.of(),
                            earlier.claim(),
                            Hash.ZERO),
                    Check.ORDER);
        }
    }

    @Test
    void aCertificateOfAnotherKindBlockOrEpochIsRefused() {
        ValidatorSet set = HONEST.last().set();
        VoteSubject subject = HONEST.last().certificate().subject();

        refused(
                with(
                        HONEST,
                        CHAIN.certificate(
                                VoteSubject.notarize(subject.round(), subject.parentView(), subject.block()), set)),
                Check.CERTIFICATE);
        refused(with(HONEST, CHAIN.certificate(VoteSubject.nullify(subject.round()), set)), Check.CERTIFICATE);
        refused(
                with(
                        HONEST,
                        CHAIN.certificate(
                                VoteSubject.finalize(
                                        subject.round(),
                                        View.ZERO,
                                        CHAIN.header(5).id()),
                                set)),
                Check.CERTIFICATE);
        refused(
                with(
                        HONEST,
                        CHAIN.certificate(
                                VoteSubject.finalize(
                                        new Round(new Epoch(3), subject.view()), View.ZERO, subject.block()),
                                set)),
                Check.CERTIFICATE);
    }

    @Test
    void anyChangeOfTheValidatorSetIsRefused() {
        List<Validator> honest = HONEST.last().set().validators();
        List<Validator> swapped = new ArrayList<>(honest);
        Collections.swap(swapped, 0, 1);
        Validator first = honest.get(0);
        for (Validator other : List.of(
                new Validator(first.key(), first.power(), first.leaderWeight() + 1),
                new Validator(first.key(), new VotingPower(2), first.leaderWeight()),
                new Validator(EpochChain.signer(9).publicKey(), first.power(), first.leaderWeight()))) {
            List<Validator> changed = new ArrayList<>(honest);
            changed.set(0, other);
            refused(with(HONEST, ValidatorSet.of(changed)), Check.SET);
        }
        refused(with(HONEST, ValidatorSet.of(swapped)), Check.SET);
        refused(with(HONEST, ValidatorSet.of(honest.subList(0, 3))), Check.SET);
    }

    @Test
    void fewerThanAQuorumIsRefused() {
        ValidatorSet set = HONEST.last().set();
        VoteSubject subject = HONEST.last().certificate().subject();
        Signers two = Signers.none(4).with(new ValidatorIndex(0)).with(new ValidatorIndex(1));
        Certificate certificate = HONEST.last().certificate();

        refused(with(HONEST, CHAIN.certificate(subject, set, two)), Check.QUORUM);
        refused(with(HONEST, CHAIN.certificate(subject, set, Signers.none(4))), Check.QUORUM);
        refused(
                with(
                        HONEST,
                        new Certificate(
                                subject,
                                Signers.of(
                                        5,
                                        java.util.BitSet.valueOf(
                                                certificate.signers().toBytes())),
                                certificate.signatures())),
                Check.QUORUM);
    }

    @Test
    void signaturesOfOtherValidatorsAreRefused() {
        Receipt receipt = CHAIN.entry(1, "colour");
        Certificate certificate = receipt.last().certificate();
        List<Signature> repeated =
                Collections.nCopies(3, certificate.signatures().get(0));
        List<Signature> swapped = new ArrayList<>(certificate.signatures());
        Collections.swap(swapped, 0, 1);
        List<Signature> shortened = new ArrayList<>(certificate.signatures());
        shortened.set(2, Signature.of(new byte[63]));
        for (List<Signature> signatures : List.of(repeated, swapped, shortened)) {
            refused(
                    with(receipt, new Certificate(certificate.subject(), certificate.signers(), signatures)),
                    Check.SIGNATURES);
        }
        // The bitmap is shifted after its first signer, so the other signatures don't belong to the validators it
        // names.
        Signers moved = Signers.none(4)
                .with(new ValidatorIndex(0))
                .with(new ValidatorIndex(2))
                .with(new ValidatorIndex(3));
        refused(
                with(receipt, new Certificate(certificate.subject(), moved, certificate.signatures())),
                Check.SIGNATURES);
    }

    @Test
    void aSetOfOutsidersIsNotTrusted() {
        ValidatorSet outsiders = EpochChain.set(20, 21, 22, 23);
        for (long epoch = 1; epoch <= 5; epoch++) {
            refused(madeUp(new Epoch(epoch), outsiders, outsiders), Check.TRUST);
        }
    }

    @Test
    void aQuorumOfTheTrustedSetIsNeeded() {
        // Two of the four genesis validators with four outsiders: a quorum of the made-up set, but only half of the
        // trusted set.
        ValidatorSet mixed = EpochChain.set(0, 1, 20, 21, 22, 23);
        refused(madeUp(new Epoch(3), mixed, mixed), Check.TRUST);

        // Voting powers come from the trusted set, not from the made-up one.
        List<Validator> reweighted = new ArrayList<>();
        reweighted.add(new Validator(EpochChain.signer(0).publicKey(), new VotingPower(1_000_000)));
        reweighted.add(new Validator(EpochChain.signer(20).publicKey(), new VotingPower(1)));
        refused(madeUp(new Epoch(3), ValidatorSet.of(reweighted), ValidatorSet.of(reweighted)), Check.TRUST);
    }

    @Test
    void smallOrderKeysDoNotHelpAForger() {
        // A small-order key, whose trivial signature may be valid for many messages, next to the honest validators.
        PublicKey neutral = PublicKey.of(new byte[] {
            1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0
        });
        List<Validator> members = new ArrayList<>(CHAIN.genesis.validators().validators());
        members.add(new Validator(neutral, new VotingPower(100)));
        ValidatorSet set = ValidatorSet.of(members);
        BlockHeader header = madeUp(CHAIN.header(4), new Epoch(3), set);
        Signers all = Signers.of(5, java.util.BitSet.valueOf(new byte[] {31}));
        byte[] trivial = new byte[64];
        trivial[0] = 1;
        List<Signature> signatures = new ArrayList<>(Collections.nCopies(5, Signature.of(trivial)));
        VoteSubject subject = VoteSubject.finalize(new Round(header.epoch(), new View(1)), View.ZERO, header.id());
        Receipt forged = madeUp(new Epoch(3), set, CHAIN.genesis.validators());

        refused(with(forged, new Step(header, new Certificate(subject, all, signatures), set)), Check.SIGNATURES);
        signatures.set(
                0,
                EpochChain.signer(0).sign(io.quorate.protocol.codec.SigningBytes.of(CHAIN.genesis.chain(), subject)));
        refused(with(forged, new Step(header, new Certificate(subject, all, signatures), set)), Check.SIGNATURES);
    }

    @Test
    void unlinkedHeadersAreRefused() {
        Receipt honest = CHAIN.entry(2, "colour");
        for (long other : List.of(1L, 3L, 5L)) {
            refused(
                    new Receipt(
                            Optional.empty(),
                            honest.steps(),
                            List.of(CHAIN.header(other)),
                            CHAIN.claim(other, "colour"),
                            Hash.ZERO),
                    Check.DESCENT);
        }
        refused(
                new Receipt(
                        Optional.empty(),
                        honest.steps(),
                        List.of(CHAIN.header(1), CHAIN.header(1), CHAIN.header(2)),
                        CHAIN.claim(1, "colour"),
                        Hash.ZERO),
                Check.DESCENT);
    }

    @Test
    void aNameThatTheApplicationDoesNotKnowIsRefused() {
        Receipt.Entry entry = (Receipt.Entry) HONEST.claim();

        refused(with(HONEST, new Receipt.Entry("account", entry.name(), entry.value(), entry.proof())), Check.NAME);
        refused(with(HONEST, new Receipt.Entry("entry", "", entry.value(), entry.proof())), Check.NAME);
    }

    @Test
    void falseEntriesAreRefused() {
        Receipt.Entry entry = (Receipt.Entry) HONEST.claim();
        Optional<byte[]> other = Optional.of(SmallTree.bytes("blue"));

        refused(with(HONEST, new Receipt.Entry("entry", "colour", other, entry.proof())), Check.PROOF);
        refused(
                with(HONEST, new Receipt.Entry("entry", "colour", Optional.of(new byte[0]), entry.proof())),
                Check.PROOF);
        refused(with(HONEST, new Receipt.Entry("entry", "shape", entry.value(), entry.proof())), Check.PROOF);
        refused(with(HONEST, new Receipt.Entry("entry", "colour", Optional.empty(), entry.proof())), Check.PROOF);
        refused(
                with(
                        HONEST,
                        new Receipt.Entry(
                                "entry",
                                "colour",
                                Optional.empty(),
                                new SparseMerkleProof(List.of(), Optional.empty()))),
                Check.PROOF);
        // An exclusion proof of an absent key, used for a key that exists.
        for (String absent : List.of("a", "b", "c", "d", "e", "f")) {
            SparseMerkleProof proof = CHAIN.tree(4).prove(absent);
            refused(with(HONEST, new Receipt.Entry("entry", "colour", Optional.empty(), proof)), Check.PROOF);
            refused(with(HONEST, new Receipt.Entry("entry", absent, other, proof)), Check.PROOF);
        }
    }

    @Test
    void entriesAreProvenInTheStateAfterTheBlock() {
        Receipt.Entry before = CHAIN.claim(3, "height");

        refused(with(HONEST, before), Check.PROOF);
        assertThat(verify(CHAIN.entry(4, "height"))).isInstanceOf(Outcome.Proven.class);
    }

    @Test
    void aReceiptOfAnotherTransactionOrIndexIsRefused() {
        Receipt receipt = CHAIN.execution(3, 0);
        Receipt.Execution first = (Receipt.Execution) receipt.claim();
        Receipt.Execution second = (Receipt.Execution) CHAIN.execution(3, 1).claim();

        refused(with(receipt, new Receipt.Execution(second.result(), 0, first.siblings())), Check.PROOF);
        for (int index : new int[] {1, 2, 3, 4, 1 << 30}) {
            refused(with(receipt, new Receipt.Execution(first.result(), index, first.siblings())), Check.PROOF);
        }
        refused(with(receipt, new Receipt.Execution(first.result(), 0, List.of())), Check.PROOF);
        // A block without transactions has no results.
        refused(with(HONEST, first), Check.PROOF);
    }

    @Test
    void aWrongSealIsRefused() {
        refused(VERIFIER.verify(HONEST.sealed(Hash.ZERO), NO_PIN), Check.SEAL);
    }

    @Test
    void receiptsWithTooManyStepsOrBytesAreRefused() {
        List<Step> many = Collections.nCopies(Receipt.MAX_STEPS + 1, HONEST.last());
        assertThatThrownBy(() -> new Receipt(Optional.empty(), many, List.of(), HONEST.claim(), Hash.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
        refused(VERIFIER.verify(new byte[Receipt.MAX_BYTES + 1], NO_PIN), Check.FORM);
        refused(VERIFIER.verify(new byte[Receipt.MAX_BYTES_WITH_PARTS + 1], NO_PIN), Check.FORM);
    }

    @Test
    void checksRunInTheirDeclaredOrder() {
        // Every part of this receipt is wrong, so the first check that looks at one must refuse it.
        ValidatorSet outsiders = EpochChain.set(20, 21);
        BlockHeader header = madeUp(CHAIN.header(4), new Epoch(3), outsiders);
        Certificate bad = new Certificate(
                VoteSubject.notarize(Round.of(9, 9), View.ZERO, header.id()), Signers.none(7), List.of());
        Receipt wrong = new Receipt(
                Optional.empty(),
                List.of(new Step(header, bad, EpochChain.set(1))),
                List.of(),
                new Receipt.Entry("none", "none", Optional.empty(), new SparseMerkleProof(List.of(), Optional.empty())),
                Hash.ZERO);
        refused(VERIFIER.verify(wrong, Optional.of(trustedBlock(1))), Check.CERTIFICATE);
        assertThat(Stream.of(Check.values()).map(Check::id))
                .startsWith("form", "chain", "start", "order", "certificate", "set", "quorum", "trust", "signatures")
                .endsWith("name", "proof", "parts", "links", "opening", "content", "seal");
    }
}
