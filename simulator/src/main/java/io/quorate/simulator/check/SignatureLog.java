package io.quorate.simulator.check;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records every vote that any consensus key signs in a run, whether the key's holder is honest or not, and whether the
 * vote is sent or not. It thus knows which certificates exist without asking a node.
 */
public final class SignatureLog {
    private static final byte[] VOTE_TAG = "quorate.vote.v1\0".getBytes(StandardCharsets.US_ASCII);

    private final Map<PublicKey, Integer> keyNumbers = new LinkedHashMap<>();
    private final TreeMap<Round, Map<VoteSubject, Votes>> rounds = new TreeMap<>();

    /** The keys that have signed one subject. */
    private static final class Votes {
        private final BitSet keys = new BitSet();
        /** The hash of a set of which they are known to be a quorum, so that their powers are added up only once. */
        private Optional<Hash> quorumOf = Optional.empty();
    }

    /** Wraps the signer of a consensus key, so that its votes are recorded. */
    public Signer recording(Signer signer) {
        return Signer.of(signer.publicKey(), message -> {
            subjectOf(message).ifPresent(subject -> add(signer.publicKey(), subject));
            return signer.sign(message);
        });
    }

    /** Reads the signed bytes of a vote, as encodings.md defines them. Empty if something else is signed. */
    private static Optional<VoteSubject> subjectOf(byte[] message) {
        if (!Arrays.equals(Arrays.copyOf(message, VOTE_TAG.length), VOTE_TAG)) {
            return Optional.empty();
        }
        // The chain id follows the tag. A run has only one chain.
        ByteBuffer in = ByteBuffer.wrap(message).position(VOTE_TAG.length + Hash.SIZE);
        VoteKind kind = VoteKind.ofCode(in.get());
        Round round = Round.of(in.getLong(), in.getLong());
        View parentView = new View(in.getLong());
        byte[] block = new byte[Hash.SIZE];
        in.get(block);
        return Optional.of(new VoteSubject(kind, round, parentView, new BlockId(Hash.of(block))));
    }

    private void add(PublicKey key, VoteSubject subject) {
        rounds.computeIfAbsent(subject.round(), round -> new LinkedHashMap<>())
                .computeIfAbsent(subject, first -> new Votes())
                .keys
                .set(numberOf(key));
    }

    private int numberOf(PublicKey key) {
        return keyNumbers.computeIfAbsent(key, unknown -> keyNumbers.size());
    }

    /** Whether a quorum of a set has signed a subject. */
    boolean hasCertificate(VoteSubject subject, ValidatorSet set) {
        Votes votes =
                rounds.getOrDefault(subject.round(), Collections.emptyMap()).get(subject);
        return votes != null && isQuorum(votes, set);
    }

    /** The blocks that have a notarization or a finalization in a round. */
    List<BlockId> certifiedBlocks(Round round, ValidatorSet set) {
        return rounds.getOrDefault(round, Collections.emptyMap()).entrySet().stream()
                .filter(entry -> entry.getKey().kind() != VoteKind.NULLIFY && isQuorum(entry.getValue(), set))
                .map(entry -> entry.getKey().block())
                .toList();
    }

    /** Whether a block has a finalization in any view of an epoch. */
    boolean isFinalized(BlockId block, Epoch epoch, ValidatorSet set) {
        return rounds.subMap(new Round(epoch, View.ZERO), new Round(epoch.next(), View.ZERO)).values().stream()
                .flatMap(round -> round.entrySet().stream())
                .anyMatch(entry -> entry.getKey().kind() == VoteKind.FINALIZE
                        && entry.getKey().block().equals(block)
                        && isQuorum(entry.getValue(), set));
    }

    private boolean isQuorum(Votes votes, ValidatorSet set) {
        if (votes.quorumOf.filter(set.hash()::equals).isPresent()) {
            return true;
        }
        // consensus.md, Powers and quorums: the rule is computed here, not by the code under test. A total is at most
        // 2^61, so neither product overflows.
        long power = 0;
        long total = 0;
        for (Validator validator : set.validators()) {
            total += validator.power().units();
            power += votes.keys.get(numberOf(validator.key()))
                    ? validator.power().units()
                    : 0;
        }
        if (3 * power < 2 * total) {
            return false;
        }
        votes.quorumOf = Optional.of(set.hash());
        return true;
    }
}
