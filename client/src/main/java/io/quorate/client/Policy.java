package io.quorate.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Whose signatures a relying party demands for an approval (approvals.md, Policies). {@link PolicyVerifier} checks
 * receipts against it. The constructor throws {@link IllegalArgumentException} for demands that contradict each other.
 * Immutable.
 *
 * @param groups the approvers, for example one group for each organisation
 * @param minGroups how many groups must approve
 * @param perGroup how many of a group's approvers must sign for it to approve
 * @param trusted a block that the receipt must lead from
 */
public record Policy(ChainId chain, List<List<Approver>> groups, int minGroups, int perGroup, Optional<Pin> trusted) {
    /** Maximum length of a policy file, in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    /** Maximum number of approvers, including those who have left. */
    public static final int MAX_APPROVERS = 1000;

    public Policy {
        groups = groups.stream().map(List::copyOf).toList();
        List<Approver> approvers = groups.stream().flatMap(List::stream).toList();
        if (approvers.isEmpty() || approvers.size() > MAX_APPROVERS) {
            throw new IllegalArgumentException("a policy has 1 to " + MAX_APPROVERS + " approvers");
        }
        if (minGroups < 1 || minGroups > groups.size()) {
            throw new IllegalArgumentException(
                    "minGroups is from 1 to " + groups.size() + ", the number of groups, not " + minGroups);
        }
        int smallest = groups.stream().mapToInt(List::size).min().orElseThrow();
        if (perGroup < 1 || perGroup > smallest) {
            throw new IllegalArgumentException(
                    "perGroup is from 1 to " + smallest + ", the size of the smallest group, not " + perGroup);
        }
        requireDistinct(approvers);
    }

    /** Otherwise one person could count twice. */
    private static void requireDistinct(List<Approver> approvers) {
        Set<String> names = new HashSet<>();
        Map<PublicKey, String> holders = new HashMap<>();
        for (Approver approver : approvers) {
            if (!names.add(approver.name())) {
                throw new IllegalArgumentException("approver " + approver.name() + " is named twice");
            }
            for (Approver.Key key : approver.keys()) {
                String holder = holders.computeIfAbsent(key.key().material(), unused -> approver.name());
                if (!holder.equals(approver.name())) {
                    throw new IllegalArgumentException("approvers " + holder + " and " + approver.name()
                            + " have the same key, " + key.key().fingerprint() + ": each needs a key of their own");
                }
            }
        }
    }

    /** The approver of this full name. */
    public Optional<Approver> approver(String name) {
        return groups.stream()
                .flatMap(List::stream)
                .filter(approver -> approver.name().equals(name))
                .findFirst();
    }

    /** The number of groups in which at least {@link #perGroup} approvers pass a test. */
    public int groupsWith(Predicate<Approver> test) {
        return (int) groups.stream()
                .filter(group -> group.stream().filter(test).count() >= perGroup)
                .count();
    }

    /**
     * The rules with which to open a request by this policy. Approvers whose keys have all ended are no electors.
     *
     * @param deadline the end of voting
     * @throws IllegalArgumentException if too few approvers remain, or more than a decision can have
     */
    public DecisionRules rules(Instant now, Optional<BlockTime> deadline) {
        List<List<String>> electors = groups.stream()
                .map(group -> group.stream()
                        .filter(approver -> approver.canSignFrom(now))
                        .map(Approver::name)
                        .toList())
                .filter(group -> group.size() >= perGroup)
                .toList();
        if (electors.size() < minGroups) {
            throw new IllegalArgumentException("the policy needs " + minGroups + " groups, but only " + electors.size()
                    + " still have enough approvers with a valid key");
        }
        return new DecisionRules(
                new Electorate.Grouped(electors, minGroups, perGroup),
                QuorumKind.GROUPS,
                Weighting.EQUAL,
                new BallotRule.Open(deadline));
    }

    /** The same policy, with a trusted block. */
    public Policy trusting(Pin block) {
        return new Policy(chain, groups, minGroups, perGroup, Optional.of(block));
    }

    /**
     * Reads a policy file.
     *
     * @throws IllegalArgumentException with a reason, if it is malformed or has an unknown key
     */
    public static Policy parse(byte[] json) {
        if (json.length > MAX_BYTES) {
            throw new IllegalArgumentException("larger than " + MAX_BYTES + " bytes");
        }
        return Json.parse(Json.read(json), PolicyFile.class).policy();
    }

    /** The content of a policy file, which {@link #parse} reads. */
    public ObjectNode toJson() {
        return Json.of(PolicyFile.of(this));
    }
}
