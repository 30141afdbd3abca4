package io.quorate.client;

import static io.quorate.e2e.fuzz.Oracles.canonical;
import static io.quorate.e2e.fuzz.Oracles.decoded;
import static io.quorate.e2e.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.e2e.fuzz.FuzzTarget;
import io.quorate.e2e.fuzz.Oracles;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Receipts and policies: whatever the verifier accepts is true of the chain. An input that begins with the number of an entry of the decision replaces that entry in a state that the validators sign, and only what the approver signed may then be approved. */
public final class ReceiptsTarget implements FuzzTarget {
    private static final String TOPIC = "alice/release";
    private static final String VOTER = "alice/ann";
    private static final Signer SENDER = DevelopmentKeys.EVE.operator().signer();

    private final LedgerChain chain = new LedgerChain(DevelopmentKeys.ALICE);
    private final OfflineVerifier verifier = new OfflineVerifier(chain.genesis);
    private final byte[] policyFile =
            policy("'groups':[[" + approver(VOTER, SENDER.publicKey().toHex()) + "]]");
    private final VoteStatement vote =
            VoteStatement.vote(chain.genesis.chain(), TOPIC, ApprovalChain.RELEASE, VOTER, Request.APPROVE, "rebuilt");
    private final Expectation expected = Expectation.approval(TOPIC, List.of(ApprovalChain.APP), Instant.EPOCH);
    private final Policy policy = Policy.parse(policyFile);
    private final PolicyVerifier gate = new PolicyVerifier(chain.genesis, policy);
    private final Transaction executed;
    private final TransactionResult result;
    private final Receipt approval;

    public ReceiptsTarget() {
        chain.admit(100, DevelopmentKeys.DAVE);
        chain.block(transaction(DevelopmentKeys.ALICE.operator().signer(), chain.registration(VOTER, SENDER)));
        executed = transaction(
                SENDER,
                QuorumCalls.open(TOPIC, policy.rules(Instant.EPOCH, Optional.empty()), Optional.of(vote.request())),
                QuorumCalls.relay(vote, VoteSignature.sign(SENDER, vote)),
                KvCalls.put("alice/k", Bytes.ofText("v")));
        Transaction join = transaction(DevelopmentKeys.DAVE.operator().signer(), chain.join(DevelopmentKeys.DAVE));
        result = chain.block(executed, join).get(0);
        chain.endEpoch();
        chain.pause(Duration.ofMinutes(3));
        approval = chain.receipt(ReceiptEntries.DECISION, TOPIC);
        require(gate.verify(approval, expected) instanceof Approval.Approved, "the decision meets its policy");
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

    private static String approver(String name, String key) {
        return "{'name':'" + name + "','keys':[{'key':'" + key + "'}]}";
    }

    @Override
    public List<byte[]> seeds() {
        String period = "','validFrom':'2024-02-29T00:00:00Z','validUntil':'2027-03-01T00:00:00Z";
        String ann = approver(VOTER, VoterKey.of(SENDER.publicKey()) + period);
        String cleo = approver(ApprovalChain.CLEO, ApprovalChain.key(ApprovalChain.CLEO) + " a comment");
        List<byte[]> seeds = new ArrayList<>(List.of(
                policyFile,
                policy("'groups':[[" + ann + "," + cleo + "],[" + approver("bob/ben", "07a0" + "11".repeat(32))
                        + "]],'minGroups':1,'perGroup':1,'trusted':'" + Pin.of(approval.proven()) + "'")));
        List<Receipt.Entry> entries = entries();
        for (int number = 0; number < entries.size(); number++) {
            byte[] value = entries.get(number).value().orElseThrow();
            seeds.add(ByteBuffer.allocate(1 + value.length)
                    .put((byte) number)
                    .put(value)
                    .array());
        }
        for (Receipt receipt : List.of(
                approval,
                chain.receipt(ReceiptEntries.KEY, "alice/k"),
                chain.receipt(ReceiptEntries.KEY, "absent"),
                chain.receipt(executed.id()),
                chain.unexecuted(new TransactionId(Hash.ZERO), executed.expiry()))) {
            seeds.add(StoredForms.encode(receipt));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        if (input.length > 0 && input[0] >= 0 && input[0] < entries().size()) {
            return isApprovedWith(input[0], Arrays.copyOfRange(input, 1, input.length));
        }
        return isPolicy(input)
                | canonical(input, StoredForms::receipt, StoredForms::encode)

                        // The seal is only a checksum, which a forger would correct.
                        .map(receipt -> receipt.sealed(StoredForms.seal(receipt)))
                        .filter(this::isProven)
                        .isPresent();
    }

    private List<Receipt.Entry> entries() {
        Receipt.Entry claim = (Receipt.Entry) approval.claim();
        return Stream.concat(Stream.of(claim), claim.parts().stream()).toList();
    }

    private boolean isApprovedWith(int number, byte[] value) {
        ForgedState state = new ForgedState(chain.genesis, approval);
        Reference entry = state.entries().get(number);
        state.bytes(entry, genuine -> value);
        if (entry.kind().equals(ReceiptEntries.REQUEST)) {
            state.rehashRequest();
        }
        Approval verdict = gate.verify(state.receipt(), expected);
        if (verdict instanceof Approval.NotMet unmet) {
            Oracles.requirePrintable(unmet.reason());
            Oracles.requirePrintable(Statement.of(unmet.proof(), verifier.schemas()));
        }
        if (!(verdict instanceof Approval.Approved approved)) {
            return false;
        }
        Request request = approved.decision().signed().orElseThrow().request();
        require(
                approved.votes().stream()
                        .anyMatch(counted ->
                                counted.ballot().statement(TOPIC, request).equals(vote)),
                "only what the approver signed is approved");
        return true;
    }

    private boolean isPolicy(byte[] input) {
        Optional<Policy> other = decoded(() -> Policy.parse(input));
        if (other.isEmpty()) {
            return false;
        }
        require(
                Policy.parse(other.get().toJson().toString().getBytes(UTF_8)).equals(other.get()),
                "a policy is read as it was written");
        boolean isMet = decoded(() -> new PolicyVerifier(chain.genesis, other.get()))
                .filter(check -> check.verify(approval, expected) instanceof Approval.Approved)
                .isPresent();
        boolean hasTheKey = other.get().approver(VOTER).stream()
                .flatMap(approver -> approver.keys().stream())
                .anyMatch(key -> key.key().equals(VoterKey.of(SENDER.publicKey())));
        require(
                !isMet
                        || (hasTheKey
                                && other.get().minGroups() == 1
                                && other.get().perGroup() == 1),
                "one signature meets only a policy that asks for no other");
        return true;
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
                !(gate.verify(
                                receipt,
                                new Expectation(
                                        TOPIC, Request.REJECT, expected.subjects(), Instant.EPOCH, Optional.empty()))
                        instanceof Approval.Approved),
                "no other value is approved");
        Statement.of(proven, verifier.schemas()).lines().forEach(Oracles::requirePrintable);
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
        if (claim instanceof Receipt.Unexecuted absent) {
            return !(absent.id().equals(executed.id()) && absent.expiry().equals(executed.expiry()));
        }
        return Arrays.equals(((Receipt.Execution) claim).result().toBytes(), result.toBytes());
    }
}
