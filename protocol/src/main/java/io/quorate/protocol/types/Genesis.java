package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The specification of a chain, as read from its genesis file.
 *
 * @param chain the hash of the file's bytes
 * @param name the chain's display name
 * @param development whether public development keys and unencrypted keystores are allowed
 * @param time block time of the genesis block
 * @param scheme id of the signature scheme of consensus votes
 * @param delta assumed bound on delivery once the network is stable
 * @param blockInterval how long a leader waits before it proposes an empty block
 * @param epochDuration length of an epoch, in block time
 * @param limits maximum size of a block
 * @param members the first validators, in set order
 * @param staking stake of accounts that are not validators, and the penalties
 * @param ledger limits for each sender, and the weights of votes
 * @param restart the chain whose state this one begins with, if any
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
        LedgerTerms ledger,
        Optional<Restart> restart) {

    /** A validator of genesis. The consensus key signs its votes, the account key its transactions. */
    public record Member(String name, PublicKey consensusKey, PublicKey accountKey, VotingPower stake) {}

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
    }

    /** A chain that inherits no state. */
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
            List<Member> members,
            Staking staking,
            LedgerTerms ledger) {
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
                staking,
                ledger,
                Optional.empty());
    }

    /** A chain with {@link LedgerTerms#DEFAULT}. */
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
            List<Member> members,
            Staking staking) {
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
                staking,
                LedgerTerms.DEFAULT);
    }

    /** A chain with {@link Staking#DEFAULT} and {@link LedgerTerms#DEFAULT}. */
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
                Staking.DEFAULT);
    }

    /**
     * The chain that follows this one after a restart. It has the same rules, and only its validators have stake.
     *
     * @param last the time of this chain's last block, so that no deadline that has passed comes again
     */
    public Genesis restarted(ChainId id, BlockTime last, List<Member> validators, Restart origin) {
        // An account with stake weighs what its stake does.
        List<LedgerTerms.Weight> weights = ledger.weights().stream()
                .filter(weight -> validators.stream()
                        .noneMatch(member -> member.accountKey().equals(weight.key())))
                .toList();
        return new Genesis(
                id,
                name,
                development,
                last,
                scheme,
                delta,
                blockInterval,
                epochDuration,
                limits,
                validators,
                new Staking(
                        staking.equivocationPenalty(),
                        staking.invalidProposalPenalty(),
                        staking.reputation(),
                        staking.age(),
                        List.of()),
                new LedgerTerms(
                        ledger.instances(),
                        ledger.openDecisions(),
                        ledger.keys(),
                        ledger.bytes(),
                        ledger.retention(),
                        weights),
                Optional.of(origin));
    }

    /** The validator set of the first epoch, in which every member's leader weight is its stake. */
    public ValidatorSet validators() {
        return ValidatorSet.of(members.stream()
                .map(member -> new Validator(member.consensusKey(), member.stake()))
                .toList());
    }
}
