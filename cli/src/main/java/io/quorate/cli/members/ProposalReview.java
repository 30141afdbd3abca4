package io.quorate.cli.members;

import io.quorate.api.governance.ProposalText;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.GovernanceAnswers.ProposalLine;
import io.quorate.api.rpc.GovernanceAnswers.ProposalList;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares an open or new proposal with the chain's state, as one node reports it.
 *
 * @param changes what it would change in the settings that will be in force
 * @param outdated whether it was built on other settings, and so may undo a change
 */
record ProposalReview(List<String> changes, boolean outdated) {

    private static final int PAGE = 50;

    /** A faulty node could list proposals without end. */
    private static final int MAX_COMPARED = 1_000;

    private static final String OUTDATED = "the proposal was not built on the settings that will be in force, so it may"
            + " undo another proposal's change";

    static ProposalReview of(GovernanceClient node, Proposal proposal) throws InterruptedException {
        if (!SettingsBase.isNeededBy(proposal.getActionsList())) {
            return new ProposalReview(List.of(), false);
        }
        SettingsBase base = SettingsBase.of(node.parameters());
        List<String> changes = base.changes(proposal, node.client().typed("module.list", QuorateClient::schemas));
        return new ProposalReview(changes, !changes.isEmpty() && !base.isBaseOf(proposal));
    }

    /**
     * Shows what an approval would change.
     *
     * @throws OperatorException unless forced, if the proposal is outdated or duplicates an open one
     */
    static void beforeApproval(GovernanceClient node, Proposal proposal, boolean force, Terminal terminal)
            throws InterruptedException {
        ProposalReview review = of(node, proposal);
        review.changeLines().forEach(terminal.messages()::show);
        if (force) {
            return;
        }
        if (review.outdated()) {
            throw OperatorException.failure("nothing was approved: " + OUTDATED
                    + ". Have it proposed again, or add --force if all of the changes above are intended");
        }
        Optional<Hash> twin = preferredTwin(node, proposal);
        if (twin.isPresent()) {
            throw OperatorException.failure("nothing was approved: an open proposal has the same actions. Approve that"
                    + " one with quorate proposal approve " + twin.get() + ", or add --force");
        }
    }

    /**
     * Another open proposal with the same actions that should get the approval instead. The one with the most power is
     * preferred, and then the first in the node's list, so that all owners are sent to the same one.
     */
    private static Optional<Hash> preferredTwin(GovernanceClient node, Proposal proposal) throws InterruptedException {
        Hash own = Proposals.id(proposal);
        List<ProposalLine> open = open(node);
        open.sort(Comparator.comparingLong(
                line -> -line.approvals().map(tally -> tally.power().units()).orElse(0L)));
        List<String> summaries = ProposalText.summaries(proposal);
        for (ProposalLine line : open) {
            if (line.id().equals(own)) {
                break;
            }
            Optional<VerifiedProposal> other =
                    line.actions().equals(summaries) ? node.findProposal(line.id()) : Optional.empty();
            if (other.isPresent()
                    && other.get().content().getActionsList().equals(proposal.getActionsList())
                    && !of(node, other.get().content()).outdated()) {
                return Optional.of(line.id());
            }
        }
        return Optional.empty();
    }

    /** The node lists open proposals first. */
    private static List<ProposalLine> open(GovernanceClient node) throws InterruptedException {
        List<ProposalLine> open = new ArrayList<>();
        for (int offset = 0; open.size() == offset && offset < MAX_COMPARED; offset += PAGE) {
            node
                    .client()
                    .call("proposal.list", Json.object().put("offset", offset).put("limit", PAGE), ProposalList.class)
                    .proposals()
                    .stream()
                    .filter(line -> line.status().equals(ProposalLine.OPEN))
                    .forEach(open::add);
        }
        return open;
    }

    /** The changes, and a warning if the proposal is outdated. */
    List<String> lines() {
        List<String> lines = changeLines();
        if (outdated) {
            lines.add("warning:  " + OUTDATED);
        }
        return lines;
    }

    private List<String> changeLines() {
        return changes.stream().map(change -> "change:   " + change).collect(Collectors.toCollection(ArrayList::new));
    }
}
