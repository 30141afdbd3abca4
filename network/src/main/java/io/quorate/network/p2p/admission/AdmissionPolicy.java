package io.quorate.network.p2p.admission;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import java.util.Optional;
import java.util.Set;

/**
 * Decides who may be connected: network.md, Admission.
 *
 * @param fresh whether this node's newest final block is recent, so that the roster is
 */
public record AdmissionPolicy(Mode mode, Roster roster, boolean fresh) {
    /** Admits everybody as the public, and knows no member. */
    public static final AdmissionPolicy OPEN = new AdmissionPolicy(Mode.OPEN, Roster.EMPTY, true);

    /** Whom a node serves. */
    public enum Mode {
        /** Members, and the peers that the operator named. */
        CLOSED,
        /** Also everybody else, as the public. */
        OPEN
    }

    /**
     * Decides about a peer.
     *
     * @param consensusKey the one that the peer has proved, if any
     * @param named whether the operator named the peer
     */
    public AdmissionDecision decide(PublicKey nodeKey, Optional<PublicKey> consensusKey, boolean named) {
        Optional<String> member = roster.member(nodeKey, consensusKey);
        if (member.isPresent()) {
            Principal principal = new Principal.Member(member.get());
            return roster.expelled().contains(member.get())
                    ? new AdmissionDecision.ConsensusOnly(principal)
                    : new AdmissionDecision.Admitted(principal);
        }
        // A revoked key may be stolen, so it is no longer the node that the operator meant.
        if (roster.revoked().contains(nodeKey)) {
            return isClosed()
                    ? new AdmissionDecision.Denied(ConnectionRefusal.Cause.KEY_REVOKED)
                    : new AdmissionDecision.Admitted(Principal.PUBLIC);
        }
        if (named) {
            return new AdmissionDecision.Admitted(Principal.OPERATOR);
        }
        if (!isClosed()) {
            return new AdmissionDecision.Admitted(Principal.PUBLIC);
        }
        return fresh
                ? new AdmissionDecision.Denied(ConnectionRefusal.Cause.NOT_A_MEMBER)
                : new AdmissionDecision.Provisional();
    }

    public boolean isClosed() {
        return mode == Mode.CLOSED;
    }

    /** Whether this node passes on the address record of another node with these keys. */
    public boolean relays(PublicKey nodeKey, Optional<PublicKey> consensusKey) {
        return roster.member(nodeKey, consensusKey)
                .filter(member -> !roster.expelled().contains(member))
                .isPresent();
    }

    /** The same policy, which also admits these validators. A new set is known before the roster is read again. */
    public AdmissionPolicy withValidators(Set<PublicKey> keys) {
        return new AdmissionPolicy(mode, roster.withValidators(keys), fresh);
    }
}
