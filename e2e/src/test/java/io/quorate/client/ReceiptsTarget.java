package io.quorate.client;

import static io.quorate.e2e.fuzz.Oracles.canonical;
import static io.quorate.e2e.fuzz.Oracles.decoded;
import static io.quorate.e2e.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.receipt.LedgerEntries;
import io.quorate.api.receipt.ReceiptJson;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.e2e.fuzz.FuzzTarget;
import io.quorate.e2e.fuzz.Oracles;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.values.KvOperation;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Receipts in both forms, and policies: whatever the verifier accepts is true of the chain. */
public final class ReceiptsTarget implements FuzzTarget {
    private static final String TOPIC = "alice/release";
    private static final Signer SENDER = DevelopmentKeys.EVE.operator().signer();

    private final LedgerChain chain = new LedgerChain(DevelopmentKeys.ALICE);
    private final OfflineVerifier verifier = new OfflineVerifier(chain.genesis);
    private final byte[] policyFile = policy("'electors':['alice/ann'],'quorum':'majority'");
    private final Policy policy = Policy.parse(policyFile);
    private final PolicyVerifier gate = new PolicyVerifier(chain.genesis, policy);
    private final Transaction executed;
    private final TransactionResult result;
    private final Receipt approval;

    public ReceiptsTarget() {
        chain.admit(100, DevelopmentKeys.DAVE);
        chain.block(transaction(DevelopmentKeys.ALICE.operator().signer(), chain.registration("alice/ann", SENDER)));
        executed = transaction(
                SENDER,
                new QuorumOperation.OpenDecision(TOPIC, policy.rules(Instant.EPOCH, Optional.empty())),
                new QuorumOperation.CastVote("alice/ann", TOPIC, "yes", Optional.empty()),
                new KvOperation.PutValue("alice/k", Bytes.ofText("v"), Optional.empty()));
        Transaction join = transaction(DevelopmentKeys.DAVE.operator().signer(), chain.join(DevelopmentKeys.DAVE));
        result = chain.block(executed, join).get(0);
        chain.endEpoch();
        chain.pause(Duration.ofMinutes(3));
        approval = chain.receipt(LedgerEntries.DECISION, TOPIC);
        require(
                gate.verify(approval, new Expectation(TOPIC, "yes", List.of(), Instant.EPOCH, Optional.empty()))
                        instanceof Approval.Approved,
                "the decision meets its policy");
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

    private byte[] policy(String demands) {
        return ("{'chain':'" + chain.genesis.chain().hash().toHex() + "'," + demands + "}")
                .replace('\'', '"')
                .getBytes(UTF_8);
    }

    @Override
    public List<byte[]> seeds() {
        String key = SENDER.publicKey().toHex();
        List<byte[]> seeds = new ArrayList<>(List.of(
                policyFile,
                policy(
                        "'groups':[['alice/ann','alice/ben'],['alice/cleo']],'quorum':'groups','minGroups':1,'perGroup':1"),
                policy("'electors':['alice/ann'],'quorum':'majority','weighting':'equal','opener':'" + key
                        + "','keys':[{'elector':'alice/ann','key':'" + key + "'}],'trusted':'"
                        + Pin.of(approval.proven())
                        + "'")));
        for (Receipt receipt : List.of(
                approval,
                chain.receipt(LedgerEntries.KEY, "alice/k"),
                chain.receipt(LedgerEntries.KEY, "absent"),
                chain.receipt(executed.id()),
                chain.unexecuted(new TransactionId(Hash.ZERO), executed.expiry()))) {
            seeds.add(ReceiptJson.tree(receipt).toString().getBytes(UTF_8));
            seeds.add(StoredForms.encode(receipt));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        return isPolicy(input)
                | canonical(input, StoredForms::receipt, StoredForms::encode)
                        .or(() -> decoded(() -> ReceiptJson.read(input)))
                        // The seal is only a checksum, which a forger would correct.
                        .map(receipt -> receipt.sealed(StoredForms.seal(receipt)))
                        .filter(this::isProven)
                        .isPresent();
    }

    private boolean isPolicy(byte[] input) {
        Optional<Policy> other = decoded(() -> Policy.parse(input));
        other.flatMap(read -> decoded(() -> new PolicyVerifier(chain.genesis, read)))
                .filter(check -> check.verify(
                                approval, new Expectation(TOPIC, "yes", List.of(), Instant.EPOCH, Optional.empty()))
                        instanceof Approval.Approved)
                .ifPresent(check ->
                        require(other.get().chain().equals(policy.chain()), "a policy with other rules is not met"));
        return other.isPresent();
    }

    private boolean isProven(Receipt receipt) {
        if (!(verifier.verify(receipt, Optional.empty()) instanceof Outcome.Proven proven)) {
            return false;
        }
        require(
                chain.store.header(proven.under().height()).equals(Optional.of(proven.under())),
                "a proven block is final");
        require(isTrue(proven.claim()), "a proven claim is true");
        require(
                Arrays.equals(
                        StoredForms.encode(ReceiptJson.read(ReceiptJson.write(receipt))), StoredForms.encode(receipt)),
                "both forms hold the same receipt");
        require(
                !(gate.verify(receipt, new Expectation(TOPIC, "no", List.of(), Instant.EPOCH, Optional.empty()))
                        instanceof Approval.Approved),
                "no other value is approved");
        Statement.of(proven, verifier.schemas()).lines().forEach(Oracles::requirePrintable);
        return true;
    }

    private boolean isTrue(Receipt.Claim claim) {
        if (claim instanceof Receipt.Entry entry) {
            StateKey key = new LedgerEntries().key(entry.kind(), entry.name()).orElseThrow();
            return entry.value()
                            .map(Bytes::of)
                            .equals(chain.store.state().get(key).map(Bytes::of))
                    && entry.parts().stream().allMatch(this::isTrue);
        }
        if (claim instanceof Receipt.Unexecuted absent) {
            return !(absent.id().equals(executed.id()) && absent.expiry().equals(executed.expiry()));
        }
        return Arrays.equals(((Receipt.Execution) claim).result().toBytes(), result.toBytes());
    }
}
