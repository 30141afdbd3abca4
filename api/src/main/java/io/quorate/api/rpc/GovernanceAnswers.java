package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The results of the methods {@code proposal.*}, {@code chain.parameters} and {@code chain.upgrade}. */
public final class GovernanceAnswers {
    private GovernanceAnswers() {}

    public record ProposalList(
            @Doc("open ones first, then by expiry, latest first")
            List<ProposalLine> proposals,

            @Doc("the number of proposals on all pages") int total,
            @Doc(AsOf.DOC) AsOf asOf) {}

    public record ProposalLine(
            @Doc("the hash of its content") Hash id,

            @Doc("its status") @Values(oneOf = {"open", "executed", "failed", "expired"})
            String status,

            @Doc("the block time after which it cannot be approved")
            long expiryMillis,

            @Doc("a summary of each action; only the content is authoritative")
            List<String> actions,

            @Doc("members whose owners have approved it, including those that do not count")
            List<String> approvers,

            @Doc("of an open proposal: the approvals that count")
            Optional<Tally> approvals,

            @Doc("of a failed proposal: which action failed, and why")
            Optional<String> failure) {
        public static final String OPEN = "open";
        public static final String EXECUTED = "executed";
        public static final String FAILED = "failed";
        public static final String EXPIRED = "expired";
    }

    public record ProposalDetails(
            @Doc("its state") ProposalLine proposal,

            @Doc("an encoded quorate.governance.Proposal. Compute the id from it before signing")
            Bytes content,

            @Doc(AsOf.DOC) AsOf asOf,

            @Doc("the content in words: each numbered action, followed by its details")
            List<String> lines) {}

    public record ProposalCheck(
            @Doc("the reasons not to approve it") Objections objections,
            @Doc(AsOf.DOC) AsOf asOf,

            @Doc("what it would change in the settings of modules, one line for each difference; absent if nothing")
            Optional<List<String>> changes) {}

    public record Objections(
            @Doc("which action would fail if the proposal had a quorum now, and why")
            Optional<String> failure,

            @Doc("how it could undo another change or be undone, or why another open proposal comes first")
            List<String> conflicts) {
        public List<String> all() {
            return Stream.concat(failure.stream(), conflicts.stream()).toList();
        }
    }

    /** Which of the members with voting power have agreed to something. */
    public record Tally(
            @Doc("members with voting power that have agreed")
            List<Voter> given,

            @Doc("members with voting power that have not") List<Voter> missing,
            @Doc("the power of those that have agreed") VotingPower power,
            @Doc("voting power required for a quorum") VotingPower quorumPower) {}

    public record Voter(
            @Doc("its name") String member,
            @Doc("its voting power") VotingPower power) {
        /** The names for a line of text. */
        public static String names(List<Voter> voters) {
            return voters.isEmpty()
                    ? "nobody"
                    : voters.stream().map(Voter::member).collect(Collectors.joining(", "));
        }
    }

    public record ChainParameters(
            @Doc("the version of the protocol in force") int protocolVersion,
            @Doc("in force") ParameterSet current,

            @Doc("from the next epoch on, if a proposal has set them")
            Optional<ParameterSet> next,

            @Doc(AsOf.DOC) AsOf asOf) {}

    public record ParameterSet(
            @Doc("assumed bound on message delivery") int deltaMillis,

            @Doc("how long a leader waits before it proposes an empty block")
            int blockIntervalMillis,

            @Doc("length of an epoch") int epochDurationMillis,
            @Doc("maximum size of a block's body") int maxBlockBytes,
            @Doc("maximum number of a block's transactions") int maxBlockTransactions,
            @Doc("maximum number of a block's operations") int maxBlockOperations,
            @Doc("in basis points of the stake") int equivocationPenalty,
            @Doc("in basis points of the stake") int invalidProposalPenalty,

            @Doc("what each member may make the nodes store in a period; 10^15 means no limit")
            long storageBudgetBytes,

            @Doc("that period") int storageBudgetPeriodMillis,
            @Doc("the modules") List<ModuleLine> modules) {}

    public record ModuleLine(
            @Doc("the module's name") String name,
            @Doc("of its rules") int version,

            @Doc("the SHA-256 of its jar, unless it is built in")
            Optional<Hash> jar,

            @Doc("its settings, such as quotas; absent in an upgrade's plan")
            Optional<JsonNode> settings) {}

    public record Upgrades(
            @Doc("the upgrade that a quorum has approved, until it is applied or cancelled")
            Optional<Upgrade> upgrade,

            @Doc(AsOf.DOC) AsOf asOf) {}

    public record Upgrade(
            @Doc("its name") String name,
            @Doc("the proposal that scheduled it") Hash proposal,

            @Doc("it begins with the first epoch after this block time, once a quorum is ready")
            long timeMillis,

            @Doc("the version of the protocol from then on") int protocolVersion,
            @Doc("the modules that it adds or replaces") List<ModuleLine> modules,

            @Doc("the members that have declared that they are ready")
            Tally ready,

            @Doc("what this node has to install, or why its trial migration failed; absent if neither")
            Optional<String> lacks) {}
}
