package io.quorate.api.governance;

import static io.quorate.api.governance.ProposalText.address;

import com.google.protobuf.ByteString;
import io.quorate.api.text.Quoted;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import java.util.ArrayList;
import java.util.List;

/** An owner request in words. */
public final class OwnerRequestText {
    private OwnerRequestText() {}

    /**
     * All that a signature over these bytes authorizes.
     *
     * @throws IllegalArgumentException if the request is malformed, or has a field that this version does not know
     */
    public static List<String> lines(ByteString encoded) {
        OwnerRequest request = OwnerRequests.decode(encoded);
        List<String> lines = new ArrayList<>();
        lines.add("request " + Long.toUnsignedString(request.getSequence()) + " of member " + request.getMember()
                + ", valid until " + ProposalText.time(request.getExpiry()));
        lines.add("on chain " + ProposalText.hex(request.getChainId()));
        for (OwnerAction action : request.getActionsList()) {
            lines.add("  " + headline(request.getMember(), action));
            if (action.hasApprove()) {
                ProposalText.lines(action.getApprove()).forEach(line -> lines.add("    " + line));
            }
        }
        return lines;
    }

    private static String headline(String member, OwnerAction action) {
        return switch (action.getKindCase()) {
            case ADD_KEY ->
                "add " + Members.label(action.getAddKey().getRole()) + " key "
                        + address(action.getAddKey().getKey().getKey());
            case REVOKE_KEY -> "revoke key " + address(action.getRevokeKey().getAddress());
            case REPLACE_OWNER -> ProposalText.replaceOwner(member, action.getReplaceOwner());
            case REPLACE_CONSENSUS_KEY ->
                "replace the consensus key by "
                        + address(action.getReplaceConsensusKey().getKey()) + " from the next epoch on";
            case LEAVE -> "take the validator of " + member + " out of the set";
            case APPROVE -> approve(action.getApprove());
            case WITHDRAW ->
                "withdraw the approval of proposal "
                        + ProposalText.hex(action.getWithdraw().getProposal());
            case SET_ADDRESSES ->
                "set the addresses of its nodes to "
                        + action.getSetAddresses().getAddressesList().stream()
                                .map(Quoted::whole)
                                .toList();
            case KIND_NOT_SET -> throw new IllegalArgumentException("an action is empty");
        };
    }

    private static String approve(Proposal proposal) {
        return "approve proposal " + Proposals.id(proposal) + ", which expires "
                + ProposalText.time(proposal.getExpiry()) + ":";
    }
}
