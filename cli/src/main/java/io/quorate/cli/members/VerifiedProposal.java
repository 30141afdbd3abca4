package io.quorate.cli.members;

import com.google.protobuf.ByteString;
import io.quorate.api.governance.ProposalText;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.GovernanceAnswers.ProposalDetails;
import io.quorate.api.rpc.GovernanceAnswers.ProposalLine;
import io.quorate.api.rpc.GovernanceAnswers.Tally;
import io.quorate.api.rpc.GovernanceAnswers.Voter;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A proposal whose content has the id that was asked for. Its status and approvals are the node's word. */
record VerifiedProposal(Proposal content, ProposalLine state, AsOf asOf) {
    /** @throws OperatorException if the node has answered with anything but the content of this id */
    static VerifiedProposal of(Hash id, ProposalDetails answer) {
        Proposal content = decode(answer)
                .filter(found -> Proposals.id(found).equals(id))
                .orElseThrow(() -> OperatorException.failure("the content that the node returns for proposal " + id
                        + " is not of that id, or is too new for this version: use another node"));
        ProposalLine said = answer.proposal();
        return new VerifiedProposal(
                content,
                new ProposalLine(
                        id,
                        said.status(),
                        content.getExpiry(),
                        ProposalText.summaries(content),
                        said.approvers(),
                        said.approvals(),
                        said.failure()),
                answer.asOf());
    }

    private static Optional<Proposal> decode(ProposalDetails answer) {
        try {
            Proposal content = Encoding.decodeStrictly(
                    Proposal.getDefaultInstance(),
                    ByteString.copyFrom(answer.content().toBytes()));
            Proposals.checkForm(content);
            return Optional.of(content);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    ObjectNode json() {
        ObjectNode json = Json.of(state);
        ProposalText.lines(content).forEach(json.putArray("text")::add);
        return json.set("asOf", Json.of(asOf));
    }

    /** Everything that an owner needs to decide. */
    List<String> lines() {
        return lines(ProposalText.lines(content));
    }

    List<String> summary() {
        return lines(state.actions());
    }

    private List<String> lines(List<String> actions) {
        List<String> lines = new ArrayList<>(List.of("proposal " + state.id()));
        actions.forEach(line -> lines.add("  " + line));
        lines.add("status:   " + state.status()
                + state.failure().map(why -> "; " + why).orElse("")
                + state.approvals().map(this::progress).orElse(""));
        List<String> counted = state.approvals()
                .map(tally -> tally.given().stream().map(Voter::member).toList())
                .orElse(state.approvers());
        lines.add("approved: " + (counted.isEmpty() ? "nobody" : String.join(", ", counted)));
        List<String> uncounted = state.approvers().stream()
                .filter(member -> !counted.contains(member))
                .toList();
        if (!uncounted.isEmpty()) {
            lines.add("not counted (no voting power, or a replaced owner key): " + String.join(", ", uncounted));
        }
        state.approvals().ifPresent(tally -> lines.add("missing:  " + Voter.names(tally.missing())));
        return lines;
    }

    private String progress(Tally tally) {
        return " until " + ProposalText.time(state.expiryMillis()) + "; power " + tally.power() + ", quorum "
                + tally.quorumPower()
                + (tally.power().units() >= tally.quorumPower().units()
                        ? ": the next approval executes it, also a repeated one"
                        : "");
    }
}
