package io.quorate.protocol.types;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The specification of a chain, as read from its genesis file.
 *
 * @param chain the hash of all other content, in its canonical form
 * @param name the chain's display name
 * @param development whether public development keys and unencrypted keystores are allowed
 * @param time block time of the genesis block
 * @param scheme id of the signature scheme of consensus votes
 * @param delta assumed bound on delivery once the network is stable
 * @param blockInterval how long a leader waits before it proposes an empty block
 * @param epochDuration length of an epoch, in block time
 * @param limits maximum size of a block
 * @param members the first validators, in set order
 * @param staking the penalties, and what counts in a leader weight
 * @param restart the chain whose state this one begins with, if any
 * @param modules the modules that the chain runs, in the order of their upkeep
 * @param storageBudget how much each member may make the nodes store
 */
public record Genesis(
        ChainId chain,
        String name,
        boolean development,
        BlockTime time,
        String scheme,
        Duration delta,
        Duration blockInterval,
        Duration epochDuration,
        BlockLimits limits,
        List<Member> members,
        Staking staking,
        Optional<Restart> restart,
        List<ModuleSpec> modules,
        StorageBudget storageBudget) {
    /**
     * A founding member with its validator.
     *
     * @param consensusKey signs its votes
     * @param account the address of its first owner key
     * @param file an encoded {@code quorate.members.MemberFile} with all its keys. Without one, as on development
     *     chains, the account key is both owner key and operator key
     */
    public record Member(
            String name, PublicKey consensusKey, PublicKey account, VotingPower stake, Optional<ByteString> file) {
        /** A founder without a member file. */
        public Member(String name, PublicKey consensusKey, PublicKey account, VotingPower stake) {
            this(name, consensusKey, account, stake, Optional.empty());
        }
    }

    /**
     * Where a restarted chain comes from.
     *
     * @param chain the old chain
     * @param height the height of its last block
     * @param block that block
     * @param stateRoot the root of the new chain's first state
     */
    public record Restart(ChainId chain, Height height, BlockId block, Hash stateRoot) {}

    public Genesis {
        members = List.copyOf(members);
        modules = List.copyOf(modules);
    }

    /** A new chain with {@link Staking#DEFAULT}, the default storage budget, and without modules. */
    public Genesis(
            ChainId chain,
            String name,
            boolean development,
            BlockTime time,
            String scheme,
            Duration delta,
            Duration blockInterval,
            Duration epochDuration,
            BlockLimits limits,
            List<Member> members) {
        this(
                chain,
                name,
                development,
                time,
                scheme,
                delta,
                blockInterval,
                epochDuration,
                limits,
                members,
                Staking.DEFAULT,
                Optional.empty(),
                List.of(),
                StorageBudget.defaultFor(development));
    }

    public Genesis withChain(ChainId id) {
        return new Genesis(
                id,
                name,
                development,
                time,
                scheme,
                delta,
                blockInterval,
                epochDuration,
                limits,
                members,
                staking,
                restart,
                modules,
                storageBudget);
    }

    /** The same with other rules of stake. It keeps the chain id. */
    public Genesis withStaking(Staking other) {
        return new Genesis(
                chain,
                name,
                development,
                time,
                scheme,
                delta,
                blockInterval,
                epochDuration,
                limits,
                members,
                other,
                restart,
                modules,
                storageBudget);
    }

    /** The same with other modules. It keeps the chain id. */
    public Genesis withModules(List<ModuleSpec> others) {
        return new Genesis(
                chain,
                name,
                development,
                time,
                scheme,
                delta,
                blockInterval,
                epochDuration,
                limits,
                members,
                staking,
                restart,
                others,
                storageBudget);
    }

    /** The same with another storage budget. It keeps the chain id. */
    public Genesis withStorageBudget(StorageBudget other) {
        return new Genesis(
                chain,
                name,
                development,
                time,
                scheme,
                delta,
                blockInterval,
                epochDuration,
                limits,
                members,
                staking,
                restart,
                modules,
                other);
    }

    /** The parameters of the first epoch. */
    public Parameters parameters() {
        return new Parameters(
                delta,
                blockInterval,
                epochDuration,
                limits,
                staking.equivocationPenalty(),
                staking.invalidProposalPenalty(),
                storageBudget);
    }

    /**
     * The chain that follows this one after a restart. Only its validators have stake.
     *
     * @param last the time of this chain's last block, so that no deadline that has passed comes again
     * @param first the parameters of its first epoch
     */
    public Genesis restarted(ChainId id, BlockTime last, List<Member> validators, Parameters first, Restart origin) {
        return new Genesis(
                id,
                name,
                development,
                last,
                scheme,
                first.delta(),
                first.blockInterval(),
                first.epochDuration(),
                first.limits(),
                validators,
                new Staking(
                        first.equivocationPenalty(),
                        first.invalidProposalPenalty(),
                        staking.reputation(),
                        staking.age()),
                Optional.of(origin),
                modules,
                first.storageBudget());
    }

    /** The validator set of the first epoch, in which every member's leader weight is its stake. */
    public ValidatorSet validators() {
        return ValidatorSet.of(members.stream()
                .map(member -> new Validator(member.consensusKey(), member.stake()))
                .toList());
    }
}
