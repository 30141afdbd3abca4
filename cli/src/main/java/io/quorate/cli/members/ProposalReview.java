package io.quorate.cli.members;

import io.quorate.api.governance.SettingsBase;
import io.quorate.api.rpc.GovernanceAnswers.Objections;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares an open or new proposal with the chain's state, as one node reports it.
 *
 * @param changes what it would change in the settings that will be in force
 * @param outdated whether it was built on other settings, and so may undo a change
 * @param checked empty if the node is too old to check a proposal
 */
record ProposalReview(List<String> changes, boolean outdated, Optional<Objections> checked) {
    /** The review of a closed proposal, or of a request that approves none. */
    static final ProposalReview NONE =
            new ProposalReview(List.of(), false, Optional.of(new Objections(Optional.empty(), List.of())));

    private static final String UNCHECKED =
            "note:     this node's release cannot tell whether the proposal would fail, or conflicts with another";

    static ProposalReview of(GovernanceClient node, Proposal proposal) throws InterruptedException {
        return of(node, proposal, node.objections(proposal));
    }

    private static ProposalReview of(GovernanceClient node, Proposal proposal, Optional<Objections> checked)
            throws InterruptedException {
        if (SettingsBase.replacedBy(proposal.getActionsList()).isEmpty()) {
            return new ProposalReview(List.of(), false, checked);
        }
        SettingsBase base = SettingsBase.of(node.parameters());
        ModuleSchemas schemas = node.client().typed("module.list", QuorateClient::schemas);
        return new ProposalReview(base.changes(proposal, schemas), base.isOutdated(proposal, schemas), checked);
    }

    /**
     * Shows what an approval would change. The caller must still have its {@link #conflicts} accepted.
     *
     * @throws OperatorException if the proposal would fail, which no {@code --force} can change
     */
    static ProposalReview beforeApproval(GovernanceClient node, Proposal proposal, Terminal terminal)
            throws InterruptedException {
        ProposalReview review = of(node, proposal, node.confirmedObjections(proposal));
        review.failure().ifPresent(why -> {
            throw OperatorException.failure("nothing was approved: " + why);
        });
        review.notes().forEach(terminal.messages()::show);
        return review;
    }

    Optional<String> failure() {
        return checked.flatMap(Objections::failure);
    }

    List<String> conflicts() {
        return checked.map(Objections::conflicts).orElse(outdated ? List.of(SettingsBase.OUTDATED) : List.of());
    }

    /** Whether the node must be told to ignore its objections. If it had none, it still refuses one that arises. */
    boolean overridesNode() {
        return checked.filter(found -> !found.all().isEmpty()).isPresent();
    }

    /** The changes, and a warning for each objection. */
    List<String> lines() {
        List<String> lines = notes();
        failure().ifPresent(why -> lines.add("warning:  " + why));
        conflicts().forEach(conflict -> lines.add("warning:  " + conflict));
        return lines;
    }

    private List<String> notes() {
        List<String> lines = new ArrayList<>();
        changes.forEach(change -> lines.add("change:   " + change));
        if (checked.isEmpty()) {
            lines.add(UNCHECKED);
        }
        return lines;
    }
}
