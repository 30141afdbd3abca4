package io.quorate.benchmarks;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;

/** Operations about validators, with the real signatures that the ledger checks. */
final class ValidatorOperations {
    /** Number of owners that approve a proposal: a quorum of four. */
    static final int APPROVERS = 3;

    private ValidatorOperations() {}

    /** A member outside the validator set asks to join. */
    static Operation join(LedgerState state, int number) {
        Signer key = LedgerState.signer("joining " + number);
        byte[] statement =
                KeyProofs.join(state.chain(), LedgerState.key(LedgerState.outsider(number)), key.publicKey());
        return StakingCalls.join(key.publicKey(), key.sign(statement));
    }

    /** A validator replaces its consensus key. */
    static Operation rotate(LedgerState state, int number) {
        Signer old = LedgerState.signer(LedgerState.consensus(number));
        Signer next = LedgerState.signer("rotated " + number);
        byte[] statement = KeyProofs.rotation(
                state.chain(), LedgerState.key(LedgerState.account(number)), old.publicKey(), next.publicKey());
        return StakingCalls.rotateKey(next.publicKey(), old.sign(statement), next.sign(statement));
    }

    /** One of the {@value #APPROVERS} approvals of a proposal that sets the stake of the fourth member. */
    static Operation approve(LedgerState state, int number) {
        int proposals = number / APPROVERS;
        BlockTime expiry = state.time().plus(Proposals.DEFAULT_LIFETIME);
        GovernanceProto.OwnerAction.Builder action = GovernanceProto.OwnerAction.newBuilder();
        action.getApproveBuilder()
                .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                .setExpiry(expiry.millis())
                .addActionsBuilder()
                .getSetStakeBuilder()
                .setMember(LedgerState.name(APPROVERS))
                .setStake(proposals + 1L);
        return OwnerRequests.operation(OwnerRequests.sign(
                OwnerRequests.of(
                        state.chain(),
                        LedgerState.name(number % APPROVERS),
                        proposals + 1L,
                        expiry,
                        List.of(action.build())),
                LedgerState.signer(LedgerState.account(number % APPROVERS))));
    }

    /** Evidence that a validator proposed a block with too many transactions, in the first epoch. */
    static Operation accuse(LedgerState state, int number) {
        Signer key = LedgerState.signer(LedgerState.consensus(number));
        ValidatorIndex index = state.set().indexOf(key.publicKey()).orElseThrow();
        Epoch epoch = new Epoch(1);
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                state.chain(),
                epoch,
                new Height(1),
                new BlockId(Hash.ZERO),
                index,
                state.time(),
                LedgerState.MAX_BLOCK_TRANSACTIONS + 1,
                0,
                100,
                MerkleTree.root(List.of()),
                Hash.ZERO,
                Hash.ZERO,
                state.set().hash(),
                state.set().hash());
        VoteSubject subject = VoteSubject.notarize(new Round(epoch, new View(1)), View.ZERO, header.id());
        Vote vote = new Vote(subject, index, key.sign(SigningBytes.of(state.chain(), subject)));
        return new SubmitEvidence(new Evidence.InvalidHeader(vote, header));
    }
}
