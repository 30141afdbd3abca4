package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Phase;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The results of the methods {@code consensus.*}. */
public final class ConsensusAnswers {
    private ConsensusAnswers() {}

    public record ConsensusReport(
            @Doc("the current epoch") Epoch epoch,
            @Doc("the current view") View view,
            @Doc("leader of the current view") NamedValidator leader,
            @Doc("this node in the validator set") Optional<NamedValidator> self,
            @Doc("phase of the current view") Phase phase,

            @Doc("human-readable description of what the view is waiting for")
            String waitingFor,

            @Doc("height of the highest final block") Height finalizedHeight,
            @Doc("its id") BlockId finalizedId,
            @Doc("the epoch of the highest finalization") Epoch finalizedEpoch,
            @Doc("the view of the highest finalization") View finalizedView,
            @Doc("the views above the highest finalization") List<OpenView> views,

            @Doc("validators that have not voted in the current view")
            List<NamedValidator> missing,

            @Doc("transactions in the mempool") int pendingTransactions,
            @Doc("size of these transactions in bytes") long pendingBytes,

            @Doc("the height that this node is catching up to")
            Optional<Long> syncTarget) {}

    public record OpenView(
            @Doc("its number") View view,
            @Doc("whether this node has a notarization") boolean notarized,
            @Doc("whether this node has a nullification") boolean nullified,
            @Doc("whether this node has a finalization") boolean finalized,
            @Doc("whether this node has its block") boolean hasBlock,
            @Doc("received votes, grouped by content") List<EqualVotes> votes) {}

    public record EqualVotes(
            @Doc("the vote's kind") String kind,
            @Doc("the parent view in the vote") View parentView,
            @Doc("the block") BlockId blockId,
            @Doc("total power of the voters") VotingPower power,
            @Doc("validators with this vote") List<NamedValidator> voters) {}

    public record Validators(
            @Doc("the current epoch") Epoch epoch,

            @Doc("the block time at which the epoch ends") BlockTime endMillis,

            @Doc("hash of the set, as in block headers") Hash hash,
            @Doc("the sum of all powers, W") VotingPower totalPower,
            @Doc("voting power required for a quorum") VotingPower quorumPower,

            @Doc("maximum Byzantine power that is tolerated")
            VotingPower toleratedPower,

            @Doc("the members of the set, in its order") List<ValidatorLine> validators,

            @Doc("the first accounts with stake that are not in the set")
            List<OtherAccount> others,

            @Doc("the views that participation describes, oldest first, if requested")
            Optional<List<ViewRange>> views,

            @Doc("what is decided, but waits for the end of an epoch, earliest first")
            List<PendingChange> pending,

            @Doc("the faults that the set tolerates while all but its jailed validators run")
            ToleratedFaults tolerated) {}

    public record PendingChange(
            @Doc("the first epoch with the change, given the current queue; omitted if that is not in sight")
            Optional<Epoch> epoch,

            @Doc("the member whose validator changes") Optional<String> member,
            @Doc("human-readable description of the change") String text) {}

    public record ToleratedFaults(
            @Doc("how many validators may stop, whichever they are")
            int crashes,

            @Doc("how many may be Byzantine") int byzantine) {}

    public record ViewRange(
            @Doc("their epoch") Epoch epoch,
            @Doc("the first view") View firstView,
            @Doc("how many consecutive views") int count) {}

    public record ValidatorLine(
            NamedValidator member,
            @Doc("its consensus key") PublicKey publicKey,
            @Doc("its voting power") VotingPower power,
            @Doc("its weight in leader election") long weight,
            Stake stake,
            @Doc("the last vote that this node received") Optional<VoteLine> lastVote,

            @Doc("if requested, a letter for each of the views: L led it, F led it and it was nullified, V voted,"
                    + " l voted after the quorum, M was missing, ? this node cannot know, - was not in the set")
            Optional<String> participation) {}

    public record OtherAccount(
            @Doc("its consensus key, if it has ever joined") Optional<PublicKey> publicKey, Stake stake) {}

    /** A validator's account. Its name overrides the one in genesis. All members are absent if there is no account. */
    public record Stake(
            @Doc("its name, if it has one") Optional<String> name,
            @Doc("its account key") Optional<PublicKey> account,
            @Doc("its stake") Optional<VotingPower> stake,
            @Doc("in basis points") Optional<Integer> reputation,
            @Doc("in basis points") Optional<Integer> age,
            @Doc("status of its stake") Optional<String> status,

            @Doc("the epoch in which its pending change takes effect, given the current queue")
            Optional<Epoch> changesIn) {
        public static Stake of(Optional<ValidatorAccount> account, Map<PublicKey, Epoch> changes) {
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

    public record VoteLine(
            @Doc("kind of the vote") VoteKind kind,
            @Doc("view of the vote") View view,
            @Doc("time since this node received it") long agoMillis) {}

    public record Faults(
            @Doc("evidence that is not on chain yet") List<Pending> pending,
            @Doc("total number of penalties") long penaltyCount,
            @Doc("the penalties of this page, newest first") List<Penalty> penalties) {}

    public record Pending(
            @Doc("epoch of the fault") Epoch epoch,
            @Doc("view of the fault") View view,

            @Doc("the validators at fault, in the set of that epoch")
            List<NamedValidator> validators,

            @Doc("kind of fault") String reason,
            @Doc("human-readable description of the proof") String proof,
            @Doc("the proof, which can be verified offline") Bytes bytes,
            @Doc("the votes in the proof, if requested") Optional<List<SignedVote>> votes) {}

    public record SignedVote(
            @Doc("kind of the vote") VoteKind kind,
            @Doc("the block, unless it is a nullify") Optional<BlockId> blockId,
            @Doc("the view of that block's parent") Optional<View> parentView,

            @Doc("the validator's signature; absent if the proof has a whole certificate of this vote")
            Optional<Signature> signature,

            @Doc("that block's height, if it is final and this node stores it")
            Optional<Height> height) {}

    public record Penalty(
            @Doc("the account that lost stake") PublicKey account,
            @Doc("its consensus key at that time") PublicKey publicKey,
            @Doc("its name, if it has one") Optional<String> name,
            @Doc("kind of fault") String reason,
            @Doc("epoch of the fault") Epoch epoch,
            @Doc("view of the fault") View view,
            @Doc("lost stake") VotingPower penalty,
            @Doc("remaining stake") VotingPower stakeLeft,
            @Doc("the evidence's hash") Hash evidence,
            @Doc("the block that contains it") Height height,
            @Doc("that block's time") BlockTime timeMillis,
            @Doc("the transaction that contains it") TransactionId txId,

            @Doc("the evidence, which can be verified offline, if requested and its block is stored")
            Optional<Bytes> bytes,

            @Doc("human-readable description of that evidence")
            Optional<String> proof,

            @Doc("the votes in that evidence") Optional<List<SignedVote>> votes) {}

    public record Quorums(
            @Doc("number of nodes, n") long activeNodes,

            @Doc("votes that decide by majority: floor(n/2) + 1")
            long minimum,

            @Doc("floor(3n/4) + 1") long optimal,

            @Doc("votes that make a block final: ceil(2n/3)")
            VotingPower finality,

            @Doc("how many may be offline while blocks still become final")
            long toleratedCrashes,

            @Doc("how many may be Byzantine: the largest f with 3f < n")
            VotingPower toleratedByzantine,

            @Doc("timeout of a view that starts now") long expectedTimeoutMillis) {}

    public record Health(
            @Doc("the version of this node's software") String version,
            @Doc("the Git commit that it was built from") String commit,

            @Doc("whether /health succeeds: no finding says that the node fails to do its work")
            boolean healthy,

            @Doc("why the node is not healthy") Optional<String> reason,

            @Doc("what to do about that reason; present if the node is left behind")
            Optional<String> remedy,

            @Doc("following the chain, not catching up, and signing if it is a validator")
            boolean ready,

            @Doc("whether new blocks become final; false while this node catches up on old ones")
            boolean finalizing,

            @Doc(
                    "BEFORE_GENESIS, STARTING, FINALIZING, CATCHING_UP, BEHIND, LEFT_BEHIND, UPGRADE_REQUIRED, STALLED, DISK_STALLED or STOPPED")
            String progress,

            @Doc("whether it votes")
            @Values(
                    oneOf = {
                        "NO_VALIDATOR",
                        "AWAITING_GENESIS",
                        "AWAITING_QUORUM",
                        "AWAITING_BLOCKS",
                        "AWAITING_REMAINING_ANSWERS",
                        "DOPPELGANGER_CHECK",
                        "SIGNING",
                        "SILENCED",
                        "WRONG_KEY",
                        "SIGNER_ABSENT",
                        "SIGNER_SLOW",
                        "SIGNER_REFUSES",
                        "SIGNER_BUSY",
                        "STOPPED"
                    })
            String signing,

            @Doc("IDLE, PROPOSING, VOTING, COMMITTING or FINALIZED")
            String phase,

            @Doc("human-readable description of what the view is waiting for")
            String waitingFor,

            @Doc("height of the highest final block") Height finalizedHeight,
            @Doc("its block time") BlockTime finalizedTimeMillis,

            @Doc("time since then, by the clocks of most validators; at least 0")
            long sinceFinalizedMillis,

            @Doc("views entered since the last finality") long viewsSinceFinality,
            @Doc("connected peers") int peers,
            @Doc("total power of the set, W") VotingPower totalPower,

            @Doc("power of the validators that are connected or whose votes are relayed, including this node")
            VotingPower connectedPower,

            @Doc("voting power required for a quorum") VotingPower quorumPower,

            @Doc("whether connectedPower is a quorum") boolean quorumConnected,

            @Doc("validators that are disconnected or unresponsive, and whose votes no other node relays")
            List<NamedValidator> notConnected,

            @Doc("validators that this node's operator has banned")
            List<BannedValidator> banned,

            @Doc("those in notConnected whose node is connected with a key other than the one on chain")
            List<NamedValidator> wrongKey,

            @Doc("connected validators that are not voting while others are")
            List<SilentValidator> notVoting,

            @Doc("validators that send this node an excessive number of signatures")
            List<FloodingValidator> flooding,

            @Doc("the budgets, quotas and other resources that are low or exhausted")
            List<Shortage> shortages,

            @Doc("members whose transactions this validator delays, since its blocks with them are rejected")
            List<IsolatedMember> isolated,

            @Doc("members that exceeded their share of this node, or committed a fault, in the last minute")
            List<Offender> offenders,

            @Doc("offset of the local clock from those of most validators; positive if ahead")
            long clockAheadMillis,

            @Doc("other validators with clock skew") List<WrongClock> wrongClocks,

            @Doc("database corruption, and disk stalls in the last 10 minutes")
            List<DiskProblem> disk,

            @Doc("problems of the RPC port's TLS certificate: it is invalid, expires soon, or could not be reloaded")
            List<CertificateProblem> certificate,

            // The members that applications add.
            ObjectNode others,

            @Doc(
                    "present if this validator's member was expelled, has an unexpected owner key, or revoked this node's operator key")
            Optional<MemberFault> memberProblem,

            @Doc("the height that this node is catching up to")
            Optional<Long> syncTarget,

            @Doc("the height at which this node will stop, if it was started with --halt-height")
            Optional<Height> haltHeight,

            @Doc(
                    "elapsed time that Java's just-in-time compilers have spent since the start, summed over their threads;"
                            + " omitted if Java does not report it")
            Optional<Long> compilationMillis,

            @Doc("a headline for the findings") String summary,

            @Doc("what the node has found, most important first")
            List<FindingLine> findings,

            @Doc("how many more of the voting validators may stop, whichever they are, while blocks still become final;"
                    + " omitted unless this node is finalizing")
            Optional<Integer> toleratedCrashes,

            @Doc("how many validators, besides the jailed ones, may be Byzantine without conflicting final blocks;"
                    + " omitted if this node may know only an old set")
            Optional<Integer> toleratedByzantine,

            @Doc("the space on the disk of the database; omitted by a stopped node")
            Optional<FreeSpace> diskSpace) {}

    public record FreeSpace(
            @Doc("what is free") long freeBytes,

            @Doc("the free space below which the node refuses transactions")
            long reserveBytes,

            @Doc(
                    "the time until then, at the rate of the last day; omitted if the disk is not filling, and in the node's first ten minutes")
            Optional<Long> fullInMillis) {}

    public record FindingLine(
            @Doc("the kind of finding, as listed in docs/reference/findings.md; releases may add codes")
            String code,

            @Doc("critical, warning or info") String level,
            @Doc("what the node has found") String text,
            @Doc("what to do, if anything") Optional<String> remedy,
            @Doc("the members that it is about, if any") Optional<List<String>> members) {}

    public record MemberFault(
            @Doc("what the chain says") String problem,
            @Doc("what to do") String remedy) {}

    public record Shortage(
            @Doc("its label in the metric headroom_level") String resource,
            @Doc("false while it is only low") boolean exhausted,
            @Doc("what is left") String problem,
            @Doc("suggested fix") String remedy) {}

    public record IsolatedMember(
            @Doc("its name") String member,

            @Doc("the modules that are to blame; empty until a trial has shown that")
            List<String> modules) {}

    public record DiskProblem(
            @Doc("description of the problem") String problem,
            @Doc("suggested fix") String remedy) {}

    public record CertificateProblem(
            @Doc("description of the problem") String problem,
            @Doc("suggested fix") String remedy) {}

    public record SilentValidator(
            NamedValidator member,

            @Doc("time since its last vote, or since this node expected the first")
            long silentMillis) {}

    public record FloodingValidator(
            NamedValidator member,

            @Doc("signatures in its recent messages, per second")
            long signaturesPerSecond) {}

    public record Offender(
            @Doc("the name of the member") String member,

            @Doc("the resources whose share it exceeded, as in the metric limit_exceeded_total, or execution_time")
            List<String> exceeded,

            @Doc("the faults of its nodes, as in the metric peer_faults_total")
            List<String> faults) {}

    public record BannedValidator(
            NamedValidator member,
            @Doc("the member or peer id that the ban names") String target,
            @Doc("time until the ban ends") long leftMillis) {}

    public record WrongClock(
            NamedValidator member,

            @Doc("offset of its clock from those of most validators; positive if ahead")
            long aheadMillis) {}

    public record Recent(
            @Doc("this machine's clock, in milliseconds since 1970")
            long timeMillis,

            @Doc("final blocks, lowest first") List<BlockLine> blocks,

            @Doc("height of the newest final block since the node started")
            Optional<Height> newestHeight,

            @Doc("the last rounds, oldest first") List<RoundLine> rounds) {}

    public record BlockLine(
            @Doc("its height") Height height,
            @Doc("epoch of the finalization") Epoch epoch,
            @Doc("view of the finalization") View view,
            @Doc("number of transactions") int transactionCount,

            @Doc("when it was final and on disk, in milliseconds since 1970")
            long finalMillis,

            @Doc("time from first seeing its proposal until then")
            Optional<Long> latencyMicros) {}

    public record RoundLine(
            @Doc("its epoch") Epoch epoch,
            @Doc("its view") View view,
            @Doc("index of its leader") ValidatorIndex leader,

            @Doc("time from entering the round to seeing its proposal")
            Optional<Long> proposedMicros,

            @Doc("counted votes, in order of arrival") List<VoteArrival> votes,

            @Doc("formed or received certificates, in order of arrival")
            List<CertificateArrival> certificates) {}

    public record VoteArrival(
            @Doc("index of the validator") ValidatorIndex index,
            @Doc("kind of the vote") VoteKind kind,
            @Doc("time since the round was entered") long afterMicros) {}

    public record CertificateArrival(
            @Doc("kind of its votes") VoteKind kind,
            @Doc("time since the round was entered") long afterMicros) {}
}
