package io.quorate.client;

import io.quorate.api.text.Quoted;
import io.quorate.client.Approval.Demand;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.modules.BuiltInQueries.SignedView;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.util.List;
import java.util.Optional;

/**
 * Checks offline whether a receipt proves an approval by a policy (approvals.md, Evaluation). It verifies the approvers'
 * own signatures, so even all validators together cannot forge an approval. Malformed receipts are refused without an
 * exception. Thread-safe.
 */
public final class PolicyVerifier {
    private final OfflineVerifier receipts;
    private final Policy policy;
    private final VoteJudge judge;

    /**
     * Creates the verifier of a policy.
     *
     * @throws IllegalArgumentException if the policy is for another chain, or the chain's scheme is unknown
     */
    public PolicyVerifier(Genesis genesis, Policy policy) {
        if (!policy.chain().equals(genesis.chain())) {
            throw new IllegalArgumentException(
                    "the policy is for chain " + policy.chain().hash().toHex() + ", but the genesis is of chain "
                            + genesis.chain().hash().toHex());
        }
        this.receipts = new OfflineVerifier(genesis);
        this.policy = policy;
        this.judge =
                new VoteJudge(genesis, SignatureSchemes.byId(genesis.scheme()).orElseThrow(), policy);
    }

    /** Checks the content of a receipt file. */
    public Approval verify(byte[] receipt, Expectation expected) {
        return evaluate(receipts.verify(receipt, policy.trusted()), expected);
    }

    /** Checks a receipt that a node sent. Ask for one that begins at the policy's trusted block, if it has one. */
    public Approval verify(Receipt receipt, Expectation expected) {
        return evaluate(receipts.verify(receipt, policy.trusted()), expected);
    }

    private Approval evaluate(Outcome outcome, Expectation expected) {
        if (!(outcome instanceof Outcome.Proven proof)) {
            return new Approval.Unproven((Outcome.Unproven) outcome);
        }
        String topic = Quoted.of(expected.topic());
        if (!new About.Decision(expected.topic()).fits(proof.claim())) {
            return noDecision(proof, "the receipt is not of the decision " + topic, false);
        }
        Optional<DecisionView> found;
        try {
            found = ProvenDecision.of(proof);
        } catch (IllegalArgumentException e) {
            String reason = "the decision " + topic + " is malformed, or needs a newer version of quorate";
            return new Approval.NotMet(proof, Demand.SIGNED, reason, false, Optional.empty(), List.of());
        }
        if (found.isEmpty()) {
            return noDecision(proof, "the decision " + topic + " has not been opened", true);
        }
        DecisionView decision = found.get();
        if (decision.signed().isEmpty()) {
            String reason = decision.pruned()
                    ? "the decision was pruned, so it holds no signatures"
                    : "the decision is not signed, so it holds only the validators' word that somebody voted";
            return new Approval.NotMet(proof, Demand.SIGNED, reason, false, found, List.of());
        }
        SignedView signed = decision.signed().get();
        List<JudgedVote> votes = signed.ballots().stream()
                .map(ballot -> judge.judge(ballot, signed.request(), expected))
                .toList();
        return new PolicyEvaluation(policy, expected, proof, decision, signed, votes).result();
    }

    private static Approval noDecision(Outcome.Proven proof, String reason, boolean pending) {
        return new Approval.NotMet(proof, Demand.TOPIC, reason, pending, Optional.empty(), List.of());
    }
}
