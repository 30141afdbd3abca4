package io.quorate.apps.approvals.cli;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalsClient;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.cli.devnet.DemoNode;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.devnet.ValidatorProcess;
import io.quorate.cli.rpc.Invitation;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.approvals.Subjects;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import tools.jackson.databind.node.ObjectNode;

/**
 * The devnet's demonstration of approvals: a policy is published, three approvers sign their votes on a release, and a
 * verifier checks the receipt from the pin. The keys are SSH keys, but this process signs with them, so it needs no
 * {@code ssh-keygen}.
 *
 * @param nodes the node of each approver's member
 * @param request the name of the request, which differs between runs on one base path
 */
record ApprovalDemonstration(Terminal terminal, Genesis genesis, List<DemoNode> nodes, String request) {
    private static final int REQUIRED = 2;
    private static final byte[] CONTENT = Encoding.utf8("an example release");
    private static final Subject ARTIFACT = Subjects.of("app.tar.gz", Sha256.hash(CONTENT));
    private static final Duration DEADLINE = Duration.ofDays(1);

    /** The policy that the first validator's member publishes. */
    static final String POLICY = Names.of(DevelopmentKeys.ALICE.id(), "demo");

    /** Shows one release, and leaves another for the user to approve. */
    @Command(footer = "  quorate devnet --demo approvals")
    static final class Releases implements Demonstration {
        @Override
        public Optional<String> name() {
            return Optional.of("approvals");
        }

        @Override
        public String description() {
            return "With approvals, people sign for a release, and you approve another in the browser.";
        }

        @Override
        public List<String> nodeOptions() {
            return List.of("--policies", POLICY);
        }

        @Override
        public void run(Stage stage) throws InterruptedException {
            Terminal terminal = stage.terminal();
            List<DemoNode> nodes = List.of(stage.node(0), stage.node(1), stage.node(2));
            ApprovalDemonstration release =
                    new ApprovalDemonstration(terminal, stage.genesis(), nodes, "release-" + stage.run());
            release.run();
            if (stage.keepsRunning()) {
                terminal.print("Inspect it with: " + release.showCommand());
                terminal.print("");
                new ApprovalDemonstration(terminal, stage.genesis(), nodes, "hotfix-" + stage.run())
                        .leaveWaiting(stage.directory());
                terminal.print("");
            }
        }
    }

    void run() throws InterruptedException {
        terminal.print("Request " + request + ": may " + ARTIFACT.getName()
                + " be released? Each approver signs with an SSH key of");
        terminal.print("their own, which no validator has. The policy requires two of three.");
        nodes.get(0).awaitNewBlock();
        PolicyVersion version = publish();
        Opening opening = open(version);
        vote(0, opening, Choice.APPROVE, "rebuilt it, same digest");
        vote(1, opening, Choice.REJECT, "the changelog is missing");
        vote(2, opening, Choice.APPROVE, "");
        verify(version.pin());
    }

    /**
     * Opens the request with one approval too few, and invites the user to give that in the dashboard.
     *
     * @param directory gets the file that the request is about
     */
    void leaveWaiting(Path directory) throws InterruptedException {
        terminal.print("Request " + request + " is for you to approve:");
        vote(0, open(version()), Choice.APPROVE, "rebuilt it, same digest");
        Path file = directory.resolve(ARTIFACT.getName());
        FileErrors.explain("cannot write " + file, () -> Files.write(file, CONTENT));
        ValidatorProcess node = nodes.get(1).process();
        // Browsers take no IP address for the host of a passkey.
        String dashboard = node.rpcUrl().replace("127.0.0.1", "localhost");
        Invitation invitation = Invitation.create(
                node.client(),
                dashboard,
                approver(1),
                Instant.now().plus(DEADLINE).toEpochMilli());
        terminal.print("Open this link to vote as " + approver(1) + ". You can compare the request with " + file + ".");
        terminal.print("  " + invitation.link());
    }

    /** The command that shows the request while the validators run. */
    String showCommand() {
        return "quorate approval show " + request + " --policy " + POLICY + " --rpc "
                + nodes.get(0).process().rpcUrl();
    }

    private String approver(int index) {
        return Names.of(nodes.get(index).name(), "approver-" + (index + 1));
    }

    private String pipeline() {
        return Names.of(nodes.get(0).name(), "pipeline");
    }

    /**
     * Public, like all keys of a development chain, and the same in each run. The dashboard's demo.js derives it too.
     */
    private static Signer key(String name) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(Encoding.utf8("quorate development key: " + name))
                        .toBytes());
    }

    private static Person person(String name) {
        return Person.newBuilder()
                .setName(name)
                .addKeys(PolicyKeys.encode(VoterKey.of(key(name).publicKey())))
                .build();
    }

    private PolicyVersion version() {
        Version.Builder first = Version.newBuilder()
                .setChain(ByteString.copyFrom(genesis.chain().hash().toBytes()))
                .setPolicy(POLICY)
                .setNumber(1)
                .setMinGroups(REQUIRED)
                .setPerGroup(1)
                .setAmendmentGroups(REQUIRED);
        for (int index = 0; index < nodes.size(); index++) {
            first.addGroupsBuilder()
                    .setName("group-" + (index + 1))
                    .setMember(nodes.get(index).name())
                    .addPeople(person(approver(index)));
        }
        first.addRequestersBuilder().setMember(nodes.get(0).name()).setPerson(person(pipeline()));
        return new PolicyVersion(first.build());
    }

    private PolicyVersion publish() throws InterruptedException {
        long start = System.nanoTime();
        PolicyVersion version = version();
        DemoNode node = nodes.get(0);
        ObjectNode call = Json.object()
                .set(
                        "call",
                        ProtoJson.of(
                                Call.newBuilder().setPublish(version.message()).build()));
        // The node tries a call before it sends it, so repeating this one does no harm.
        var _ = node.await("approvals.send", () -> {
            try {
                return Optional.of(node.call("approvals.policy", Json.object().put("policy", POLICY)));
            } catch (RpcErrorException e) {
                return Optional.of(node.call("approvals.send", call));
            }
        });
        node.printStep(
                "publishes the policy " + POLICY, "pin " + version.pin().toHex().substring(0, 16) + "...", start);
        return version;
    }

    private Opening open(PolicyVersion version) throws InterruptedException {
        long start = System.nanoTime();
        Opening.Builder builder = Opening.newBuilder()
                .setVersion(PolicyVersion.hash(version.message()))
                .setSigner(pipeline())
                .setDescription("An example release")
                .setDeadline(Instant.now().plus(DEADLINE).getEpochSecond() * 1_000);
        builder.getIdBuilder().setNumber(1).getNameBuilder().setPolicy(POLICY).setName(request);
        builder.getRequestBuilder().addSubjects(ARTIFACT);
        Opening opening = builder.build();
        AttemptJson after = relay(
                nodes.get(0),
                StatementCalls.open(opening).build(),
                VoteSignature.sign(key(pipeline()), PolicyStatements.opening(genesis.chain(), opening)),
                0);
        nodes.get(0).printStep("the pipeline opens the request", after.summary().status(), start);
        return opening;
    }

    private void vote(int index, Opening opening, Choice choice, String comment) throws InterruptedException {
        long start = System.nanoTime();
        DemoNode node = nodes.get(index);
        var _ = node.await(
                "approvals.get",
                () -> attempt(node).filter(found -> found.votes().size() == index));
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner(approver(index))
                .setNumber(1)
                .setChoice(choice)
                .setComment(comment)
                .build();
        AttemptJson after = relay(
                node,
                StatementCalls.vote(opening.getId(), vote).build(),
                VoteSignature.sign(key(approver(index)), PolicyStatements.vote(genesis.chain(), opening, vote)),
                index + 1);
        node.printStep(
                Names.local(approver(index)) + " signs " + choice.name().toLowerCase(Locale.ROOT),
                after.summary().status(),
                start);
    }

    /**
     * Relays a statement until the attempt has this number of votes. A statement counts once, however often it is sent.
     */
    private AttemptJson relay(DemoNode node, Call call, VoteSignature signature, int votes)
            throws InterruptedException {
        return node.await("approvals.relay", () -> {
            if (attempt(node).filter(found -> found.votes().size() == votes).isEmpty()) {
                var _ = new ApprovalsClient(client(node)).relay(call, signature);
            }
            return attempt(node).filter(found -> found.votes().size() == votes);
        });
    }

    private Optional<AttemptJson> attempt(DemoNode node) throws IOException, InterruptedException {
        try {
            return Optional.of(client(node)
                    .call(
                            "approvals.get",
                            Json.object().put("policy", POLICY).put("name", request),
                            ApprovalAnswers.FoundAttempt.class)
                    .attempt());
        } catch (RpcErrorException e) {
            return Optional.empty();
        }
    }

    private static QuorateClient client(DemoNode node) {
        return new QuorateClient(node.process().client().connection());
    }

    private void verify(Hash pin) throws InterruptedException {
        DemoNode node = nodes.getLast();
        Receipt receipt = node.await(
                "chain.receipt",
                () -> Optional.of(client(node).receipt(new AboutPolicy.Attempts(pin, request), Optional.empty())));
        ApprovalQuery query = ApprovalQuery.of(pin, request, List.of(ARTIFACT), Instant.now());
        ApprovalReport report =
                new ApprovalReport(new ApprovalReceipts(genesis, Optional.empty()).verify(receipt, query), query);
        if (!report.result().isApproved()) {
            throw OperatorException.failure("the demonstration failed: " + report.verdict());
        }
        terminal.print("Anybody can check the receipt offline, with the genesis, the policy's pin and the file:");
        terminal.show(report.verdict());
        report.printDetails(terminal);
    }
}
