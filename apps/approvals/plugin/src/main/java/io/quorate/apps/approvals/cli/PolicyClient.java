package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Json;
import io.quorate.api.receipt.ProvenTables;
import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.apps.approvals.client.ApprovalsClient;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.When;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.About;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.approvals.ApprovalEntries;
import io.quorate.modules.approvals.ApprovalVerifier;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads one pinned policy from verified receipts, and has statements relayed. It does not take the node's word for
 * either.
 */
record PolicyClient(RpcClient node, ReceiptTrust trust, Hash pin) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int MAX_NAMED = 10;

    ChainId chain() {
        return trust.genesis().chain();
    }

    About history() {
        return new AboutPolicy.History(pin);
    }

    About attempts(String name, boolean amendment) {
        return new AboutPolicy.Attempts(pin, ApprovalQueryOptions.requireName(name), amendment);
    }

    /** @throws OperatorException if the node has no recent and valid proof */
    ProvenPolicy read(About about) throws InterruptedException {
        return node.typed("chain.receipt", client -> prove(client, about));
    }

    private ProvenPolicy prove(QuorateClient client, About about)
            throws RpcErrorException, IOException, InterruptedException {
        Outcome.Proven proof = trust.prove(client, about, "the policy");
        BlockTime time = proof.under().time();
        // An old receipt could hide a rejection, or the signer's own vote.
        if (System.currentTimeMillis() - time.millis() > ReceiptTrust.RECENT.toMillis()) {
            throw OperatorException.failure("the node's receipt is of " + When.seconds(time)
                    + ", which is too old to act on: try another node, or check this machine's clock");
        }
        ApprovalVerifier verifier = new ApprovalVerifier(
                new ProvenTables((Receipt.Entries) proof.claim()),
                SignatureSchemes.byId(trust.genesis().scheme()).orElseThrow());
        try {
            PolicyState policy = verifier.authenticPolicy(pin)
                    .orElseThrow(() -> OperatorException.failure(
                            "this chain has no policy with the pin " + pin.toHex() + ": check --policy and --chain"));
            return new ProvenPolicy(policy, authenticate(verifier, policy, about), When.now(time));
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(
                    "the node's receipt is incomplete, or the validators have certified a forgery (" + e.getMessage()
                            + "): try another node, and tell your operator if it answers the same",
                    e);
        }
    }

    /** Reading all entries that the receipt should have finds a missing one now, and not while something is printed. */
    private List<Attempt> authenticate(ApprovalVerifier verifier, PolicyState policy, About about) {
        if (!(about instanceof AboutPolicy.Attempts asked)) {
            ApprovalEntries.readHistory(policy.tables(), pin);
            policy.history(pin).stream()
                    .filter(version -> version.getVersion().getNumber() > 1)
                    .forEach(verifier::requireInstalled);
            return List.of();
        }
        ApprovalEntries.readAttempts(policy.tables(), pin, asked.name(), asked.amendment());
        Name name = policy.nameOf(asked.name(), asked.amendment());
        List<Attempt> attempts = policy.latest(name);
        attempts.forEach(attempt -> verifier.requireAuthentic(pin, name, attempt));
        return attempts;
    }

    /**
     * Signs the statement of a call, has it relayed, and returns the policy as soon as a receipt proves the effect. A
     * call without a clear answer may have succeeded, so the receipt decides then too.
     *
     * @param before the state that the user was shown, from which the statement is built
     * @throws OperatorException if the call is refused, or if no receipt shows the effect within the client's timeout
     */
    ProvenPolicy send(
            Call call, StatementSigner signer, ProvenPolicy before, About about, Predicate<ProvenPolicy> isDone)
            throws InterruptedException {
        VoteSignature signature = signer.sign(OperatorException.check(
                "", () -> StatementCalls.statement(chain(), before.state().tables(), call)));
        String answer = "the node reported success";
        try {
            var _ = new ApprovalsClient(new QuorateClient(node.connection())).relay(call, signature);
        } catch (RpcErrorException e) {
            if (!e.mayHaveTakenEffect()) {
                // Another process with the same key may have been faster.
                return poll(about)
                        .filter(isDone)
                        .orElseThrow(() -> OperatorException.failure(RpcClient.describe(e), e));
            }
            answer = RpcClient.describe(e);
        } catch (IOException e) {
            answer = node.reasonForDoubt(e);
        }
        long end = System.nanoTime() + node.connection().timeout().toNanos();
        do {
            Optional<ProvenPolicy> after = poll(about).filter(isDone);
            if (after.isPresent()) {
                return after.get();
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        } while (System.nanoTime() - end < 0);
        throw OperatorException.failure("the outcome is unknown, because no receipt shows it yet (" + answer
                + "): repeat the command, which cannot count twice, perhaps with another node");
    }

    private Optional<ProvenPolicy> poll(About about) throws InterruptedException {
        try {
            return Optional.of(prove(new QuorateClient(node.connection()), about));
        } catch (RpcErrorException | IOException e) {
            return Optional.empty();
        }
    }

    /** What happened to the attempts before one. This is the node's word, and it is only shown. */
    Optional<ApprovalAnswers.FoundAttempt> earlier(AttemptId id) throws InterruptedException {
        if (id.getNumber() == 1) {
            return Optional.empty();
        }
        return Optional.of(NodeApprovals.get(
                node,
                new PolicyReference(pin.toHex()),
                id.getName().getName(),
                id.getName().getAmendment(),
                Optional.of(id.getNumber())));
    }

    /** Names the requests that an amendment would make lapse. This is the node's word, and it is only shown. */
    void warnOfLapses(Terminal terminal) throws InterruptedException {
        List<String> waiting = node
                .call("approvals.waiting", Json.object().put("policy", pin.toHex()), ApprovalAnswers.Waiting.class)
                .attempts()
                .stream()
                .filter(attempt -> !attempt.amendment())
                .map(ApprovalText::name)
                .toList();
        if (!waiting.isEmpty()) {
            terminal.messages()
                    .show(
                            "warning: when the amendment takes effect, the waiting requests lapse and must be requested again: "
                                    + String.join(", ", waiting.subList(0, Math.min(waiting.size(), MAX_NAMED)))
                                    + (waiting.size() > MAX_NAMED
                                            ? " and " + (waiting.size() - MAX_NAMED) + " more"
                                            : ""));
        }
    }
}
