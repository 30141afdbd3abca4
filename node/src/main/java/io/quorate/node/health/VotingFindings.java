package io.quorate.node.health;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Height;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says why a node that is meant to vote does not, or soon will not (findings.md, Whether this node votes). What the
 * chain says is read from its state and not from events, so such a finding outlasts a restart.
 */
final class VotingFindings {
    private static final String NOT_VALIDATING = "without --validator (in the settings, validator = false)";
    private static final String AS_FULL_NODE = "to run this node as a full node, restart it " + NOT_VALIDATING;

    private static final String JOIN = "run quorate validator join --base-path DIR";
    private static final String EVIDENCE = "read the evidence with quorate forensics --chain CHAIN --rpc URL";

    private VotingFindings() {}

    static List<Finding> of(NodeHealth health) {
        List<Finding> found = new ArrayList<>();
        disagreement(health).ifPresent(found::add);
        ValidatorStatus status = health.own().status();
        // Only a halted chain still needs the votes of a validator that cannot return.
        boolean needed = !status.isPermanent() || health.progress() == Progress.STALLED;
        // A node that lacks an upgrade signs nothing, whatever else is wrong with its key.
        if (needed && health.progress() != Progress.UPGRADE_REQUIRED) {
            signing(health).ifPresent(found::add);
        }
        if (status != ValidatorStatus.EXPELLED) {
            health.memberProblem().ifPresent(one -> found.add(FindingCode.MEMBER.found(one.problem(), one.remedy())));
        }
        List<String> own = health.own().account().map(ValidatorAccount::name).filter(name -> !name.isEmpty()).stream()
                .toList();
        return found.stream().map(one -> one.about(own)).toList();
    }

    static Optional<Finding> disagreement(NodeHealth health) {
        OwnValidator own = health.own();
        ValidatorStatus status = own.status();
        // Of an old state, only what can never change is still true.
        if (health.progress().isBehind() && !status.isPermanent()) {
            return Optional.empty();
        }
        String name = own.account().map(ValidatorAccount::name).orElse("");
        if (!own.enabled()) {
            return status == ValidatorStatus.OUT || status.isJailed() ? Optional.empty() : Optional.of(votingOff(name));
        }
        String removal = health.replica().self().isPresent()
                ? "; it leaves the validator set when this epoch ends"
                : "; this node does not vote";
        return switch (status) {
            case TOMBSTONED ->
                Optional.of(
                        FindingCode.TOMBSTONED.found(
                                "validator " + name
                                        + " signed conflicting votes, so it was slashed and can never return" + removal,
                                EVIDENCE + ", and find out whether its key was stolen or ran on two nodes; "
                                        + (health.replica().self().isPresent() ? "once it has left the set, " : "")
                                        + "restart this node " + NOT_VALIDATING
                                        + ", or stop it; to validate again, join as a new member (docs/operate/membership.md)"));
            case JAILED ->
                Optional.of(FindingCode.JAILED.found(
                        "validator " + name + " proposed an invalid block, so it was slashed and jailed" + removal,
                        EVIDENCE + ", and remove the cause; from epoch "
                                + own.account().orElseThrow().jailed().next()
                                + " on, run quorate validator unjail --base-path DIR"));
            case EXPELLED ->
                Optional.of(FindingCode.EXPELLED.found(
                        "the member of this validator was expelled, and cannot return under its name" + removal,
                        "stop this node once the validator has left the set"));
            case OUT -> Optional.of(outside(own, name, health.replica().head().height()));
            case LEAVING ->
                Optional.of(FindingCode.LEAVING.found("validator " + name
                        + " has asked to leave the set, and is needed until"
                        + " the first epoch without it has a final block"));
            case JOINING, UNJAILING, ACTIVE -> nextSet(health, name);
        };
    }

    private static Finding votingOff(String name) {
        return FindingCode.VOTING_OFF.found(
                "this node has the consensus key of validator " + name + ", but was started without --validator",
                "if no other node votes with that key, restart this one with --validator (in the settings, validator = true); otherwise remove the key from"
                        + " this node, because two nodes that vote with one key get the validator slashed");
    }

    private static Finding outside(OwnValidator own, String name, Height head) {
        // A node without peers may not know yet that its member has joined.
        String started = "this node was started with --validator, but as of block " + head + ", ";
        String propose = "have the members pass quorate proposal new --set-stake " + name + "=N, and " + JOIN + "; ";
        if (own.left()) {
            return FindingCode.LEFT.found(
                    started + "validator " + name + " has left the set", "to return, " + propose + AS_FULL_NODE);
        }
        if (own.account().filter(account -> account.stake().units() > 0).isPresent()) {
            return FindingCode.NOT_JOINED.found(
                    started + "its member has not asked to join the validator set", JOIN + "; " + AS_FULL_NODE);
        }
        return FindingCode.NOT_JOINED.found(
                started + "its keys belong to no member with stake",
                "have the members admit yours with stake, or set its stake, and " + JOIN
                        + " (docs/operate/membership.md); " + AS_FULL_NODE);
    }

    /** Compares the node's keys with the one that a coming set will name. */
    private static Optional<Finding> nextSet(NodeHealth health, String name) {
        OwnValidator own = health.own();
        boolean inSet = health.replica().self().isPresent();
        // The keys of a signer are unknown until it serves this node, and a wrong key has a finding of its own.
        if (own.keys().isEmpty() || health.signing().isFault()) {
            return Optional.empty();
        }
        Optional<PublicKey> lacking = own.registered()
                .map(ValidatorAccount.Keys::forNextSet)
                .filter(key -> !own.keys().contains(key));
        if (lacking.isPresent()) {
            return Optional.of(FindingCode.NEXT_KEY.found(
                    "the chain names consensus key " + lacking.get().brief() + " for validator " + name
                            + " in the coming epochs, and this node does not have that key",
                    "give this node or its signer that key, unless another node takes over with it; if nobody of your"
                            + " member has it, see docs/operate/recovery.md#a-key-is-lost"));
        }
        return inSet
                ? Optional.empty()
                : Optional.of(FindingCode.JOINING.found("validator " + name + " waits for an epoch whose set names its"
                        + " key, and then votes by itself (see quorate validator status)"));
    }

    private static Optional<Finding> signing(NodeHealth health) {
        String text = "this validator " + health.signing().text()
                + health.signerDetail().map(detail -> " (" + detail + ")").orElse("");
        return switch (health.signing()) {
            // The finding about the genesis time says why the validator waits.
            case NO_VALIDATOR, AWAITING_GENESIS, SIGNING, STOPPED -> Optional.empty();
            case AWAITING_QUORUM, AWAITING_BLOCKS, AWAITING_REMAINING_ANSWERS, DOPPELGANGER_CHECK ->
                Optional.of(FindingCode.KEY_CHECK.found(text));
            case SILENCED ->
                Optional.of(FindingCode.SILENCED.found(
                        text,
                        "stop the duplicate permanently."
                                + " If this node is the one to keep, stop it too, run quorate key"
                                + " protection resume --base-path DIR --chain CHAIN, and restart it"));
            case WRONG_KEY ->
                Optional.of(FindingCode.WRONG_KEY.found(
                        text,
                        NodeSigning.WRONG_KEY_ADVICE
                                + (health.isWaitingForChain()
                                        ? "; to replace it, first get the chain running again"
                                        : "")));
            case SIGNER_ABSENT -> signer(text, "start the signer, or check --signer and the network to it");
            case SIGNER_SLOW -> signer(text, "check the signer's disk and token, and the network to it");
            case SIGNER_BUSY -> signer(text, "unless this node is a spare, stop the node that the signer serves");
            case SIGNER_REFUSES -> signer(text, "look up the refusal in docs/operate/signer.md");
        };
    }

    private static Optional<Finding> signer(String text, String remedy) {
        return Optional.of(FindingCode.SIGNER.found(text, remedy + "; this node then signs again by itself"));
    }
}
