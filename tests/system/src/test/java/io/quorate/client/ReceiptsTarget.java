package io.quorate.client;

import static io.quorate.system.fuzz.Oracles.canonical;
import static io.quorate.system.fuzz.Oracles.require;

import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.apps.decisions.client.DecisionEntries;
import io.quorate.apps.log.client.LogRange;
import io.quorate.apps.log.client.ReadEntry;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.system.fuzz.FuzzTarget;
import io.quorate.system.fuzz.Oracles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Receipts: whatever the verifier accepts is true of the chain. */
public final class ReceiptsTarget implements FuzzTarget {
    private static final String TOPIC = "alice/release";
    private static final String VOTER = "alice/ann";
    private static final Signer SENDER = DevelopmentKeys.EVE.operator().signer();

    private final LedgerChain chain =
            new LedgerChain(VectorChain.specification(SignatureSchemes.ed25519(), DevelopmentKeys.ALICE));
    private final OfflineVerifier verifier = new OfflineVerifier(chain.genesis);
    private final Transaction executed;
    private final TransactionResult result;

    /** Another chain, on which a request has lost one of its two approvals. */
    private final ApprovalChain approvals = new ApprovalChain(new VectorFiles());

    private final ApprovalReceipts approvalVerifier =
            new ApprovalReceipts(approvals.vectors.ledger.genesis, Optional.empty());

    /** A third chain, which has logs. */
    private final LogVectors logs = new LogVectors(new VectorFiles());

    private final OfflineVerifier logVerifier = new OfflineVerifier(logs.chain.ledger.genesis);

    public ReceiptsTarget() {
        approvals.vote(approvals.open(approvals.request(), "ann", "ben"), Choice.WITHDRAW, "ben");
        chain.admit(100, DevelopmentKeys.DAVE);
        chain.block(transaction(DevelopmentKeys.ALICE.operator().signer(), chain.registration(VOTER, SENDER)));
        executed = transaction(
                SENDER,
                QuorumCalls.open(
                        TOPIC,
                        new DecisionRules(
                                new Electorate.Listed(List.of(VOTER)),
                                QuorumKind.MAJORITY,
                                Weighting.EQUAL,
                                BallotRule.withoutDeadline())),
                QuorumCalls.vote(VOTER, TOPIC, "yes", Optional.empty()),
                KvCalls.put("alice/k", Bytes.ofText("v")));
        Transaction join = transaction(DevelopmentKeys.DAVE.operator().signer(), chain.join(DevelopmentKeys.DAVE));
        result = chain.block(executed, join).get(0);
        chain.endEpoch();
        chain.pause(Duration.ofMinutes(3));
    }

    /** With a fixed salt: the corpus must meet the same blocks in every process. */
    private Transaction transaction(Signer sender, Operation... operations) {
        Transaction.Draft draft = new Transaction.Draft(
                chain.genesis.chain(),
                sender.publicKey(),
                new Transaction.Salt(0, 0),
                chain.genesis.time().plus(Duration.ofMinutes(2)),
                Stream.of(operations).map(Operation::encode).toList());
        return draft.signed(sender.sign(draft.signingBytes()));
    }

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (Receipt receipt : List.of(
                chain.receipt(DecisionEntries.DECISION, TOPIC),
                chain.receipt(ReceiptEntries.KEY, "alice/k"),
                chain.receipt(ReceiptEntries.KEY, "absent"),
                chain.receipt(state -> AboutPolicy.claim(state, Hash.ZERO, Optional.of(ApprovalChain.RELEASE), false)),
                approvals.receipt(approvals.first),
                logs.receipt(LogVectors.SHARED, 1, 5),
                chain.receipt(executed.id()),
                chain.receiptWithContent(executed),
                chain.unexecuted(new TransactionId(Hash.ZERO), executed.expiry()))) {
            seeds.add(StoredForms.encode(receipt));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        return canonical(input, StoredForms::receipt, StoredForms::encode)

                // The seal is only a checksum, which a forger would correct.
                .map(receipt -> receipt.sealed(StoredForms.seal(receipt)))
                .filter(receipt -> isProven(receipt) || isJudged(receipt) || isRange(receipt))
                .isPresent();
    }

    private boolean isRange(Receipt receipt) {
        if (!(logVerifier.verify(receipt, Optional.empty()) instanceof Outcome.Proven proven)) {
            return false;
        }
        Optional<LogRange> found = LogRange.of(proven.claim());
        TableReader tables = new TableReader(logs.chain.ledger.store.state());
        found.ifPresent(range -> range.entries()
                .forEach(entry -> require(
                        new LogEntries(tables, range.log())
                                .get(entry.index())
                                .map(stored -> new ReadEntry(stored, Optional.empty()).shownIn(range.log()))
                                .equals(Optional.of(entry)),
                        "a proven entry is in the log")));
        return found.isPresent();
    }

    private boolean isJudged(Receipt receipt) {
        ApprovalResult answer = approvalVerifier.verify(
                receipt,
                ApprovalQuery.of(
                        ApprovalChain.pin(approvals.first),
                        ApprovalChain.RELEASE,
                        List.of(ApprovalChain.APP),
                        Instant.ofEpochMilli(approvals.now())));
        if (answer instanceof ApprovalResult.Judged judged) {
            require(judged.verdict().getStatus() == Status.WAITING, "a verdict is that of the chain");
        }
        return !(answer instanceof ApprovalResult.Unproven);
    }

    private boolean isProven(Receipt receipt) {
        if (!(verifier.verify(receipt, Optional.empty()) instanceof Outcome.Proven proven)) {
            return false;
        }
        require(
                chain.store.header(proven.under().height()).equals(Optional.of(proven.under())),
                "a proven block is final");
        require(isTrue(proven.claim()), "a proven claim is true");
        ReceiptSummary.of(proven, verifier.schemas()).lines().forEach(Oracles::requirePrintable);
        return true;
    }

    private boolean isTrue(Receipt.Claim claim) {
        if (claim instanceof Receipt.Entry entry) {
            StateKey key = new ReceiptEntries().key(entry.kind(), entry.name()).orElseThrow();
            return entry.value()
                            .map(Bytes::of)
                            .equals(chain.store.state().get(key).map(Bytes::of))
                    && entry.parts().stream().allMatch(this::isTrue);
        }
        if (claim instanceof Receipt.Entries several) {
            return several.entries().stream().allMatch(this::isTrue);
        }
        if (claim instanceof Receipt.Unexecuted absent) {
            return !(absent.id().equals(executed.id()) && absent.expiry().equals(executed.expiry()));
        }
        Receipt.Execution execution = (Receipt.Execution) claim;
        return Arrays.equals(execution.result().toBytes(), result.toBytes())
                && execution.content().stream().allMatch(executed::equals);
    }
}
