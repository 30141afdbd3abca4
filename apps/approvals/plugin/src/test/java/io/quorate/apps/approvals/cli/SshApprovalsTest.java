package io.quorate.apps.approvals.cli;

import static io.quorate.apps.approvals.cli.Organisations.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.apps.approvals.client.ApprovalsClient;
import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.SoftwarePasskey;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** approvals.md: OpenSSH's own programs, and the software security key of Debian's openssh-tests, vote on a node. */
@Tag("full")
class SshApprovalsTest {
    private static final String SECURITY_KEY = "/usr/lib/openssh/regress/misc/sk-dummy/sk-dummy.so";

    private static InProcessCluster cluster;
    private static Path directory;
    private static User operator;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        directory = base;
        cluster = InProcessCluster.in(base.resolve("cluster"))
                .validators("alice")
                .production()
                .start();
        operator = person().withKey("ci", "ed25519");
        Files.writeString(base.resolve("app.tar.gz"), "the release");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static User person() {
        User person = new User(cluster, "alice", directory);
        person.environment().putAll(Map.of("PATH", System.getenv("PATH"), "SSH_SK_PROVIDER", SECURITY_KEY));
        return person;
    }

    private static Process launch(User person, String... command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(person.environment());
        return builder.start();
    }

    private static String execute(User person, String... command) throws Exception {
        Process process = launch(person, command);
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static void generate(String name, String options) throws Exception {
        execute(
                operator,
                Stream.concat(Stream.of("ssh-keygen", "-q", "-N", "", "-f", name), Stream.of(options.split(" ")))
                        .toArray(String[]::new));
    }

    /** Publishes a policy in which the key alone approves, and opens the request v1 under it. */
    private static User approver(String name) throws Exception {
        String pin = Organisations.lastWord(operator.output("policy create --accept-lock-risk --name alice/" + name
                + " --requester alice/ci=DIR/keystore/ci.json --person alice/" + name + "=DIR/" + name + ".pub"));
        operator.pin(pin).output("request v1" + FILE);
        User person = person().pin(pin);
        person.output("profile set work --ssh-key DIR/" + name);
        return person;
    }

    private static void assertRefused(User person, String line, String reason) {
        CommandResult result = person.run(line, "");
        assertThat(result.status()).isNotZero();
        assertThat(result.err().lines().filter(each -> each.startsWith("quorate: ")))
                .singleElement()
                .asString()
                .contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "ed25519-sk", "ecdsa-sk"})
    void anApproverVotesAndWithdrawsAndStockSshKeygenAcceptsTheExport(String type) throws Exception {
        generate(type, "-t " + type);
        User person = approver(type);
        Files.delete(directory.resolve(type + ".pub"));

        CommandResult vote = person.succeed("approve v1");

        assertThat(vote.out()).contains("is APPROVED");
        assertThat(vote.err().contains("Confirm user presence")).isEqualTo(type.endsWith("-sk"));
        person.output("receipt --request v1 --out DIR/receipt");
        List<String> commands = person.output("verify DIR/receipt --request v1 --export DIR/audit-" + type + FILE)
                .lines()
                .filter(line -> line.startsWith("  ssh-keygen"))
                .toList();
        assertThat(commands).hasSize(2);
        for (String command : commands) {
            assertThat(execute(person, "sh", "-c", "cd audit-" + type + " && " + command))
                    .startsWith("Good \"quorate-vote\" signature for alice/");
        }
        assertThat(person.output("withdraw v1 --yes")).contains("is WAITING");
    }

    @Test
    void aKeyThatOnlyTheAgentHasVotes() throws Exception {
        generate("agent", "-t ed25519");
        User person = approver("agent");
        Path socket = directory.resolve("socket");
        person.environment().put("SSH_AUTH_SOCK", socket.toString());
        Process agent = launch(person, "ssh-agent", "-D", "-a", socket.toString());
        try {
            // The agent prints its first line once it listens.
            assertThat(agent.inputReader().readLine()).contains("SSH_AUTH_SOCK");
            Files.move(directory.resolve("agent"), directory.resolve("elsewhere"));
            String approve = "approve v1 --yes --ssh-key DIR/agent.pub" + FILE;
            assertRefused(person, approve, "ssh-add -l");

            execute(person, "ssh-add", "elsewhere");

            assertThat(person.output(approve)).contains("is APPROVED");
        } finally {
            agent.destroy();
        }
    }

    @Test
    void aSecurityKeyThatIsNotTouchedSpendsNoVote() throws Exception {
        generate("untouched", "-t ed25519-sk -O no-touch-required");

        assertRefused(approver("untouched"), "approve v1 --yes" + FILE, "without being touched");

        assertThat(operator.output("approval show v1")).contains("missing: alice/untouched");
    }

    @Test
    void rsaKeysCertificatesAndPrivateKeysEachGetTheirOwnCause() throws Exception {
        generate("rsa", "-t rsa -b 2048");
        generate("rita", "-t ed25519");
        execute(operator, "ssh-keygen", "-s", "rsa", "-I", "rita", "rita.pub");
        User rita = approver("rita");
        String create = "policy create --name alice/x --person alice/x=DIR/";

        assertThat(operator.error(create + "rsa.pub")).contains("RSA");
        assertThat(operator.error(create + "rita-cert.pub")).contains("certificate");
        assertThat(operator.error(create + "rita")).contains("private key");
        assertThat(rita.error("approve v1 --ssh-key DIR/rsa")).contains("RSA");
        assertThat(rita.error("approve v1 --ssh-key DIR/app.tar.gz")).contains("finds no key");

        assertThat(rita.output("approve v1")).contains("is APPROVED");
    }

    @Test
    void aPasskeyVotesItsHostIsNamedAndStockSshKeygenAcceptsTheExport() throws Exception {
        SoftwarePasskey passkey = new SoftwarePasskey("pia", "node.alice.example");
        Files.writeString(directory.resolve("pia.pub"), passkey.key().toString());
        Files.writeString(directory.resolve("pia"), "");
        User pia = approver("pia");
        QuorateClient node = new QuorateClient(new RpcConnection(
                cluster.node("alice").rpcUrl(),
                Duration.ofSeconds(20),
                Optional.of(Files.readString(cluster.tokenFile("alice")).strip())));
        AttemptId.Builder id = AttemptId.newBuilder().setNumber(1);
        id.getNameBuilder().setPolicy("alice/pia").setName("v1");
        Call vote = StatementCalls.vote(
                        id.build(),
                        ApprovalsProto.Vote.newBuilder()
                                .setSigner("alice/pia")
                                .setNumber(1)
                                .setChoice(Choice.APPROVE)
                                .build())
                .build();
        String statement = node.call(
                        "approvals.statement",
                        Json.object().set("call", ProtoJson.of(vote)),
                        ApprovalAnswers.StatementToSign.class)
                .statement();

        new ApprovalsClient(node).relay(vote, passkey.sign(() -> statement));

        String host = "a passkey that relies on the host node.alice.example";
        assertThat(pia.output("policy show")).contains(host);
        pia.output("receipt --request v1 --out DIR/receipt");
        String verified = pia.output("verify DIR/receipt --request v1 --export DIR/audit-pia" + FILE);
        assertThat(verified).startsWith("APPROVED").contains(host);
        String command = verified.lines()
                .filter(line -> line.endsWith("approve.txt"))
                .findFirst()
                .orElseThrow();
        assertThat(execute(pia, "sh", "-c", "cd audit-pia && " + command))
                .contains("Good \"quorate-vote\" signature for alice/pia with ECDSA-SK key");
    }

    @ParameterizedTest
    @CsvSource({"node.example.org, which could then sign for both", "localhost, only on a development chain"})
    void oneHostCannotServeThePasskeysOfTwoGroups(String host, String reason) {
        String create =
                "policy create --yes --name alice/shared --requester alice/ci=DIR/keystore/ci.json --group second=alice/two";
        for (String name : List.of("one", "two")) {
            create += " --person alice/" + name + "="
                    + new SoftwarePasskey(name, host).key().toString().replace(' ', '~');
        }

        assertRefused(operator, create, reason);
        assertRefused(operator, create + " --dry-run", reason);
    }
}
