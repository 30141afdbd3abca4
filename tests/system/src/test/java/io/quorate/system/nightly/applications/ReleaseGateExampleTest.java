package io.quorate.system.nightly.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Document;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Runs the commands of examples/release-gate, from its README and its workflow, on a production chain of four
 * organisations. The test stands in for GitHub's runner: its expressions, its checkout and its store of artifacts.
 */
class ReleaseGateExampleTest {
    private static final Path EXAMPLE =
            Path.of("../..", "examples", "release-gate").toAbsolutePath();
    private static final List<String> ORGANISATIONS = List.of("org-a", "org-b", "org-c", "org-d");
    private static final Map<String, String> APPROVERS =
            Map.of("org-a", "ann", "org-b", "ben", "org-c", "cleo", "org-d", "dan");
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (\\S+) }}");

    @TempDir
    private Path directory = Path.of("");

    private final Map<String, String> context = new HashMap<>();
    private List<String> readme = List.of();
    private JsonNode workflow = MissingNode.getInstance();

    @Test
    void threeOrganisationsReleaseAndTheDeploymentRefusesAnotherArchive() throws Exception {
        Programs.require("git", "apt-get install git");
        Programs.require("ssh-keygen", "apt-get install openssh-client");
        readme = new Document(Files.readString(EXAMPLE.resolve("README.md"))).blocks("sh");
        workflow = new YAMLMapper().readTree(EXAMPLE.resolve("release.yml").toFile());
        assertThat(readme).hasSize(4);
        try (InProcessCluster cluster = InProcessCluster.in(directory.resolve("network"))
                .validators(ORGANISATIONS.toArray(String[]::new))
                .production()
                .start()) {
            setUp(cluster);
            Job approve = new Job("approve");
            approve.succeed("Install Quorate", "Build", "Request approval");
            assertThat(approve.succeed("Request approval")).contains("already requested");

            for (String organisation : ORGANISATIONS.subList(1, 4)) {
                String settings = organisation.equals("org-c") ? String.join("\n", ReleaseArchiveTest.SETTINGS) : "";
                assertThat(at(
                                organisation,
                                "export HOME=$PWD\ngit clone -q ../repository clone\n" + settings + "\n{\n"
                                        + readme.get(3) + "} <<< y 2>&1"))
                        .containsSubsequence("release-v1.4.0", "matches yours", "your approval is recorded");
            }
            assertThat(approve.succeed("Wait for the approvers")).startsWith("APPROVED");

            Job deploy = new Job("deploy");
            Path release = Files.createDirectory(deploy.workspace.resolve("release"));
            for (String file : workflow.at("/jobs/approve/steps")
                    .findValue("path")
                    .asString()
                    .lines()
                    .toList()) {
                Files.copy(approve.workspace.resolve(file), release.resolve(file));
            }
            assertThat(deploy.succeed("Install Quorate", "Verify the approval", "Deploy"))
                    .containsSubsequence("APPROVED", "org-a/releases", "org-b/ben", ".quorate/pin");
            assertThat(approve.unrun).isEmpty();
            assertThat(deploy.unrun).isEmpty();

            Files.writeString(release.resolve("app.tar"), "a back door", StandardOpenOption.APPEND);
            Programs.Ran refused = deploy.run("Verify the approval");
            assertThat(refused.status()).isOne();
            assertThat(refused.out()).startsWith("NOT APPROVED (other_subjects)");
        }
    }

    /** Follows the README's section "Set it up". */
    private void setUp(InProcessCluster cluster) throws Exception {
        Path home = Files.createDirectories(directory.resolve("org-a"));
        for (String organisation : ORGANISATIONS) {
            String approver = APPROVERS.get(organisation);
            at(
                    organisation,
                    "cp '" + cluster.genesisFile() + "' genesis.json\n"
                            + "cp '" + EXAMPLE.resolve("archive.sh") + "' .\n"
                            + "quorate profile set admin --rpc "
                            + cluster.node(organisation).rpcUrl()
                            + " --rpc-token-file '" + cluster.tokenFile(organisation) + "'\n"
                            + "ssh-keygen -q -t ed25519 -N '' -f key\ncp key.pub ../org-a/" + approver + ".pub\n"
                            + readme.get(0));
        }
        Files.copy(EXAMPLE.resolve("policy.toml"), home.resolve("policy.toml"));
        String pin = at("org-a", "{\n" + readme.get(1) + "} <<< y").replaceFirst("(?s).* with the pin (\\w+).*", "$1");
        cluster.assertSameChain();
        for (String organisation : ORGANISATIONS) {
            assertThat(at(
                            organisation,
                            "NODE=" + cluster.node(organisation).rpcUrl() + " KEY=key PIN=" + pin + "\n"
                                    + readme.get(2)))
                    .contains(at(organisation, "ssh-keygen -l -f key.pub").split(" ", -1)[1]);
        }
        at("org-a", """
                git init -q ../repository
                mkdir ../repository/.quorate
                echo %s > pin
                cp genesis.json pin archive.sh '%s' ../repository/.quorate
                cd ../repository
                git add .
                git -c user.name=Ann -c user.email=ann@example.org -c commit.gpgsign=false commit -qm 'Version 1.4.0'
                git tag --no-sign v1.4.0
                """.formatted(pin, EXAMPLE.resolve("install.sh")));

        Path distribution = Path.of(System.getProperty("distribution"));
        Path archive = distribution
                .getParent()
                .resolveSibling(distribution.getFileName() + ".tar.gz")
                .normalize();
        context.put("github.ref_name", "v1.4.0");
        context.put("vars.QUORATE_URL", archive.toUri().toString());
        context.put(
                "vars.QUORATE_SHA256", Sha256.hash(Files.readAllBytes(archive)).toHex());
        context.put("vars.QUORATE_RPC", cluster.node("org-a").rpcUrl());
        context.put(
                "secrets.QUORATE_RPC_TOKEN",
                Files.readString(home.resolve("pipeline.token")).strip());
        context.put("secrets.QUORATE_PIPELINE_KEY", Files.readString(home.resolve("pipeline")));
    }

    /** Runs commands on a machine of an organisation, and returns their output. */
    private String at(String organisation, String commands) throws IOException, InterruptedException {
        return output(Shell.in(directory.resolve(organisation)).run(commands));
    }

    private static String output(Programs.Ran ran) {
        assertThat(ran.status()).as("%s", ran).isZero();
        return ran.out();
    }

    /** A job of the workflow on a runner of its own, with a fresh checkout. */
    private final class Job {
        private final JsonNode job;
        private final Path runner;
        private final Path workspace;
        private final Map<String, JsonNode> steps = new HashMap<>();
        private final Set<String> unrun;

        Job(String name) throws IOException, InterruptedException {
            job = workflow.get("jobs").get(name);
            runner = directory.resolve("runner-" + name);
            workspace = runner.resolve("workspace");
            output(Shell.in(runner).run("git clone -q ../repository workspace\nmkdir temp\ntouch path"));
            job.get("steps")
                    .valueStream()
                    .filter(step -> step.has("run"))
                    .forEach(step -> steps.put(step.get("name").asString(), step));
            unrun = new HashSet<>(steps.keySet());
        }

        String succeed(String... names) throws IOException, InterruptedException {
            StringBuilder output = new StringBuilder();
            for (String name : names) {
                output.append(output(run(name)));
            }
            return output.toString();
        }

        Programs.Ran run(String name) throws IOException, InterruptedException {
            unrun.remove(name);
            JsonNode step = steps.get(name);
            assertThat(step.get("run").asString()).doesNotContain("${{");
            // Only the quorate that the workflow has installed may be found.
            StringBuilder script = new StringBuilder("""
                    rm -f bin/quorate
                    export RUNNER_TEMP=$PWD/temp GITHUB_PATH=$PWD/path PATH=$(cat path):$PATH XDG_CACHE_HOME=$PWD/cache
                    cd workspace
                    export GITHUB_SHA=$(git rev-parse HEAD) GITHUB_REF_NAME=v1.4.0
                    export GITHUB_SERVER_URL=https://github.com GITHUB_REPOSITORY=org-a/app
                    """);
            for (JsonNode level : List.of(workflow, job, step)) {
                level.path("env")
                        .properties()
                        .forEach(variable -> script.append("export " + variable.getKey() + "='"
                                + evaluate(variable.getValue().asString()) + "'\n"));
            }
            return Shell.in(runner).run(script + step.get("run").asString());
        }

        private String evaluate(String text) {
            return EXPRESSION
                    .matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            Objects.requireNonNull(context.get(found.group(1)), found.group())));
        }
    }
}
