package io.quorate.node.rpc.methods;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.chain.ChainQueries;
import io.quorate.node.observe.RecentViews.LastVote;
import io.quorate.node.observe.WaitingText;
import io.quorate.api.json.Doc;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Phase;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status.ViewHoldings;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The methods {@code consensus.state} and {@code consensus.validators}, answered from the replica's latest snapshot. */
final class ConsensusMethods {
    private final NodeService node;
    private final Members names;

    ConsensusMethods(NodeService node, Members names) {
        this.node = node;
        this.names = names;
    }

    private record State(
            @Doc("the current epoch") Epoch epoch,
            @Doc("the current view") View view,
            @Doc("leader of the current view") Members.Validator leader,
            @Doc("this node in the validator set") Optional<Members.Validator> self,
            @Doc("phase of the current view") Phase phase,
            @Doc("what the view waits for, in words") String waitingFor,
            @Doc("height of the highest final block") Height finalizedHeight,
            @Doc("its id") BlockId finalizedId,
            @Doc("the epoch of the highest finalization") Epoch finalizedEpoch,
            @Doc("the view of the highest finalization") View finalizedView,
            @Doc("the views above the highest finalization") List<OpenView> views,

            @Doc("validators that have not voted in the current view")
            List<Members.Validator> missing,

            @Doc("transactions in the mempool") int pendingTransactions,
            @Doc("size of these transactions in bytes") long pendingBytes,

            @Doc("the height that this node is catching up to")
            Optional<Long> syncTarget) {}

    private record OpenView(
            @Doc("its number") View view,
            @Doc("whether this node has a notarization") boolean notarized,
            @Doc("whether this node has a nullification") boolean nullified,
            @Doc("whether this node has a finalization") boolean finalized,
            @Doc("whether this node has its block") boolean hasBlock,
            @Doc("received votes, grouped by content") List<EqualVotes> votes) {}

    private record EqualVotes(
            @Doc("the vote's kind") String kind,
            @Doc("the parent view in the vote") View parentView,
            @Doc("the block") BlockId blockId,
            @Doc("total power of the voters") VotingPower power,
            @Doc("validators with this vote") List<Members.Validator> voters) {}

    @RpcFunction("consensus.state")
    @Doc("The state of consensus: the current round, the validators that have voted in it, and what it waits for.")
    State state() {
        ReplicaSnapshot snapshot = node.consensus();
        ValidatorSet set = snapshot.epoch().set();
        Signers voted = snapshot.views().stream()
                .filter(holdings -> holdings.view().equals(snapshot.round().view()))
                .map(holdings -> voters(set, holdings))
                .findFirst()
                .orElseGet(() -> Signers.none(set.size()));
        return new State(
                snapshot.round().epoch(),
                snapshot.round().view(),
                names.one(set, snapshot.leader()),
                snapshot.self().map(self -> names.one(set, self)),
                snapshot.phase(),
                WaitingText.of(snapshot, node.signing(), index -> names.displayName(set, index)),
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

    private record Validators(
            @Doc("the current epoch") Epoch epoch,

            @Doc("the block time at which the epoch ends") BlockTime endMillis,

            @Doc("hash of the set, as in block headers") Hash hash,
            @Doc("the sum of all powers, W") VotingPower totalPower,
            @Doc("power that a quorum needs") VotingPower quorumPower,

            @Doc("maximum Byzantine power that is tolerated")
            VotingPower toleratedPower,

            @Doc("the members of the set, in its order") List<ValidatorLine> validators,

            @Doc("the first accounts with stake that are not in the set")
            List<OtherAccount> others) {}

    private record ValidatorLine(
            Members.Validator member,
            @Doc("its consensus key") PublicKey publicKey,
            @Doc("its voting power") VotingPower power,
            @Doc("its weight in the choice of leaders") long weight,
            Stake stake,
            @Doc("the last vote that this node received") Optional<VoteLine> lastVote) {}

    private record OtherAccount(
            @Doc("its consensus key, if it has ever joined") Optional<PublicKey> publicKey, Stake stake) {}

    /** The members about a validator's account, whose name replaces that of genesis; all are absent if it has none. */
    private record Stake(
            @Doc("its name, if it has one") Optional<String> name,
            @Doc("its account key") Optional<PublicKey> account,
            @Doc("its stake") Optional<VotingPower> stake,
            @Doc("in basis points") Optional<Integer> reputation,
            @Doc("in basis points") Optional<Integer> age,
            @Doc("status of its stake") Optional<String> status,

            @Doc("the epoch in which its waiting change begins, as the queue stands now")
            Optional<Epoch> changesIn) {
        static Stake of(Optional<ValidatorAccount> account, Map<PublicKey, Epoch> changes) {
            return new Stake(
                    account.map(ValidatorAccount::name).filter(name -> !name.isEmpty()),
                    account.map(ValidatorAccount::account),
                    account.map(ValidatorAccount::stake),
                    account.map(known -> known.score().reputation()),
                    account.map(known -> known.score().age()),
                    account.map(known -> known.status().label()),
                    account.map(known -> changes.get(known.account())));
        }
    }

    private record VoteLine(
            @Doc("kind of the vote") VoteKind kind,
            @Doc("view of the vote") View view,
            @Doc("time since this node received it") long agoMillis) {}

    @RpcFunction("consensus.validators")
    @Doc("The validator set of the current epoch, with the stake and status of its members.")
    Validators validators() {
        ReplicaSnapshot snapshot = node.consensus();
        // consistency.md, Diagnostics
        try (StateSnapshot state = node.blocks().snapshot()) {
            return validators(snapshot, new ChainQueries(state));
        }
    }

    private Validators validators(ReplicaSnapshot snapshot, ChainQueries queries) {
        ValidatorSet set = snapshot.epoch().set();
        Map<PublicKey, Epoch> changes = queries.pendingChanges();
        Map<ValidatorIndex, LastVote> votes = node.recent(0).votes();
        return new Validators(
                snapshot.epoch().epoch(),
                snapshot.epoch().time().plus(node.genesis().epochDuration()),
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
                                                .equals(snapshot.epoch().epoch()))))
                        .toList(),
                queries.validators(0, ChainQueries.MAX_PAGE).stream()
                        .filter(account -> key(account).flatMap(set::indexOf).isEmpty())
                        .map(account -> new OtherAccount(key(account), Stake.of(Optional.of(account), changes)))
                        .toList());
    }

    private ValidatorLine line(
            ValidatorSet set,
            ValidatorIndex index,
            ChainQueries queries,
            Map<PublicKey, Epoch> changes,
            Optional<LastVote> lastVote) {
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
                        vote.kind(), vote.round().view(), vote.ago().toMillis())));
    }

    private static Optional<PublicKey> key(ValidatorAccount account) {
        return account.keys().map(ValidatorAccount.Keys::current);
    }
}
