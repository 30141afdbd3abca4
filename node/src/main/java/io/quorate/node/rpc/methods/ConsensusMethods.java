package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.EqualVotes;
import io.quorate.api.rpc.ConsensusAnswers.OpenView;
import io.quorate.api.rpc.ConsensusAnswers.OtherAccount;
import io.quorate.api.rpc.ConsensusAnswers.Stake;
import io.quorate.api.rpc.ConsensusAnswers.ToleratedFaults;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.ConsensusAnswers.ViewRange;
import io.quorate.api.rpc.ConsensusAnswers.VoteLine;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.staking.ActivationForecast;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.Participation;
import io.quorate.node.health.PendingChanges;
import io.quorate.node.health.RecentViews.LastVote;
import io.quorate.node.health.Tolerance;
import io.quorate.node.health.VoteHistory;
import io.quorate.node.health.WaitingText;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.ViewHoldings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The methods {@code consensus.state} and {@code consensus.validators}, answered from the replica's latest snapshot.
 */
final class ConsensusMethods {
    private final NodeService node;
    private final SetMembers names;

    ConsensusMethods(NodeService node, SetMembers names) {
        this.node = node;
        this.names = names;
    }

    @RpcFunction(value = "consensus.state", scope = Scope.READ)
    @Doc("The current round, its votes, and what it waits for.")
    ConsensusReport state() {
        ReplicaSnapshot snapshot = node.consensus();
        ValidatorSet set = snapshot.epoch().set();
        Signers voted = snapshot.views().stream()
                .filter(holdings -> holdings.view().equals(snapshot.round().view()))
                .map(holdings -> voters(set, holdings))
                .findFirst()
                .orElseGet(() -> Signers.none(set.size()));
        return new ConsensusReport(
                snapshot.round().epoch(),
                snapshot.round().view(),
                names.one(set, snapshot.leader()),
                snapshot.self().map(self -> names.one(set, self)),
                snapshot.phase(),
                WaitingText.of(snapshot, node.health().signing(), index -> names.displayName(set, index)),
                snapshot.head().height(),
                snapshot.headId(),
                snapshot.finalizedRound().epoch(),
                snapshot.finalizedRound().view(),
                snapshot.views().stream().map(holdings -> view(set, holdings)).toList(),
                names.all(set, index -> !voted.contains(index)),
                snapshot.pendingTransactions(),
                snapshot.pendingBytes(),
                snapshot.syncTarget());
    }

    private static Signers voters(ValidatorSet set, ViewHoldings holdings) {
        Signers all = Signers.none(set.size());
        for (VoteHoldings votes : holdings.votes()) {
            for (ValidatorIndex index : set.indexes()) {
                all = votes.voters().contains(index) ? all.with(index) : all;
            }
        }
        return all;
    }

    private OpenView view(ValidatorSet set, ViewHoldings holdings) {
        return new OpenView(
                holdings.view(),
                holdings.notarized(),
                holdings.nullified(),
                holdings.finalized(),
                holdings.hasBlock(),
                holdings.votes().stream()
                        .map(held -> new EqualVotes(
                                held.subject().kind().verb(),
                                held.subject().parentView(),
                                held.subject().block(),
                                set.powerOf(held.voters()),
                                names.all(set, held.voters()::contains)))
                        .toList());
    }

    @RpcFunction(value = "consensus.validators", scope = Scope.READ)
    @Doc("The current validator set; reputation and age are in basis points.")
    Validators validators(
            @Doc("whether to say what each validator did in the last " + VoteHistory.MAX_VIEWS + " views")
                    @Values(fallback = "false")
                    boolean participation) {
        ReplicaSnapshot snapshot = node.consensus();
        Optional<Participation> history = participation ? Optional.of(node.participation()) : Optional.empty();
        // consistency.md, Diagnostics
        try (StateSnapshot state = node.blocks().snapshot()) {
            return validators(snapshot, state, history);
        }
    }

    private Validators validators(ReplicaSnapshot snapshot, StateSnapshot state, Optional<Participation> history) {
        ChainQueries queries = new ChainQueries(state);
        Members members = new Members(state);
        ValidatorSet set = snapshot.epoch().set();
        Tolerance tolerance = Tolerance.of(
                set,
                one -> queries.validatorOf(one.key())
                        .filter(account -> account.status().isJailed())
                        .isEmpty());
        ActivationForecast forecast = ActivationForecast.of(state);
        Map<PublicKey, Epoch> changes = forecast.begins();
        Map<ValidatorIndex, LastVote> votes = node.recent(0).votes();
        return new Validators(
                snapshot.epoch().epoch(),
                snapshot.epochEnd(),
                set.hash(),
                set.total(),
                set.total().leastQuorum(),
                set.total().toleratedByzantine(),
                set.indexes().stream()
                        .map(index -> line(
                                set,
                                index,
                                queries,
                                changes,
                                Optional.ofNullable(votes.get(index))
                                        .filter(vote -> vote.round()
                                                .epoch()
                                                .equals(snapshot.epoch().epoch())),
                                history))
                        .toList(),
                queries.validators(0, ChainQueries.MAX_PAGE).stream()
                        .filter(account -> key(account).flatMap(set::indexOf).isEmpty())
                        .map(account ->
                                new OtherAccount(key(account), named(Stake.of(Optional.of(account), changes), members)))
                        .toList(),
                history.map(known -> ranges(known.rounds())),
                PendingChanges.of(
                        node.chain().configuration(state),
                        forecast,
                        node.chain().schemas()),
                new ToleratedFaults(tolerance.crashes(), tolerance.byzantine()));
    }

    private static List<ViewRange> ranges(List<Round> rounds) {
        return rounds.stream()
                .collect(Collectors.groupingBy(Round::epoch, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(ofEpoch -> new ViewRange(
                        ofEpoch.getFirst().epoch(), ofEpoch.getFirst().view(), ofEpoch.size()))
                .toList();
    }

    /** An account gets its member's name only when it first asks to join. */
    private static Stake named(Stake stake, Members members) {
        Optional<String> member = stake.account().flatMap(members::ofAccount).map(MembersProto.Member::getName);
        return new Stake(
                stake.name().or(() -> member),
                stake.account(),
                stake.stake(),
                stake.reputation(),
                stake.age(),
                stake.status(),
                stake.changesIn());
    }

    private ValidatorLine line(
            ValidatorSet set,
            ValidatorIndex index,
            ChainQueries queries,
            Map<PublicKey, Epoch> changes,
            Optional<LastVote> lastVote,
            Optional<Participation> history) {
        Validator validator = set.get(index);
        // The state may be one block newer than the snapshot, but it still has the accounts of all members.
        Optional<ValidatorAccount> account = queries.validatorOf(validator.key());
        return new ValidatorLine(
                names.one(set, index),
                validator.key(),
                validator.power(),
                validator.leaderWeight(),
                Stake.of(account, changes),
                lastVote.map(vote -> new VoteLine(
                        vote.kind(), vote.round().view(), vote.ago().toMillis())),
                history.map(known -> known.of(names.displayName(set, index))));
    }

    private static Optional<PublicKey> key(ValidatorAccount account) {
        return account.keys().map(ValidatorAccount.Keys::current);
    }
}
