package io.quorate.node.rpc;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.SetStake;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** Signs as the owners of the members of a {@link FakeNode}. */
record TestOwners(FakeNode node) {
    /** A proposal that lasts for an hour. All have the same salt. */
    Proposal proposal(Action... actions) {
        return Proposal.newBuilder()
                .addAllActions(List.of(actions))
                .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                .setExpiry(inAnHour().millis())
                .build();
    }

    static Action setStake(String member, long stake) {
        return Action.newBuilder()
                .setSetStake(SetStake.newBuilder().setMember(member).setStake(stake))
                .build();
    }

    /** The parameters of {@code member.submit} for an approval. */
    String approval(DevelopmentKeys owner, long sequence, Proposal proposal) {
        return request(
                owner.id(),
                owner,
                sequence,
                OwnerAction.newBuilder().setApprove(proposal).build());
    }

    /** The parameters of {@code member.submit}. */
    String request(String member, DevelopmentKeys signer, long sequence, OwnerAction action) {
        SignedOwnerRequest signed = OwnerRequests.sign(
                OwnerRequests.of(FakeNode.CHAIN, member, sequence, inAnHour(), List.of(action)),
                signer.owner().signer());
        return "['" + hex(signed.getRequest()) + "','" + hex(signed.getOwnerKey()) + "','" + hex(signed.getSignature())
                + "']";
    }

    /** The parameters of {@code proposal.check}. */
    static String content(Proposal proposal) {
        return "['" + hex(proposal.toByteString()) + "']";
    }

    /** The parameters of {@code member.submit}, with {@code force}. */
    static String forced(String parameters) {
        return parameters.replace("]", ",true]");
    }

    private BlockTime inAnHour() {
        return new BlockTime(node.clock().millis()).plus(Duration.ofHours(1));
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }
}
