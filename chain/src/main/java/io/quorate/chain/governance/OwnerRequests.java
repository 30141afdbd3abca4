package io.quorate.chain.governance;

import com.google.protobuf.ByteString;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.NewKey;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.SignedOwnerRequest;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.util.List;

/** Writes, checks and signs the requests of owners. None of this needs a network or a state. */
public final class OwnerRequests {
    public static final int MAX_ACTIONS = 16;

    private static final ByteString TAG = ByteString.copyFromUtf8("quorate.owner.v1");

    private OwnerRequests() {}

    /**
     * A request.
     *
     * @param sequence the member's sequence number, plus 1
     * @throws IllegalArgumentException if it is malformed
     */
    public static OwnerRequest of(
            ChainId chain, String member, long sequence, BlockTime expiry, List<OwnerAction> actions) {
        return decode(Encoding.embed(OwnerRequest.newBuilder()
                .setChainId(Proposals.bytes(chain.hash()))
                .setMember(member)
                .setSequence(sequence)
                .setExpiry(expiry.millis())
                .addAllActions(actions)
                .build()));
    }

    /**
     * A key with its proof of possession.
     *
     * @param owner the member's owner key or its address; for a new owner key, that key itself
     */
    public static NewKey newKey(Signer key, String member, PublicKey owner, Role role) {
        return NewKey.newBuilder()
                .setKey(Members.bytes(key.publicKey()))
                .setProof(KeyPossession.prove(key, member, owner, role))
                .build();
    }

    /** The bytes that the owner signs for an encoded request. */
    public static byte[] statement(ByteString request) {
        return TAG.concat(request).toByteArray();
    }

    public static SignedOwnerRequest sign(OwnerRequest request, Signer owner) {
        ByteString encoded = Encoding.embed(request);
        return SignedOwnerRequest.newBuilder()
                .setRequest(encoded)
                .setOwnerKey(Members.bytes(owner.publicKey()))
                .setSignature(ByteString.copyFrom(owner.sign(statement(encoded)).toBytes()))
                .build();
    }

    /** Whether the key in a request has signed it. Only the state says whether that is the owner key. */
    public static boolean isSigned(SignedOwnerRequest signed, KeySchemes schemes) {
        return schemes.verifies(
                Role.OWNER, signed.getOwnerKey(), statement(signed.getRequest()), signed.getSignature());
    }

    /** The operation that carries a request. It must be alone in its transaction. */
    public static Operation operation(SignedOwnerRequest signed) {
        return Operation.of(
                Governance.MODULE,
                GovernanceProto.Call.newBuilder().setOwnerRequest(signed).build());
    }

    /**
     * Decodes a request, and checks its form.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static OwnerRequest decode(ByteString encoded) {
        OwnerRequest request = Encoding.decodeStrictly(OwnerRequest.getDefaultInstance(), encoded);
        Identifiers.require("the name of a member", request.getMember());
        Governance.require(request.getChainId().size() == Hash.SIZE, "a chain id has " + Hash.SIZE + " bytes");
        int count = request.getActionsCount();
        Governance.require(count >= 1 && count <= MAX_ACTIONS, "an owner request has 1 to " + MAX_ACTIONS + " actions");
        for (int at = 0; at < count; at++) {
            OwnerAction action = request.getActions(at);
            // An approval or a change of owner can replace the key that signed this request, so no action may follow
            // either of them.
            Governance.require(
                    !action.hasApprove() || count == 1, "an approval must be the only action of its request");
            Governance.require(
                    !action.hasReplaceOwner() || at == count - 1, "replacing the owner key must be the last action");
            check(action);
        }
        return request;
    }

    private static void check(OwnerAction action) {
        switch (action.getKindCase()) {
            case ADD_KEY -> {
                Role role = action.getAddKey().getRole();
                Governance.require(
                        role == Role.OPERATOR || role == Role.NODE,
                        "an owner adds operator and node keys; an operator key registers instances");
                checkKey(action.getAddKey().getKey().getKey());
            }
            case REVOKE_KEY -> checkKey(action.getRevokeKey().getAddress());
            case REPLACE_OWNER -> checkKey(action.getReplaceOwner().getKey().getKey());
            case REPLACE_CONSENSUS_KEY ->
                checkKey(action.getReplaceConsensusKey().getKey());
            case APPROVE -> Proposals.checkForm(action.getApprove());
            case WITHDRAW ->
                Governance.require(
                        action.getWithdraw().getProposal().size() == Hash.SIZE,
                        "the id of a proposal has " + Hash.SIZE + " bytes");
            case SET_ADDRESSES ->
                MemberFiles.checkAddresses(action.getSetAddresses().getAddressesList());
            case LEAVE -> {}
            case KIND_NOT_SET -> throw new IllegalArgumentException("an action is empty");
        }
    }

    static void checkKey(ByteString key) {
        var _ = Members.key(key);
    }
}
