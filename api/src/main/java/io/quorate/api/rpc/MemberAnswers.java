package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/** The results of the methods {@code member.*}. */
public final class MemberAnswers {
    private MemberAnswers() {}

    public record MemberList(
            @Doc("by name, including expelled ones") List<MemberLine> members,
            @Doc(AsOf.DOC) AsOf asOf) {}

    public record MemberLine(
            @Doc("its name") String name,

            @Doc("whether its keys work") @Values(oneOf = {"active", "expelled"})
            String status,

            @Doc("the address of its owner key") PublicKey owner,

            @Doc("the account of its stake: the address of its first owner key")
            PublicKey account,

            @Doc("the sequence number of its owner's next request")
            long nextSequence,

            @Doc("its stake") VotingPower stake,

            @Doc("the power that its approval of a proposal has now")
            VotingPower power,

            @Doc("the status of its validator, if it has stake or ever had")
            Optional<String> validator,

            @Doc("what it may still make the nodes store; absent if the chain has no limit")
            Optional<Storage> storage) {}

    public record Storage(
            @Doc("its general balance in bytes; at 0 or below its transactions are refused")
            long balance,

            @Doc("the full balance, and its refill in one period")
            long budget,

            @Doc("the same for its owner's requests") long governanceBalance,
            @Doc("the full balance for governance") long governanceBudget) {}

    public record MemberDetails(
            @Doc("the chain that its owner signs for") ChainId chainId,
            @Doc("the member") MemberLine member,
            @Doc("its consensus key, if it has ever joined") Optional<PublicKey> consensusKey,

            @Doc("the consensus key from the next epoch on, if it is being replaced")
            Optional<PublicKey> nextConsensusKey,

            @Doc("the addresses of its nodes") List<String> addresses,

            @Doc("a page of its active keys; those of instances come last")
            List<KeyLine> keys,

            @Doc("the number of its active keys") int keyCount,
            @Doc(AsOf.DOC) AsOf asOf,

            @Doc("the status of its validator and the reason for it, as words that follow its name")
            Optional<String> standing) {}

    public record KeyLine(
            @Doc("the key's address") PublicKey key,
            @Doc("owner, operator, node or instance") List<String> roles,

            @Doc("of an instance key: the instance's full name")
            Optional<String> instance,

            @Doc("of an instance key: the prefixes in the namespace that it may write under")
            List<String> prefixes) {}

    public record Executed(
            @Doc("the member whose owner signed") String member,
            @Doc("the sequence number that was spent") long sequence,
            @Doc("of an approval: the proposal's id") Optional<Hash> proposal,
            @Doc("the block that executed the request") Height height,
            @Doc("the transaction that carried it") TransactionId txId) {}
}
