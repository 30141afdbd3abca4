package io.quorate.apps.approvals.client;

import io.quorate.api.receipt.ProvenTables;
import io.quorate.apps.approvals.client.ApprovalResult.Cause;
import io.quorate.client.OfflineVerifier;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.approvals.ApprovalVerifier;
import io.quorate.modules.approvals.ApprovalVerifier.Finding;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Checks offline whether a receipt proves an approval (approvals.md, Verification). It verifies the signatures of the
 * approvers and of every amendment since the pin, so even all validators together cannot forge an approval. Malformed
 * receipts are refused without an exception. Thread-safe.
 */
public final class ApprovalReceipts {
    /** How far a block's time may lie ahead of the caller's clock. */
    private static final Duration MAX_CLOCK_LEAD = Duration.ofMinutes(1);

    private final OfflineVerifier receipts;
    private final SignatureScheme scheme;
    private final Optional<TrustedBlock> trusted;

    /**
     * Creates the verifier of a chain.
     *
     * @param trusted a block that is known to be final, which receipts must contain
     * @throws IllegalArgumentException if this version does not support the signature scheme of the genesis
     */
    public ApprovalReceipts(Genesis genesis, Optional<TrustedBlock> trusted) {
        this.receipts = new OfflineVerifier(genesis);
        this.scheme = SignatureSchemes.byId(genesis.scheme()).orElseThrow();
        this.trusted = trusted;
    }

    /** Checks the content of a receipt file. */
    public ApprovalResult verify(byte[] receipt, ApprovalQuery query) {
        return judge(receipts.verify(receipt, trusted), query);
    }

    /** Checks a receipt that a node sent for {@link AboutPolicy.Attempts}. */
    public ApprovalResult verify(Receipt receipt, ApprovalQuery query) {
        return judge(receipts.verify(receipt, trusted), query);
    }

    private ApprovalResult judge(Outcome outcome, ApprovalQuery query) {
        if (!(outcome instanceof Outcome.Proven proof)) {
            return new ApprovalResult.Unproven((Outcome.Unproven) outcome);
        }
        if (!(proof.claim() instanceof Receipt.Entries entries)) {
            return new ApprovalResult.Refused(
                    proof, Cause.INVALID, "the receipt is not that of a request", Optional.empty());
        }
        Finding finding = new ApprovalVerifier(new ProvenTables(entries), scheme)
                .verify(new ApprovalVerifier.Question(
                        query.pin(),
                        query.name(),
                        query.subjects(),
                        blockTime(query.now()),
                        blockTime(query.auditTime().orElse(query.now())),
                        query.acceptsOlderVersions()));
        ApprovalResult result = result(proof, finding);
        if (result instanceof ApprovalResult.Refused refused && refused.cause() == Cause.INVALID) {
            return result;
        }
        // Whatever an old receipt shows may have changed since, so its age comes before all that it shows.
        Optional<String> age = wrongAge(proof.under(), query);
        return age.isPresent() ? new ApprovalResult.Refused(proof, Cause.AGE, age.get(), result.shown()) : result;
    }

    private static ApprovalResult result(Outcome.Proven proof, Finding finding) {
        if (finding instanceof Finding.Refused refused) {
            return new ApprovalResult.Refused(
                    proof,
                    Cause.valueOf(refused.cause().name()),
                    refused.message(),
                    refused.found().map(found -> judged(proof, found)));
        }
        return judged(proof, (Finding.Judged) finding);
    }

    private static ApprovalResult.Judged judged(Outcome.Proven proof, Finding.Judged found) {
        return new ApprovalResult.Judged(proof, found.attempt(), found.verdict());
    }

    private static Optional<String> wrongAge(BlockHeader block, ApprovalQuery query) {
        Instant time = Instant.ofEpochMilli(block.time().millis());
        Duration maxAge = query.maxAge().orElse(ApprovalQuery.DEFAULT_MAX_AGE);
        Optional<Instant> audited =
                query.auditTime().filter(audit -> query.maxAge().isEmpty() && audit.isBefore(query.now()));
        if (Duration.between(time, audited.orElse(query.now())).compareTo(maxAge) > 0) {
            return Optional.of("the receipt is of " + time + ", which is more than " + maxAge.toSeconds()
                    + (audited.isPresent() ? " s before the audited time" : " s ago") + ": fetch a new one");
        }
        if (Duration.between(query.now(), time).compareTo(MAX_CLOCK_LEAD) > 0) {
            return Optional.of("the receipt is of " + time + ", which is in the future: check this machine's clock");
        }
        return Optional.empty();
    }

    private static BlockTime blockTime(Instant time) {
        return new BlockTime(Math.max(0, time.toEpochMilli()));
    }
}
