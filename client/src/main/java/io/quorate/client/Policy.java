package io.quorate.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Values;
import io.quorate.api.text.Quoted;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.ChainId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a relying party demands of an approval (verifying.md, Policies). {@link PolicyVerifier} checks receipts against
 * it. The constructor throws {@link IllegalArgumentException} for demands that contradict each other or prove nothing.
 *
 * @param electorate exactly these electors, or groups with their thresholds, by their full names
 * @param opener the key that must have opened the decision
 * @param keys the keys by which electors approve; an elector may have several. One without any is whoever its member says
 * @param trusted a block that the receipt must lead from
 */
public record Policy(
        ChainId chain,
        Electorate electorate,
        QuorumKind quorum,
        Weighting weighting,
        Optional<PublicKey> opener,
        List<ElectorKey> keys,
        Optional<Pin> trusted) {
    /** Maximum length of a policy file, in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    /** A key of an elector, or its address. */
    public record ElectorKey(
            @Doc("an elector's full name") String elector,
            @Doc("its key or address") PublicKey key) {}

    public Policy {
        if (electorate instanceof Electorate.Open) {
            throw new IllegalArgumentException("a policy names its electors");
        }
        if (quorum == QuorumKind.PLURALITY) {
            throw new IllegalArgumentException("a plurality is no approval: one vote can win it");
        }
        var unused =
                new OpenDecision("any", new DecisionRules(electorate, quorum, weighting, BallotRule.withoutDeadline()));
        keys = List.copyOf(keys);
        List<String> electors = electorate.instances();
        for (ElectorKey pinned : keys) {
            // A misspelt name would leave the real elector unpinned.
            if (!electors.contains(pinned.elector())) {
                throw new IllegalArgumentException("keys: " + Quoted.of(pinned.elector()) + " is not an elector");
            }
        }
    }

    /** The rules that open a decision by this policy. */
    public DecisionRules rules(BallotRule ballot) {
        return new DecisionRules(electorate, quorum, weighting, ballot);
    }

    /** Whether the policy accepts this key for an elector. */
    boolean accepts(String elector, PublicKey key) {
        List<PublicKey> pinned = keys.stream()
                .filter(each -> each.elector().equals(elector))
                .map(each -> each.key().address())
                .toList();
        return pinned.isEmpty() || pinned.contains(key.address());
    }

    /** The same policy, with a trusted block. */
    public Policy trusting(Pin block) {
        return new Policy(chain, electorate, quorum, weighting, opener, keys, Optional.of(block));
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
        Form form = Json.parse(Json.read(json), Form.class);
        return new Policy(
                form.chain,
                form.electorate(),
                QuorumKind.valueOf(form.quorum.toUpperCase(Locale.ROOT)),
                Weighting.valueOf(form.weighting.orElse("equal").toUpperCase(Locale.ROOT)),
                form.opener,
                form.keys.orElse(List.of()),
                form.trusted.map(Pin::parse));
    }

    private record Form(
            @Doc("the chain id") ChainId chain,

            @Doc("full names") @Values(min = 1, max = Electorate.MAX_SIZE)
            Optional<List<String>> electors,

            @Doc("groups of full names") @Values(min = 1, max = Electorate.Grouped.MAX_INSTANCES)
            Optional<List<Group>> groups,

            @Doc("the rule") @Values(oneOf = {"majority", "supermajority", "groups"})
            String quorum,

            @Doc("default: equal") @Values(oneOf = {"equal", "stake", "effective"})
            Optional<String> weighting,

            @Doc("groups that a value needs; default: all") @Values(min = 1)
            Optional<Integer> minGroups,

            @Doc("votes that make a group count; default: 1") @Values(min = 1)
            Optional<Integer> perGroup,

            @Doc("the opener's key or address") Optional<PublicKey> opener,

            @Doc("keys of electors") @Values(min = 1, max = 4 * Electorate.MAX_SIZE)
            Optional<List<ElectorKey>> keys,

            @Doc("HEIGHT:ID") Optional<String> trusted) {
        Electorate electorate() {
            if (electors.isPresent() == groups.isPresent()) {
                throw new IllegalArgumentException("specify either electors or groups");
            }
            if (groups.isPresent()) {
                List<List<String>> all =
                        groups.get().stream().map(Group::electors).toList();
                return new Electorate.Grouped(all, minGroups.orElse(all.size()), perGroup.orElse(1));
            }
            if (minGroups.isPresent() || perGroup.isPresent()) {
                throw new IllegalArgumentException("minGroups and perGroup require groups");
            }
            return new Electorate.Listed(electors.orElseThrow());
        }
    }

    private record Group(
            @Values(min = 1, max = Electorate.Grouped.MAX_INSTANCES)
            List<String> electors) {}
}
