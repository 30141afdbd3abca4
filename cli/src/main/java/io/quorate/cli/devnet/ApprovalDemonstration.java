package io.quorate.cli.devnet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.RequestJson;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.cli.terminal.ApprovalText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.About;
import io.quorate.client.Approval;
import io.quorate.client.Approver;
import io.quorate.client.Expectation;
import io.quorate.client.Policy;
import io.quorate.client.PolicyVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The end of the devnet's demonstration: three approvers sign their votes on a release, and a verifier checks the receipt
 * under a policy. The approvers' keys are SSH keys, but this process signs with them, so it needs no {@code ssh-keygen}.
 *
 * @param nodes the node of each approver's member
 */
record ApprovalDemonstration(Terminal terminal, Genesis genesis, List<DemoNode> nodes, String topic) {
    private static final int REQUIRED = 2;
    private static final RequestSubject ARTIFACT =
            new RequestSubject("app.tar.gz", Sha256.hash(Encoding.utf8("an example release")));
    private static final Request REQUEST = new Request("An example release", "", List.of(ARTIFACT), Optional.empty());

    void run() throws InterruptedException {
        terminal.print("Request " + topic + ": may " + ARTIFACT.name()
                + " be released? Each approver signs with an SSH key of");
        terminal.print("their own, which no validator has. The policy requires two of three.");
        List<List<Approver>> groups = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            groups.add(List.of(register(i)));
        }
        Policy policy = new Policy(genesis.chain(), groups, REQUIRED, 1, Optional.empty());
        open();
        vote(0, Request.APPROVE, "rebuilt it, same digest");
        vote(1, Request.REJECT, "the changelog is missing");
        vote(2, Request.APPROVE, "");
        verify(policy);
    }

    private String approver(int index) {
        return Names.of(nodes.get(index).name(), "demo-approver-" + (index + 1));
    }

    /** Public, like all keys of a development chain, and the same in each run on one base path. */
    private Signer key(int index) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(Encoding.utf8("quorate development key: " + approver(index)))
                        .toBytes());
    }

    private Approver register(int index) throws InterruptedException {
        long start = System.nanoTime();
        VoterKey key = VoterKey.of(key(index).publicKey());
        nodes.get(index)
                .register(Json.object().put("instanceId", approver(index)).put("sshKey", key.toString()));
        nodes.get(index).printStep("registers " + Names.local(approver(index)), key.fingerprint(), start);
        return new Approver(approver(index), key);
    }

    private void open() throws InterruptedException {
        long start = System.nanoTime();
        ObjectNode parameters = Json.object().put("decision", topic).set("request", Json.of(RequestJson.of(REQUEST)));
        IntStream.range(0, nodes.size()).mapToObj(this::approver).forEach(parameters.putArray("instances")::add);
        DecisionJson opened = nodes.get(0).change("system.quorum.open", parameters, decision -> true);
        nodes.get(0)
                .printStep("opens the request", "in block " + opened.opened().openedHeight(), start);
    }

    private void vote(int index, String value, String comment) throws InterruptedException {
        long start = System.nanoTime();
        DemoNode node = nodes.get(index);
        var unused = node.awaitDecision(topic, decision -> decision.opened().voteCount() == index);
        VoteStatement statement = VoteStatement.vote(genesis.chain(), topic, REQUEST, approver(index), value, comment);
        ObjectNode parameters = Json.object()
                .put("instanceId", approver(index))
                .put("decision", topic)
                .put("value", value)
                .put("comment", comment)
                .put("signature", VoteSignature.sign(key(index), statement).toText());
        DecisionJson after = node.change(
                "system.quorum.relay_vote",
                parameters,
                decision -> decision.opened().voteCount() > index);
        node.printStep(
                Names.local(approver(index)) + " signs " + value,
                after.ended().result().isPresent() ? "decided" : "not decided yet",
                start);
    }

    private void verify(Policy policy) throws InterruptedException {
        DemoNode node = nodes.get(nodes.size() - 1);
        QuorateClient client = new QuorateClient(node.process().client().connection());
        Receipt receipt = node.await(
                "chain.receipt", () -> Optional.of(client.receipt(new About.Decision(topic), Optional.empty())));
        Expectation expected = Expectation.approval(topic, List.of(ARTIFACT), Instant.now());
        Approval approval = new PolicyVerifier(genesis, policy).verify(receipt, expected);
        if (!(approval instanceof Approval.Approved approved)) {
            throw OperatorException.failure("the demonstration failed: the receipt of " + topic + " is not approved: "
                    + (approval instanceof Approval.NotMet unmet ? unmet.reason() : approval));
        }
        ApprovalText text = new ApprovalText(policy, expected, terminal);
        terminal.print("Anybody can check the receipt offline, with the genesis, the policy and the file:");
        terminal.print("APPROVED: " + text.reason(approved));
        text.printDetails(approved);
    }
}
