package io.quorate.cli.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** approvals.md: OpenSSH's own programs, and the software security key of Debian's openssh-tests, vote on a node. */
@Tag("full")
class SshApprovalsTest {
    private static final String SECURITY_KEY = "/usr/lib/openssh/regress/misc/sk-dummy/sk-dummy.so";

    private static InProcessCluster cluster;
    private static Path directory;
    private static Person operator;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        directory = base;
        cluster = InProcessCluster.in(base.resolve("cluster"))
                .validators("alice")
                .production()
                .start();
        operator = person();
        Files.writeString(base.resolve("app.tar.gz"), "the release");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Person person() {
        Person person = new Person(cluster, "alice", directory);
        person.environment().putAll(Map.of("PATH", System.getenv("PATH"), "SSH_SK_PROVIDER", SECURITY_KEY));
        return person;
    }

    private static Process launch(Person person, String... command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(person.environment());
        return builder.start();
    }

    private static String execute(Person person, String... command) throws Exception {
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

    /** Registers the key as an instance of its name, and opens a request of that name for it alone. */
    private static Person approver(String name) throws Exception {
        String fingerprint =
                execute(operator, "ssh-keygen", "-l", "-f", name + ".pub").split(" ")[1];
        assertThat(operator.output("instance register " + name + " --ssh-key DIR/" + name + ".pub"))
                .endsWith("key " + fingerprint + "\n");
        Files.writeString(directory.resolve(name + ".json"), operator.output("policy create --instances " + name));
        operator.output("request " + name + " --policy DIR/" + name + ".json --file DIR/app.tar.gz");
        Person person = person();
        person.output("profile set work --instance " + name + " --ssh-key DIR/" + name);
        return person;
    }

    private static void assertRefused(Person person, String line, String reason) {
        CommandResult result = person.run(line, "");
        assertThat(result.status()).isNotZero();
        assertThat(result.err().lines().filter(each -> each.startsWith("quorate: ")))
                .singleElement()
                .asString()
                .contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "ed25519-sk", "ecdsa-sk"})
    void aNewApproverIsRegisteredByOneCommandAndVotesAndWithdraws(String type) throws Exception {
        generate(type, "-t " + type);
        Person person = approver(type);

        CommandResult vote = person.run("approve " + type, "y\n");

        assertThat(vote.out()).as(vote.err()).contains("DECIDED: \"approve\"");
        assertThat(vote.err().contains("Confirm user presence")).isEqualTo(type.endsWith("-sk"));
        assertThat(person.output("withdraw " + type + " --yes")).startsWith("withdrew");
    }

    @Test
    void aKeyThatOnlyTheAgentHasVotes() throws Exception {
        generate("agent", "-t ed25519");
        Person person = approver("agent");
        Path socket = directory.resolve("socket");
        person.environment().put("SSH_AUTH_SOCK", socket.toString());
        Process agent = launch(person, "ssh-agent", "-D", "-a", socket.toString());
        try {
            // The agent prints its first line once it listens.
            assertThat(agent.inputReader().readLine()).contains("SSH_AUTH_SOCK");
            Files.move(directory.resolve("agent"), directory.resolve("elsewhere"));
            String approve = "approve agent --yes --ssh-key DIR/agent.pub";
            assertRefused(person, approve, "ssh-add -l");

            execute(person, "ssh-add", "elsewhere");

            assertThat(person.output(approve)).contains("DECIDED");
        } finally {
            agent.destroy();
        }
    }

    @Test
    void aSecurityKeyThatIsNotTouchedSpendsNoVote() throws Exception {
        generate("untouched", "-t ed25519-sk -O no-touch-required");

        assertRefused(approver("untouched"), "approve untouched --yes", "without being touched");

        assertThat(operator.output("decision show untouched")).contains("missing    alice/untouched");
    }

    @Test
    void rsaKeysCertificatesAndPrivateKeysAreRefusedAndSpendNoVote() throws Exception {
        generate("rsa", "-t rsa -b 2048");
        generate("rita", "-t ed25519");
        execute(operator, "ssh-keygen", "-s", "rsa", "-I", "rita", "rita.pub");
        Person rita = approver("rita");

        assertThat(operator.error("instance register x --ssh-key DIR/rsa.pub")).contains("RSA");
        assertThat(operator.error("instance register x --ssh-key DIR/rita-cert.pub"))
                .contains("certificate");
        assertThat(operator.error("instance register x --ssh-key DIR/rita")).contains("private key");
        assertThat(rita.error("approve rita --yes --ssh-key DIR/rsa")).contains("RSA");
        Files.delete(directory.resolve("rsa.pub"));
        assertRefused(rita, "approve rita --yes --ssh-key DIR/rsa", "RSA");

        assertThat(rita.output("approve rita --yes")).contains("DECIDED");
    }

    @Test
    void aPolicyTakesSshKeysByDefaultAndAnEarlierOneCanBeRevokedAsStolen() throws Exception {
        generate("sam", "-t ed25519");
        generate("sam-new", "-t ed25519");
        approver("sam").output("approve sam --yes");
        operator.output("instance register sam --new-key --ssh-key DIR/sam-new.pub");
        operator.output("instance register ci");

        operator.output("instance revoke sam --stolen-key DIR/sam.pub");

        assertThat(operator.output("decision show sam")).contains("revoked as stolen");
        CommandResult policy = operator.succeed("policy create");
        assertThat(policy.out()).contains("alice/sam").doesNotContain("alice/ci");
        assertThat(policy.err()).contains("left out for lack of an SSH key (see --instances): alice/ci");
    }
}
