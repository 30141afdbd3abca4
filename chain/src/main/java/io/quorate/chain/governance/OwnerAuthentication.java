package io.quorate.chain.governance;

import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;

/** The two checks that make an owner request authentic, the cheap one first. Both throw a {@link RejectedException}. */
public final class OwnerAuthentication {
    private OwnerAuthentication() {}

    /**
     * Requires that the request is the next of its member on this chain and has not expired, and returns that member.
     */
    public static Member requireNext(ChainId chain, Members members, BlockTime now, OwnerRequest request) {
        if (!request.getChainId().equals(Proposals.bytes(chain.hash()))) {
            throw GovernanceFailures.WRONG_CHAIN.reject();
        }
        Member member = members.require(request.getMember());
        Governance.requireAlive(now, request.getExpiry(), GovernanceFailures.REQUEST_EXPIRED);
        if (request.getSequence() != member.getSequence() + 1) {
            throw GovernanceFailures.WRONG_SEQUENCE.reject(request.getSequence(), member.getSequence() + 1);
        }
        return member;
    }

    /** Requires that the member's owner key has signed the request. */
    public static void requireSigned(Member member, SignedOwnerRequest signed, KeySchemes schemes) {
        if (!OwnerRequests.isSigned(signed, schemes)
                || !Members.key(signed.getOwnerKey()).address().equals(Members.key(member.getOwner()))) {
            throw GovernanceFailures.WRONG_OWNER_KEY.reject(member.getName());
        }
    }
}
