package io.quorate.simulator.scenario;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of Byzantine behavior, with their names in options. */
public enum BehaviorKind {
    /** Sends nothing. */
    SILENT,
    /** As leader, proposes a different block to each half of the validators. Otherwise votes for two blocks. */
    EQUIVOCATE,
    /** Proposes a different block to a single validator. */
    EQUIVOCATE_TO_ONE,
    /** Sends a second notarize vote, for another block, with each of its own. */
    DOUBLE_NOTARIZE,
    /** Sends a second finalize vote, for another block, with each of its own. */
    DOUBLE_FINALIZE,
    /** Sends both a nullify and a finalize vote in a view. */
    NULLIFY_AND_FINALIZE,
    /** Proposes blocks that break a rule. */
    INVALID_BLOCK,
    /** Proposes blocks with a wrong state root. */
    WRONG_ROOT,
    /** Proposes a block on an old parent that already has a child. */
    STALE_PARENT,
    /** Sends only to so many validators that together with itself they are just below a quorum. */
    WITHHOLD,
    /** Sends certificates without a quorum of valid signatures. */
    FORGE_CERTIFICATES,
    /** Sends old messages again and again. */
    REPLAY,
    /** Votes for views and epochs far ahead. */
    FUTURE_SPAM,
    /** Forges votes of other validators, to have them accused. */
    FRAME,
    /** Sends its votes to half of the validators only. */
    HALF,
    /** Runs two nodes with the same key. */
    TWINS,
    /** Passes on blocks whose bodies do not match their headers. */
    MANGLE,
    /** Delays every message. */
    DAWDLE,
    /** Nullifies every view as soon as it begins. */
    NULLIFY,
    /** Claims a height and round that it has not reached, and floods peers with requests. */
    BRAG,
    /** Switches to another random behavior in each view. */
    CHAMELEON,
    /** Proposes blocks over a limit of the genesis; their headers alone prove it. */
    OVER_LIMIT,
    /** Proposes blocks with a transaction whose signature is invalid. */
    BAD_TRANSACTION,
    /** Sends evidence that proves nothing. */
    FORGE_EVIDENCE,
    /** Sends expired transactions and useless proposals, to occupy the verifiers. */
    SIGNATURE_FLOOD,
    /** Sends finalize votes to one half of the validators and nullify votes of the same views to the other. */
    SPLIT_FINALIZE,
    /** Sends notarize votes for different blocks to each half of the validators. */
    SPLIT_NOTARIZE,
    /** Combines withholding, flooding, false heights and delaying, as the seed chooses. */
    SABOTAGE,
    /** Gives its block to a bare quorum and the others only its vote, and sends nothing else but statuses. */
    DESERT,
    /** Holds several connections, answers no request, and replaces each one that is asked under a new node key. */
    CHANGE_KEYS,
    /** Connects further nodes, which send long transactions that soon expire, and request old blocks. */
    FLOOD,
    /** Deserts with a block of the greatest size. */
    DESERT_LARGE,
    /** Shows the next leader only its vote, and gives the others its block after that leader has asked them. */
    OUTWAIT,
    /**
     * Abuses compact proposals: names transactions that nobody has, alters the names and the answers, and relays the proposals of others
     * without serving them.
     */
    MISNAME,
    /** Gives long transactions only to the leader of the next view, and casts no votes. */
    WHISPER,
    /** In each of its turns, gives its block to all but the next leader. It casts no other votes. */
    WITHHOLD_PARENT,
    /** The same with a long valid block, often of the greatest size, whose transactions nobody has seen. */
    WITHHOLD_LARGE_PARENT,
    /**
     * The same, except that the next leader gets the compact proposal, then two proposals of other blocks with bad bodies, and then the
     * transactions.
     */
    DECOY,
    /** Votes only for its own blocks, which hold no transaction of another member, and helps to nullify other views. */
    CENSOR;

    /** Whether it keeps the next leader from its parent in every turn. */
    public boolean withholdsParents() {
        return this == WITHHOLD_PARENT || this == WITHHOLD_LARGE_PARENT || this == DECOY;
    }

    /** Its name in options and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The kind with this label. */
    public static Optional<BehaviorKind> ofLabel(String label) {
        return Stream.of(values()).filter(kind -> kind.label().equals(label)).findFirst();
    }

    /** The labels of all kinds. */
    public static List<String> labels() {
        return Stream.of(values()).map(BehaviorKind::label).toList();
    }

    @Override
    public String toString() {
        return label();
    }
}
