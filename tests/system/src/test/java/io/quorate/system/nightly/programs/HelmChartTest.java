package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.system.support.Image;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** kubernetes.md: Helm renders the chart, and a node runs with the result. No cluster takes part. */
class HelmChartTest {
    private static final Path CHART = Path.of("../..", "config", "helm");
    private static final String EVERYTHING = """
            peers: {serviceType: LoadBalancer}
            rpc: {tlsSecret: certificate}
            monitoring: {podMonitor: true, rules: true, labels: {release: prometheus}}
            settings: {pruning: 1000000, rpc-hosts: [rpc.example.org]}
            """;

    /** The directory of one of two validators, which has no quorum by itself. */
    private static Path member = Path.of("");

    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void foundANetwork(@TempDir Path shared) {
        String net = shared.resolve("net").toString();
        CommandResult result = CommandResult.of("testnet", "--validators", "2", "--out", net);
        assertThat(result.status()).as(result.toString()).isZero();
        member = Path.of(net, "validator-1");
    }

    private Programs.Ran helm(String values, String... command) throws Exception {
        List<String> words = new ArrayList<>();
        words.add(Programs.require("helm", "install Helm, as .ci/run does").toString());
        words.addAll(List.of(command));
        words.addAll(List.of(CHART.toString(), "--namespace", "chain"));
        Path required = Files.writeString(directory.resolve("required.yaml"), "image: quorate\nkeysSecret: keys");
        Path given = Files.writeString(directory.resolve("values.yaml"), values);
        words.addAll(List.of("--values", required + "," + given));
        words.addAll(List.of("--set-file", "genesis=" + member.resolve("genesis.json")));
        return Programs.run(directory, "", words);
    }

    private Manifests render(String values) throws Exception {
        Programs.Ran ran = helm(values, "template", "org-a");
        assertThat(ran.status()).as(ran.toString()).isZero();
        return new Manifests(new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(ran.out())
                .readAll());
    }

    private record Manifests(List<JsonNode> objects) {
        List<JsonNode> all(String kind) {
            return objects.stream()
                    .filter(object -> object.path("kind").asString().equals(kind))
                    .toList();
        }

        JsonNode one(String kind) {
            assertThat(all(kind)).hasSize(1);
            return all(kind).get(0);
        }

        JsonNode pod() {
            return one("StatefulSet").requiredAt("/spec/template/spec");
        }

        /** Writes the ConfigMap into a directory, with the pod's absolute paths moved below a root. */
        Path mountConfig(Path root) throws IOException {
            Path mount = Files.createDirectories(root.resolve("etc/quorate"));
            for (Map.Entry<String, JsonNode> file :
                    one("ConfigMap").required("data").properties()) {
                String text = file.getValue().asString();
                Files.writeString(mount.resolve(file.getKey()), text.replace(" = \"/", " = \"" + root + "/"));
            }
            return mount;
        }
    }

    private NodeConfig settings(Manifests manifests) throws IOException {
        Path file = manifests.mountConfig(directory).resolve("node.toml");
        return NodeConfig.of(Settings.of(Optional.of(file), Image.environment(), Map.of()), Image.environment());
    }

    /** A command of the pod, with its absolute paths below the test's directory. */
    private List<String> local(JsonNode command) {
        return command.valueStream()
                .map(JsonNode::asString)
                .map(word -> word.startsWith("/") ? directory + word : word)
                .toList();
    }

    /** Mounts the Secret and the ConfigMap, and runs the init container. Returns its output. */
    private String initialize(Manifests manifests) throws Exception {
        manifests.mountConfig(directory);
        Path secret = directory.resolve("etc/quorate-keys");
        if (Files.notExists(secret)) {
            Files.copy(
                    member.resolve("passphrase"),
                    Files.createDirectories(secret).resolve("passphrase"));
            for (String key : List.of("node.json", "operator.json", "consensus.json", "reader.json")) {
                Files.copy(member.resolve("data/keystore").resolve(key), secret.resolve(key));
            }
        }
        Programs.Ran ran = Programs.run(directory, "", local(manifests.pod().requiredAt("/initContainers/0/command")));
        assertThat(ran.status()).as(ran.toString()).isZero();
        return ran.out();
    }

    private boolean passes(JsonNode container, String probe, int port) throws IOException, InterruptedException {
        List<String> command = local(container.required(probe).requiredAt("/exec/command")).stream()
                .map(word -> word.replace(":9944/", ":" + port + "/"))
                .toList();
        return Programs.run(directory, "", command).status() == 0;
    }

    @Test
    void helmFindsNoFault() throws Exception {
        Programs.Ran ran = helm(EVERYTHING, "lint", "--strict");

        assertThat(ran.status()).as(ran.toString()).isZero();
    }

    @Test
    void theChartHasTheVersionOfQuorate() throws IOException {
        String version = ComposeService.yaml(CHART.resolve("Chart.yaml"))
                .required("version")
                .asString();

        assertThat(CommandResult.of("--version").out()).matches("(?s)quorate \\Q" + version + "\\E[-+].*");
    }

    @Test
    void aValidatorWithoutAQuorumStartsAndStaysLiveButIsNotReady() throws Exception {
        Manifests manifests = render("");
        JsonNode container = manifests.pod().requiredAt("/containers/0");
        initialize(manifests);
        int port = TestPorts.free();
        List<String> words = new ArrayList<>(local(container.required("args")));
        words.addAll(List.of("--listen-addr", "127.0.0.1", "--port", "0", "--prometheus-port", "0"));
        words.addAll(List.of("--rpc-port", String.valueOf(port), "--exit-with-parent"));

        try (NodeProcess node = NodeProcess.start(directory, "node", words)) {
            Await.until("the startup probe to pass", node::toString, () -> {
                try {
                    return passes(container, "startupProbe", port);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });

            assertThat(passes(container, "livenessProbe", port)).isTrue();
            assertThat(passes(container, "readinessProbe", port)).isFalse();
            assertThat(new Rpc(port).get("/ready").status()).isEqualTo(503);
        }
    }

    @Test
    void aValidatorOnANewVolumeWaitsForTheCommandThatItsLogNames() throws Exception {
        Manifests manifests = render("");
        initialize(manifests);
        Path log = directory.resolve("confirm.log");
        Process waiting = new ProcessBuilder(confirmVolume(manifests))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            // The script has decided to wait once it has a child, which is its pause.
            Await.until(
                    "the script to wait",
                    waiting::toString,
                    () -> waiting.children().findAny().isPresent());
            String advice =
                    "kubectl exec --namespace chain org-a-0 -c confirm-volume -- touch /var/lib/quorate/confirmed";
            assertThat(log).content().contains(advice);

            Files.createFile(directory.resolve("var/lib/quorate/confirmed"));

            assertThat(waiting.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(waiting.exitValue()).isZero();
        } finally {
            waiting.destroyForcibly();
        }
    }

    @Test
    void neitherAUsedVolumeNorAFullNodeNeedsAConfirmation() throws Exception {
        Manifests manifests = render("");
        initialize(manifests);
        BasePath.open(directory.resolve("var/lib/quorate")).close();

        assertThat(Programs.run(directory, "", confirmVolume(manifests)).status())
                .isZero();
        assertThat(render("settings: {validator: false}").pod().toString()).doesNotContain("confirm-volume");
    }

    private List<String> confirmVolume(Manifests manifests) {
        JsonNode container = manifests.pod().requiredAt("/initContainers/1");
        assertThat(container.required("name").asString()).isEqualTo("confirm-volume");
        return local(container.required("command"));
    }

    @Test
    void theUsualValuesReachTheirObjects() throws Exception {
        Manifests manifests = render("""
                persistence: {size: 7Gi, storageClass: fast}
                peers: {serviceType: LoadBalancer, nodePort: 31333, loadBalancerSourceRanges: [192.0.2.0/24]}
                podAnnotations: {a: "true"}
                podLabels: {b: "1"}
                priorityClassName: high
                serviceAccountName: own
                topologySpreadConstraints: [{topologyKey: zone}]
                extraEnv: [{name: TZ, value: UTC}]
                settings: {halt-height: 123456789012}
                """);
        JsonNode set = manifests.one("StatefulSet").required("spec");
        JsonNode peers = manifests.all("Service").get(1).required("spec");

        Map.of(
                        "/volumeClaimTemplates/0/spec/resources/requests/storage", "7Gi",
                        "/volumeClaimTemplates/0/spec/storageClassName", "fast",
                        "/template/metadata/annotations/a", "true",
                        "/template/metadata/labels/b", "1",
                        "/template/spec/priorityClassName", "high",
                        "/template/spec/serviceAccountName", "own",
                        "/template/spec/topologySpreadConstraints/0/topologyKey", "zone",
                        "/template/spec/containers/0/env/0/name", "TZ")
                .forEach((path, value) ->
                        assertThat(set.at(path).stringValue()).as(path).isEqualTo(value));
        assertThat(peers.at("/ports/0/nodePort").intValue()).isEqualTo(31_333);
        assertThat(peers.at("/loadBalancerSourceRanges/0").asString()).isEqualTo("192.0.2.0/24");
        assertThat(settings(manifests).voting().haltHeight()).contains(new Height(123_456_789_012L));
    }

    /** Helm itself checks the reverse, that the schema allows all of values.yaml. */
    @Test
    void theSchemaAllowsOnlyTheDescribedValues() throws IOException {
        JsonNode values = ComposeService.yaml(CHART.resolve("values.yaml"));
        JsonNode schema = ComposeService.yaml(CHART.resolve("values.schema.json"));

        assertThat(schema.required("properties").propertyStream().map(Map.Entry::getKey))
                .filteredOn(name -> !values.has(name))
                .containsExactly("global");
    }

    @Test
    void aRestartKeepsAKeyThatTheNodeHasRotated() throws Exception {
        Manifests manifests = render("");
        assertThat(initialize(manifests)).contains("copied consensus.json");
        Path key = Files.writeString(directory.resolve("var/lib/quorate/keystore/consensus.json"), "rotated");

        assertThat(initialize(manifests)).contains("consensus.json has changed on the volume");
        assertThat(key).hasContent("rotated");
    }

    @Test
    void aKeyThatChangesInTheSecretReplacesTheOneOnTheVolumeWhichIsKept() throws Exception {
        Manifests manifests = render("");
        initialize(manifests);
        Path key = Files.writeString(directory.resolve("var/lib/quorate/keystore/consensus.json"), "rotated");
        Files.writeString(directory.resolve("etc/quorate-keys/consensus.json"), "new");

        initialize(manifests);

        assertThat(key).hasContent("new");
        try (Stream<Path> files = Files.list(key.getParent())) {
            assertThat(files.filter(file -> file.toString().contains("consensus.json.replaced-")))
                    .singleElement()
                    .satisfies(kept -> assertThat(kept).hasContent("rotated"));
        }
    }

    @Test
    void byDefaultTheNodeIsAValidatorOfTheGivenChainWithAClosedRpcPort() throws Exception {
        Manifests manifests = render("");
        NodeConfig node = settings(manifests);

        assertThat(node.identity().validator()).isTrue();
        assertThat(node.genesis().chain())
                .isEqualTo(GenesisFile.read(member.resolve("genesis.json")).chain());
        assertThat(node.rpc().isExposed()).isFalse();
        assertThat(manifests.objects())
                .extracting(object -> object.path("kind").asString())
                .containsExactlyInAnyOrder("ConfigMap", "Service", "StatefulSet");
        assertThat(manifests.one("StatefulSet").at("/spec/replicas").asInt()).isOne();
    }

    @Test
    void theNodeGetsTheSettingsAndAcceptsTheNamesOfItsService() throws Exception {
        NodeConfig node = settings(render(EVERYTHING));

        assertThat(node.storage().kept()).contains(1_000_000);
        assertThat(node.rpc().isExposed()).isTrue();
        assertThat(node.rpc().tls()).isPresent();
        assertThat(node.rpc().hosts()).contains("org-a-rpc", "org-a-rpc.chain.svc", "rpc.example.org");
    }

    @Test
    void peersFindAPodThatIsNotReadyButClientsDoNot() throws Exception {
        Manifests manifests = render(EVERYTHING);
        JsonNode labels = manifests.one("StatefulSet").requiredAt("/spec/template/metadata/labels");

        assertThat(manifests.all("Service")).hasSize(3).allSatisfy(service -> {
            boolean isForPeers = service.at("/spec/ports/0/port").asInt() == 30_333;
            assertThat(service.at("/spec/publishNotReadyAddresses").asBoolean()).isEqualTo(isForPeers);
            assertThat(labels.properties())
                    .containsAll(service.requiredAt("/spec/selector").properties());
        });
    }

    /** The controls of the Pod Security Standard {@code restricted} that a pod without host access must meet. */
    @Test
    void thePodIsRestricted() throws Exception {
        JsonNode pod = render(EVERYTHING).pod();

        assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
        assertThat(pod.at("/securityContext/seccompProfile/type").asString()).isEqualTo("RuntimeDefault");
        assertThat(pod.toString()).doesNotContain("\"host", "privileged");
        assertThat(pod.required("volumes"))
                .allMatch(volume -> volume.has("configMap") || volume.has("secret") || volume.has("emptyDir"));
        for (String containers : List.of("initContainers", "containers")) {
            assertThat(pod.required(containers)).allSatisfy(container -> {
                JsonNode security = container.required("securityContext");
                assertThat(security.path("allowPrivilegeEscalation").asBoolean(true))
                        .isFalse();
                assertThat(security.required("capabilities")).hasToString("{\"drop\":[\"ALL\"]}");
            });
        }
    }

    @Test
    void theRulesAreThoseOfPrometheusAndFindTheScrapedJob() throws Exception {
        Manifests manifests = render(EVERYTHING);
        JsonNode rule = manifests.one("PrometheusRule");

        assertThat(rule.required("spec")).isEqualTo(ComposeService.yaml(Path.of("../../config/prometheus/alerts.yml")));
        assertThat(rule.at("/metadata/labels/release").asString()).isEqualTo("prometheus");
        assertThat(manifests.one("PodMonitor").requiredAt("/spec/podMetricsEndpoints/0/relabelings"))
                .anyMatch(step -> step.path("targetLabel").asString().equals("job")
                        && step.path("replacement").asString().equals("quorate"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image: ""                      | set image
            keysSecret: ""                 | set keysSecret
            settings: {base-path: /data}   | remove settings.base-path
            settings: {rpc-external: true} | remove settings.rpc-external
            settings: {log: {p2p: debug}}  | /settings/log
            storage: {storageClass: fast}  | additional properties 'storage' not allowed
            persistence: {className: fast} | additional properties 'className' not allowed
            peers: {serviceType: Balancer} | /peers/serviceType
            peers: {nodePort: 30333}       | peers.nodePort needs a Service
            peers: {annotations: {a: b}}   | peers.annotations needs a Service
            monitoring: {labels: {a: b}}   | monitoring.labels needs an object
            peers: {loadBalancerSourceRanges: [192.0.2.0/24]}   | needs a load balancer
            podLabels: {app.kubernetes.io/name: other}          | remove it from podLabels
            extraEnv: [{name: QUORATE_BASE_PATH, value: /data}] | remove it from extraEnv
            """)
    void wrongValuesAreRefusedWithAdvice(String values, String advice) throws Exception {
        Programs.Ran ran = helm(values, "template", "org-a");

        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains(advice);
    }
}
