package io.quorate.client;

import io.quorate.api.text.Quoted;
import io.quorate.client.Approval.Demand;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.LedgerQueries.DecisionView;
import io.quorate.modules.decisions.Rules;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks offline whether a receipt proves an approval by a policy (verifying.md, Policies). Topic and value come from the
 * caller, never from the receipt. Malformed receipts are refused without an exception. Thread-safe.
 */
public final class PolicyVerifier {
    private final OfflineVerifier receipts;
    private final Policy policy;

    /**
     * Creates the verifier of a policy.
     *
     * @throws IllegalArgumentException if the policy is for another chain
     */
    public PolicyVerifier(Genesis genesis, Policy policy) {
        if (!policy.chain().equals(genesis.chain())) {
            throw new IllegalArgumentException(
                    "the policy is for chain " + policy.chain().hash().toHex() + ", but the genesis is of chain "
                            + genesis.chain().hash().toHex());
        }
        this.receipts = new OfflineVerifier(genesis);
        this.policy = policy;
    }

    /**
     * Checks the content of a receipt file, as JSON or protobuf.
     *
     * @param topic the decision's full topic
     */
    public Approval verify(byte[] receipt, String topic, String expected) {
        return judge(receipts.verify(receipt, policy.trusted()), topic, expected);
    }

    /** Checks a receipt that a node sent. Ask for one that begins at the policy's trusted block, if it has one. */
    public Approval verify(Receipt receipt, String topic, String expected) {
        return judge(receipts.verify(receipt, policy.trusted()), topic, expected);
    }

    private Approval judge(Outcome outcome, String topic, String expected) {
        if (!(outcome instanceof Outcome.Proven proof)) {
            return new Approval.Unproven((Outcome.Unproven) outcome);
        }
        if (!new About.Decision(topic).fits(proof.claim())) {
            return new Approval.NotMet(proof, Demand.TOPIC, "the receipt is not of the decision " + Quoted.of(topic));
        }
        Optional<DecisionView> decision;
        try {
            decision = ProvenDecision.of(proof);
        } catch (IllegalArgumentException e) {
            return new Approval.NotMet(
                    proof,
                    Demand.TOPIC,
                    "this version cannot read the decision " + Quoted.of(topic) + ": update quorate");
        }
        if (decision.isEmpty()) {
            return new Approval.NotMet(proof, Demand.TOPIC, "there is no decision " + Quoted.of(topic));
        }
        return opening(proof, decision.get()).orElseGet(() -> result(proof, decision.get(), expected));
    }

    /** The first demand that the opening does not meet. */
    private Optional<Approval> opening(Outcome.Proven proof, DecisionView decision) {
        Rules rules = decision.rules();
        if (!rules.hasElectorate(policy.electorate())) {
            return Optional.of(new Approval.NotMet(
                    proof,
                    Demand.ELECTORS,
                    rules.isListed()
                            ? "its electors, groups or thresholds are not the policy's"
                            : "it has no list of electors: the first " + rules.totalInstances() + " to vote decide"));
        }
        if (rules.quorum() != policy.quorum() || rules.weighting() != policy.weighting()) {
            return Optional.of(new Approval.NotMet(
                    proof,
                    Demand.RULE,
                    "its rule is " + word(rules.quorum()) + " with " + word(rules.weighting()) + " weights, not "
                            + word(policy.quorum()) + " with " + word(policy.weighting()) + " weights"));
        }
        PublicKey opener = decision.opening().opener().address();
        return policy.opener()
                .map(PublicKey::address)
                .filter(demanded -> !demanded.equals(opener))
                .map(demanded -> new Approval.NotMet(
                        proof, Demand.OPENER, "it was opened by " + opener.toHex() + ", not by " + demanded.toHex()));
    }

    private Approval result(Outcome.Proven proof, DecisionView decision, String expected) {
        if (!decision.status().isClosed()) {
            return new Approval.NotMet(proof, Demand.CLOSED, "it is still " + decision.status());
        }
        if (!decision.result().equals(Optional.of(expected))) {
            return new Approval.NotMet(
                    proof,
                    Demand.RESULT,
                    decision.result()
                            .map(value -> "it is decided: " + Quoted.of(value) + ", not " + Quoted.of(expected))
                            .orElseGet(() -> "it closed without a result: " + decision.status()));
        }
        if (decision.pruned() && !policy.keys().isEmpty()) {
            return new Approval.NotMet(
                    proof,
                    Demand.KEYS,
                    "its votes were pruned, so their keys cannot be checked: use a receipt from before the pruning");
        }
        // Votes for other values and votes without weight add nothing to the result, so a wrong key among them is no
        // veto.
        return decision.votes().stream()
                .filter(vote -> vote.value().equals(expected) && vote.weight() > 0)
                .filter(vote -> !policy.accepts(vote.instance(), vote.key()))
                .findFirst()
                .<Approval>map(vote -> new Approval.NotMet(
                        proof,
                        Demand.KEYS,
                        vote.instance() + " voted with the key " + vote.key().toHex()
                                + ", which the policy does not name for it"))
                .orElseGet(() -> new Approval.Approved(proof, decision));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
