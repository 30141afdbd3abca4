package io.quorate.cli.keys;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Values;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * A validator's signing history on one chain, to be moved to another machine. Stored as a JSON object.
 *
 * @param incomplete whether the key may have signed further votes
 */
record ProtectionFile(
        ChainId chain, Optional<PublicKey> validator, Round floor, List<Vote> signed, boolean incomplete) {
    static final String FORMAT = "quorate-signing-history-1";

    ProtectionFile {
        signed = List.copyOf(signed);
    }

    static ProtectionFile of(ChainId chain, Optional<PublicKey> validator, List<Entry> entries) {
        Round floor = Round.GENESIS;
        TreeMap<VoteSubject, Vote> signed = new TreeMap<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Signed vote) {
                signed.put(vote.vote().subject(), vote.vote());
            } else if (entry instanceof Entry.Floor raised && raised.round().isAfter(floor)) {
                floor = raised.round();
            }
        }
        Round lowest = floor;
        return new ProtectionFile(
                chain,
                validator,
                floor,
                signed.values().stream()
                        .filter(vote -> vote.subject().round().isAfter(lowest))
                        .toList(),
                entries.contains(new Entry.Doubt()));
    }

    /** The highest signed round: the validator signed nothing above it. */
    Round highest() {
        Round highest = floor;
        for (Vote vote : signed) {
            Round round = vote.subject().round();
            highest = round.isAfter(highest) ? round : highest;
        }
        return highest;
    }

    private record Content(
            @Doc("the format of the file") @Values(oneOf = FORMAT)
            String format,

            @Doc("the chain") ChainId chainId,

            @Doc("the validator's key, if the keystore has it")
            Optional<PublicKey> consensusPublicKey,

            @Doc("nothing is signed at or below this round") Position floor,
            @Doc("the votes above the floor") List<SignedVote> signed,

            @Doc("true if the key may have signed further votes; otherwise absent")
            Optional<Boolean> incomplete) {}

    private record Position(
            @Doc("of the round") @Values(min = 0) Epoch epoch,
            @Doc("of the round") @Values(min = 0) View view) {
        static Position of(Round round) {
            return new Position(round.epoch(), round.view());
        }

        Round toRound() {
            return new Round(epoch, view);
        }
    }

    private record SignedVote(
            @Doc("of the vote") VoteKind kind,
            Position round,
            @Doc("absent in a nullify") @Values(min = 0) Optional<View> parentView,
            @Doc("absent in a nullify") Optional<BlockId> blockId,

            @Doc("its index in the epoch's set") @Values(min = 0)
            ValidatorIndex validator,

            @Doc("of the vote") Signature signature) {
        static SignedVote of(Vote vote) {
            VoteSubject subject = vote.subject();
            Optional<VoteSubject> ofBlock = Optional.of(subject).filter(any -> subject.kind() != VoteKind.NULLIFY);
            return new SignedVote(
                    subject.kind(),
                    Position.of(subject.round()),
                    ofBlock.map(VoteSubject::parentView),
                    ofBlock.map(VoteSubject::block),
                    vote.validator(),
                    vote.signature());
        }

        Vote toVote() {
            boolean nullify = kind == VoteKind.NULLIFY;
            if (parentView.isEmpty() != nullify || blockId.isEmpty() != nullify) {
                throw new IllegalArgumentException(
                        "parentView and blockId must be absent in a nullify vote and present in any other");
            }
            return new Vote(
                    nullify
                            ? VoteSubject.nullify(round.toRound())
                            : new VoteSubject(kind, round.toRound(), parentView.orElseThrow(), blockId.orElseThrow()),
                    validator,
                    signature);
        }
    }

    ObjectNode toJson() {
        return Json.of(new Content(
                FORMAT,
                chain,
                validator,
                Position.of(floor),
                signed.stream().map(SignedVote::of).toList(),
                incomplete ? Optional.of(true) : Optional.empty()));
    }

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException if any part of the file is wrong or unknown
     */
    static ProtectionFile parse(byte[] bytes) {
        Content content = Json.parse(Json.read(bytes), Content.class);
        return new ProtectionFile(
                content.chainId,
                content.consensusPublicKey,
                content.floor.toRound(),
                content.signed.stream().map(SignedVote::toVote).toList(),
                content.incomplete.orElse(false));
    }
}
