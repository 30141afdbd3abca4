package io.quorate.node.health;

import io.quorate.api.rpc.GovernanceAnswers.Tally;
import io.quorate.api.rpc.GovernanceAnswers.Voter;
import io.quorate.chain.members.Members;
import io.quorate.chain.staking.MemberStake;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The members whose approval of a proposal counts in a validator set, and the power that a quorum of the whole set
 * needs.
 */
public record Governors(List<Voter> voters, VotingPower quorum) {
    public static Governors of(ReadableState state, ValidatorSet set) {
        return new Governors(
                new Members(state)
                        .all().stream()
                                .map(member -> new Voter(
                                        member.getName(), new VotingPower(MemberStake.power(state, set, member))))
                                .filter(voter -> voter.power().units() > 0)
                                .toList(),
                set.total().leastQuorum());
    }

    /** Divides the voters into the members with these names and the others. */
    public Tally tally(Collection<String> members) {
        Set<String> agreed = new HashSet<>(members);
        List<Voter> given =
                voters.stream().filter(voter -> agreed.contains(voter.member())).toList();
        return new Tally(
                given,
                voters.stream()
                        .filter(voter -> !agreed.contains(voter.member()))
                        .toList(),
                given.stream().map(Voter::power).reduce(new VotingPower(0), VotingPower::plus),
                quorum);
    }
}
