package io.quorate.client;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static io.quorate.crypto.keystore.DevelopmentKeys.EVE;
import static io.quorate.crypto.keystore.DevelopmentKeys.FERDIE;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Made-up headers with real signatures, on both sides of each rule of trust. No mutation of a receipt reaches these.
 */
final class ForgedVectors {
    private final VectorChain chain;
    private final Receipt honest;
    private final ValidatorSet founders = set(ALICE, BOB, CHARLIE);
    private final ValidatorSet successors = set(DAVE, EVE, FERDIE);

    ForgedVectors(VectorFiles out) {
        chain = VectorChain.basic(out);
        chain.send(ALICE.operator().signer(), VectorChain.put("alice/colour", "blue"));
        honest = chain.ledger.receipt("key", "alice/colour");
    }

    void generate() {
        certificates();
        trust();
        largeNumbers();
    }

    private void certificates() {
        BlockHeader header = honest.proven();
        VoteSubject subject = honest.last().certificate().subject();
        chain.proven("exactly two thirds", receipt(chain.finalized(header, founders, 0, 2)));
        chain.refused("one third", Check.QUORUM, receipt(chain.finalized(header, founders, 1)));
        chain.refused("no signer", Check.QUORUM, receipt(chain.finalized(header, founders)));
        chain.refused(
                "a bitmap for a larger set",
                Check.QUORUM,
                honest,
                wire -> wire.getStepsBuilder(0)
                        .getCertificateBuilder()
                        .getSignersBuilder()
                        .setSetSize(4));
        new TreeMap<>(Map.of(
                        "a notarization", subject.as(VoteKind.NOTARIZE),
                        "a nullification", VoteSubject.nullify(subject.round()),
                        "a finalization of another block",
                                VoteSubject.finalize(subject.round(), View.ZERO, header.parent()),
                        "a finalization in another epoch",
                                VoteSubject.finalize(Round.of(2, 1), View.ZERO, header.id())))
                .forEach((name, wrong) -> chain.refused(
                        name, Check.CERTIFICATE, receipt(chain.signed(header, wrong, founders, 0, 1, 2))));
        chain.refused(
                "a notarization labelled as a finalization",
                Check.SIGNATURES,
                receipt(chain.signed(header, subject.as(VoteKind.NOTARIZE), founders, 0, 1, 2)),
                wire -> wire.getStepsBuilder(0)
                        .getCertificateBuilder()
                        .getSubjectBuilder()
                        .setKind(VoteKind.FINALIZE.code()));
        chain.refused("signatures out of order", Check.SIGNATURES, receipt(chain.finalized(header, founders, 1, 0)));
        chain.refused(
                "a wrong signature beyond the quorum",
                Check.SIGNATURES,
                honest,
                wire -> wire.getStepsBuilder(0)
                        .getCertificateBuilder()
                        .setSignatures(2, wire.getSteps(0).getCertificate().getSignatures(0)));
        chain.refused(
                "the set in another order",
                Check.SET,
                receipt(chain.finalized(header, set(BOB, ALICE, CHARLIE), 0, 1, 2)));
        BlockHeader future = BlockHeader.fromBytes(
                ByteBuffer.wrap(header.toBytes()).putInt(0, 2).array());
        chain.refused("a header of version 2", Check.CHAIN, receipt(chain.finalized(future, founders, 0, 1)));
    }

    private void trust() {
        Step handover = handover(successors);
        chain.proven("a new set that the epoch before names", receipt(handover, step(2, 20, successors, 0, 1)));
        chain.refused("a wrong next set", Check.TRUST, receipt(handover(founders), step(2, 20, successors, 0, 1)));
        chain.refused("the next set, an epoch early", Check.TRUST, receipt(handover, step(1, 20, successors, 0, 1)));
        chain.refused("the next set, an epoch late", Check.TRUST, receipt(handover, step(3, 20, successors, 0, 1)));
        chain.refused(
                "the founders, after their successors",
                Check.TRUST,
                receipt(handover, step(2, 20, successors, 0, 1), step(3, 30, founders, 0, 1)));
        chain.proven("epochs skipped by a trusted quorum", receipt(step(9, 90, set(DAVE, BOB, ALICE), 1, 2)));
        chain.refused(
                "a trusted quorum is in the set, but did not sign",
                Check.TRUST,
                receipt(step(9, 90, set(DAVE, BOB, ALICE), 0, 1)));
        chain.refused(
                "a founder gives itself power",
                Check.TRUST,
                receipt(step(9, 90, ValidatorSet.of(List.of(validator(ALICE, 1_000))), 0)));
        chain.refused("height 0", Check.ORDER, receipt(step(1, 0, founders, 0, 1)));
        chain.refused("a step twice", Check.ORDER, receipt(handover, handover));
        chain.refused(
                "an earlier epoch", Check.ORDER, receipt(step(2, 10, founders, 0, 1), step(1, 20, founders, 0, 1)));

        BlockHeader pinned = step(2, 20, successors).header();
        Step child = chain.finalized(header(2, 21, pinned.id(), founders, founders), founders, 0, 1);
        chain.refused(
                        "former validators extend the pinned block",
                        Check.CHECKPOINT,
                        VectorChain.sealed(List.of(child), List.of(pinned), honest.claim()))
                .put("pin", TrustedBlock.of(pinned).toString());
    }

    /** Floating-point numbers cannot tell these apart. */
    private void largeNumbers() {
        ValidatorSet enough = ValidatorSet.of(List.of(validator(DAVE, 1L << 60), validator(EVE, 1L << 59)));
        ValidatorSet lacking = ValidatorSet.of(List.of(validator(DAVE, 1L << 60), validator(EVE, (1L << 59) + 1)));
        chain.proven("powers and a height above 2^53", receipt(handover(enough), step(2, (1L << 53) + 1, enough, 0)));
        chain.refused("one unit short of a quorum", Check.QUORUM, receipt(handover(lacking), step(2, 20, lacking, 0)));
    }

    private Receipt receipt(Step... steps) {
        return VectorChain.sealed(List.of(steps), List.of(), honest.claim());
    }

    private Step handover(ValidatorSet next) {
        return chain.finalized(header(1, 10, honest.proven().id(), founders, next), founders, 0, 1);
    }

    private Step step(long epoch, long height, ValidatorSet set, int... signers) {
        return chain.finalized(header(epoch, height, honest.proven().id(), set, set), set, signers);
    }

    private BlockHeader header(long epoch, long height, BlockId parent, ValidatorSet set, ValidatorSet next) {
        BlockHeader real = honest.proven();
        return new BlockHeader(
                real.version(),
                real.chain(),
                new Epoch(epoch),
                new Height(height),
                parent,
                new ValidatorIndex(1),
                real.time(),
                real.transactionCount(),
                real.operationCount(),
                real.bodySize(),
                real.transactionsRoot(),
                real.resultsRoot(),
                real.stateRoot(),
                set.hash(),
                next.hash());
    }

    private static ValidatorSet set(DevelopmentKeys... members) {
        return ValidatorSet.of(
                Stream.of(members).map(keys -> validator(keys, 100)).toList());
    }

    private static Validator validator(DevelopmentKeys keys, long power) {
        return new Validator(keys.consensus().publicKey(), new VotingPower(power));
    }
}
