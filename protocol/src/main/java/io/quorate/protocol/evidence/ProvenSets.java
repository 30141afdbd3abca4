package io.quorate.protocol.evidence;

import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The validator sets of a node's chain. Each is proven by a finalization of the previous set, starting at a trusted
 * one, so that a forged set accuses nobody. Not thread-safe.
 */
final class ProvenSets {
    private final Witness witness;
    private final Verifier verifier;
    private final Epoch from;

    /** The sets from that epoch on. */
    private final List<ValidatorSet> sets = new ArrayList<>();

    private boolean ended;

    ProvenSets(Witness witness, Epoch from, ValidatorSet first, Verifier verifier) {
        this.from = from;
        this.witness = witness;
        this.verifier = verifier;
        sets.add(first);
    }

    /** The set of an epoch, if the node can prove it. */
    Optional<ValidatorSet> of(Epoch epoch) {
        long index = epoch.number() - from.number();
        while (!ended && sets.size() <= index) {
            Epoch last = from.plus(sets.size() - 1L);
            ValidatorSet voting = sets.getLast();
            Optional<ValidatorSet> next = witness.epoch(last.next())
                    .filter(start -> start.proof()
                            .filter(proof -> proves(proof, last, voting, start.set()))
                            .isPresent())
                    .map(Witness.Start::set);
            // Most epochs have the same set as the previous one: share the object.
            next.ifPresentOrElse(set -> sets.add(set.equals(voting) ? voting : set), () -> ended = true);
        }
        return index >= 0 && index < sets.size() ? Optional.of(sets.get((int) index)) : Optional.empty();
    }

    private boolean proves(Witness.Proof proof, Epoch epoch, ValidatorSet voting, ValidatorSet next) {
        BlockHeader header = proof.header();
        Certificate finalization = proof.finalization();
        return header.epoch().equals(epoch)
                && header.nextValidators().equals(next.hash())
                && finalization.kind() == VoteKind.FINALIZE
                && finalization.round().epoch().equals(epoch)
                && finalization.subject().block().equals(header.id())
                && verifier.certificate(finalization, EpochSets.of(epoch, voting))
                        instanceof VerificationResult.Accepted<?>;
    }
}
