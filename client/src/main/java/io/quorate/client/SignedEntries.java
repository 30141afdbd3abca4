package io.quorate.client;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.InstanceKey;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Table;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.protocol.types.Receipt;
import java.util.Arrays;
import java.util.List;

/**
 * Checks that the entries of a signed decision in a receipt are well-formed (approvals.md, Well-formed decisions). A
 * malicious quorum can sign a state that no execution leads to. This class has the demands that the types of the
 * decisions module do not make themselves, because a node reads only what it wrote.
 */
final class SignedEntries {
    private SignedEntries() {}

    /**
     * Does nothing if the decision is absent, unsigned or pruned.
     *
     * @param claim a proven entry of the kind {@link ReceiptEntries#DECISION}
     * @throws IllegalArgumentException if it is malformed
     */
    static void check(Receipt.Entry claim) {
        if (claim.value().isEmpty()) {
            return;
        }
        QuorumProto.Decision decision =
                QuorumTables.DECISIONS.decode(claim.value().get());
        if (!decision.hasRequestHash() || decision.getPruned()) {
            return;
        }
        checkRanges(decision);
        require(decision.getTopic().equals(VoteStatement.requireTopic(claim.name())), "it names another topic");
        checkRules(decision.getRules());
        checkCount(decision.getCount(), decision.getRules().getTotalWeight());
        claim.parts().forEach(part -> checkPart(part, decision));
    }

    private static void checkRules(QuorumProto.Decision.Rules rules) {
        require(
                rules.hasElectorateHash() && rules.getTotalInstances() <= Request.MAX_ELECTORS,
                "its electors are not listed, or too many");
        require(
                rules.getWeighting() == QuorumProto.Weighting.EQUAL
                        && rules.getTotalWeight() == rules.getTotalInstances()
                        && rules.getWeightlessInstances() == 0,
                "its weights are not equal");
        require(
                rules.getQuorum() != QuorumProto.QuorumKind.PLURALITY
                        && !rules.getBallot().hasCommitDeadline(),
                "it has a plurality or a secret ballot");
    }

    private static void checkCount(QuorumProto.Decision.Count count, long totalWeight) {
        require(
                count.getWeight() <= totalWeight && count.getLeading().getWeight() <= totalWeight,
                "it counts more votes than it has electors");
        require(count.hasLeading() == count.hasLeadingValue(), "its leading value is incomplete");
    }

    private static void checkPart(Receipt.Entry part, QuorumProto.Decision decision) {
        switch (part.kind()) {
            case ReceiptEntries.REQUEST -> {
                byte[] hash =
                        Request.of(decode(QuorumTables.REQUESTS, part)).hash().toBytes();
                require(Arrays.equals(hash, decision.getRequestHash().toByteArray()), "it names another request");
            }
            case ReceiptEntries.ELECTORS ->
                decode(QuorumTables.ELECTORATES, part)
                        .getElectorsList()
                        .forEach(elector -> Names.requireFull("an elector", elector.getInstance()));
            case ReceiptEntries.BALLOT ->
                require(decode(QuorumTables.BALLOTS, part).getWeight() == 1, "a ballot has another weight than 1");
            default -> {
                byte[] sshKey = decode(InstanceKey.TABLE, part).getSshKey().toByteArray();
                if (sshKey.length > 0) {
                    SshPublicKey.decode(sshKey);
                }
            }
        }
    }

    private static <V extends Message> V decode(Table<V> table, Receipt.Entry entry) {
        V value = table.decode(entry.value().orElseThrow());
        checkRanges(value);
        return value;
    }

    /** Java reads the upper half of an unsigned range as negative, and gives an unknown enum value the index -1. */
    private static void checkRanges(Object value) {
        if (value instanceof Message message) {
            message.getAllFields().values().forEach(SignedEntries::checkRanges);
        } else if (value instanceof List<?> items) {
            items.forEach(SignedEntries::checkRanges);
        } else if (value instanceof Number number) {
            require(number.longValue() >= 0, "a number is too large");
        } else if (value instanceof EnumValueDescriptor constant) {
            require(constant.getIndex() >= 0, "an enum has an unknown value");
        }
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException("the decision is malformed: " + problem);
        }
    }
}
