package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.support.Member;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs a real Prometheus with our configuration, alerts and dashboard over three nodes, all as compose.yaml has them.
 */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class PrometheusTest {
    private static final Path CONFIG = Path.of("../..", "config");
    private static final String INSTALL = "apt-get install prometheus";
    private static final Pattern NAME = Pattern.compile("\\b[a-z]+(_[a-z]+)+\\b(?!\\s*\\()");
    private static final long STOP_SECONDS = 30;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = TestPorts.free();
    private Path directory = Path.of("");
    private final ComposeProcesses services = new ComposeProcesses();
    private List<Process> prometheus = List.of();

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        Path program = Programs.require("prometheus", INSTALL);
        Programs.require("promtool", INSTALL);
        directory = shared;
        services.startValidators(shared);
        Files.copy(CONFIG.resolve("prometheus").resolve("alerts.yml"), shared.resolve("alerts.yml"));
        List<String> command = new ArrayList<>(
                List.of(program.toString(), "--web.listen-address=127.0.0.1:" + port, "--log.level=warn"));
        command.addAll(services.preparePrometheus(shared.resolve("prometheus")));
        prometheus = List.of(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start());
        Await.until("Prometheus to answer", this::state, () -> {
            assertThat(prometheus.get(0).isAlive()).as(this::state).isTrue();
            try {
                return get("/-/ready").statusCode() == 200;
            } catch (IOException e) {
                return false;
            }
        });
    }

    @AfterAll
    void stop() throws InterruptedException {
        services.close();
        for (Process process : prometheus) {
            process.destroy();
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        }
    }

    private Path log() {
        return directory.resolve("prometheus.log");
    }

    private String state() {
        try {
            return Files.readString(log()) + "\n" + services;
        } catch (IOException e) {
            return e + "\n" + services;
        }
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(Duration.ofMinutes(2))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** The data of a successful answer of Prometheus. */
    private JsonNode data(String path) throws IOException, InterruptedException {
        JsonNode answer = Rpc.JSON.readTree(get(path).body());
        assertThat(answer.path("status").asString()).as("%s: %s", path, answer).isEqualTo("success");
        return answer.path("data");
    }

    private Set<String> scraped() throws InterruptedException {
        try {
            Set<String> names = new TreeSet<>();
            data("/api/v1/label/__name__/values").forEach(name -> names.add(name.asString()));
            return names;
        } catch (IOException e) {
            throw new AssertionError(state(), e);
        }
    }

    private static List<String> dashboard() throws IOException {
        List<String> expressions = queries(panels());
        assertThat(expressions).hasSizeGreaterThan(20);
        return expressions;
    }

    private static JsonNode panels() throws IOException {
        return Rpc.JSON
                .readTree(Files.readString(CONFIG.resolve("grafana").resolve("quorate.json")))
                .path("panels");
    }

    /** The queries as Grafana sends them when all nodes are selected. */
    private static List<String> queries(JsonNode panels) {
        return panels.findValuesAsString("expr").stream()
                .map(query -> query.replace("$job", "quorate")
                        .replace("$instance", ".+")
                        .replace("$__rate_interval", "1m"))
                .toList();
    }

    private static String firstQueryOf(String title) throws IOException {
        for (JsonNode panel : panels()) {
            if (panel.path("title").asString().startsWith(title)) {
                return queries(panel).get(0);
            }
        }
        throw new AssertionError("there is no panel " + title);
    }

    private static List<String> alerts() throws IOException {
        List<String> expressions = Files.readAllLines(
                        CONFIG.resolve("prometheus").resolve("alerts.yml"))
                .stream()
                .map(String::strip)
                .filter(line -> line.startsWith("expr: "))
                .map(line -> line.substring("expr: ".length()))
                .toList();
        assertThat(expressions).hasSizeGreaterThan(4);
        return expressions;
    }

    private static Set<String> used(List<String> expressions) {
        Set<String> names = new TreeSet<>();
        for (String expression : expressions) {
            Matcher matcher = NAME.matcher(expression.replaceAll("\"[^\"]*\"", ""));
            while (matcher.find()) {
                names.add(matcher.group());
            }
        }
        return names;
    }

    @Test
    void aPublishedRpcPortLetsEverybodyReadButNotUseTheNodesKeys() throws Exception {
        for (Member member : services.members()) {
            assertThat(callFromOutside(member, "chain.head", Map.of())
                            .at("/result/height")
                            .asLong())
                    .isPositive();
            assertThat(callFromOutside(member, "kv.put", Map.of("key", "k", "value", "v"))
                            .at("/error/code")
                            .asInt())
                    .isEqualTo(-32_007);
        }
    }

    private JsonNode callFromOutside(Member member, String method, Map<String, ?> parameters) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + ComposeProcesses.OUTSIDE + ":" + member.rpc()))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofString(Rpc.body(method, parameters)))
                .build();
        return Rpc.JSON.readTree(
                http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }

    @Test
    void allTargetsAreUp() throws Exception {
        Await.until("all targets to be scraped", this::state, () -> {
            try {
                JsonNode targets = data("/api/v1/targets").path("activeTargets");
                // There are none until Prometheus has read its configuration.
                return targets.size() == 3
                        && targets.findValuesAsString("health").stream().allMatch("up"::equals);
            } catch (IOException e) {
                throw new AssertionError(state(), e);
            }
        });
    }

    @Test
    void everyMetricInTheDashboardAndTheAlertsExists() throws Exception {
        List<String> expressions = new ArrayList<>(dashboard());
        expressions.addAll(alerts());
        Set<String> missing = used(expressions);
        missing.removeIf(name -> name.startsWith("rpc_certificate_")); // these nodes serve no TLS
        missing.removeIf(name -> name.startsWith("webhook_")); // and they have no webhooks
        assertThat(missing).hasSizeGreaterThan(20);
        int[] calls = {0};

        Await.until("the metrics " + missing, () -> "missing: " + missing + "\n" + state(), () -> {
            for (Member member : services.members()) {
                var _ = member.client()
                        .result("kv.put", Map.of("key", member.name() + calls[0]++, "value", "x".repeat(10_000)));
            }
            missing.removeAll(scraped());
            return missing.isEmpty();
        });

        for (String expression : expressions) {
            data("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        }
    }

    /**
     * Waits until no alert is firing or pending. Pending counts too, because most alerts fire only after more time than
     * this test takes. At first some may be pending, because their condition held while the nodes started.
     */
    @Test
    void noAlertIsRaisedOnAHealthyNetwork() throws Exception {
        String finalizing =
                "/api/v1/query?query=" + URLEncoder.encode("changes(finality_height[30s]) > 5", StandardCharsets.UTF_8);
        int[] calls = {0};
        Await.until("all to be well by the alert rules", () -> rules() + "\n" + state(), () -> {
            try {
                var _ = services.members()
                        .get(0)
                        .client()
                        .result("kv.put", Map.of("key", "well-" + calls[0]++, "value", "x"));
                boolean allFinalize = data(finalizing).path("result").size() == 3;
                Map<String, String> states = rules();
                assertThat(states).hasSizeGreaterThan(4);
                return allFinalize && states.values().stream().allMatch("inactive"::equals);
            } catch (IOException e) {
                throw new AssertionError(state(), e);
            }
        });
    }

    /** The state of each alert, except those that report disk space, which depends on the build machine. */
    private Map<String, String> rules() {
        try {
            Map<String, String> states = new TreeMap<>();
            for (JsonNode rule : data("/api/v1/rules").path("groups").path(0).path("rules")) {
                assertThat(rule.path("health").asString()).as("%s", rule).isNotEqualTo("err");
                states.put(rule.path("name").asString(), rule.path("state").asString());
            }
            for (String alert : List.of("DiskFilling", "DiskFullSoon", "RunningOut", "Exhausted")) {
                assertThat(states.remove(alert)).isNotNull();
            }
            return states;
        } catch (IOException e) {
            throw new AssertionError(state(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Test
    void theNoFinalityAlertFiresForAStuckNodeOnly() throws Exception {
        assertRuleTestPasses("story.yml", """
                rule_files: [alerts.yml]
                evaluation_interval: 5s
                tests:
                  - interval: 5s
                    input_series:
                      - series: 'finality_height{instance="well"}'
                        values: '1+5x24'
                      - series: 'finality_height{instance="stuck"}'
                        values: '1+5x6 36x18'
                      - series: 'finality_overdue{instance="stuck"}'
                        values: '0x9 1x15'
                      - series: 'finality_height{instance="long-interval"}'
                        values: '1x24'
                      - series: 'finality_overdue{instance="long-interval"}'
                        values: '0x24'
                    alert_rule_test:
                      - {alertname: NoFinality, eval_time: 0s}
                      - {alertname: NoFinality, eval_time: 5s}
                      - {alertname: NoFinality, eval_time: 50s}
                      - alertname: NoFinality
                        eval_time: 90s
                        exp_alerts:
                          - exp_labels: {severity: critical, instance: stuck}
                            exp_annotations:
                              summary: "stuck has finalized no block for 30 s"
                              description: "Run quorate status, or call consensus.state, to see what the node is waiting for."
                """);
    }

    @Test
    void aRequestRaisesAnAlertFromItsSecondMinuteUntilTheVote() throws Exception {
        assertRuleTestPasses("requests.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'approval_requests_waiting{instance="idle"}', values: 0x4}
                      - {series: 'approval_longest_wait_seconds{instance="idle"}', values: 0x4}
                      - {series: 'approval_requests_waiting{instance="asked"}', values: 0 1 2 0}
                      - {series: 'approval_longest_wait_seconds{instance="asked"}', values: 0 30 90 0}
                    alert_rule_test:
                      - {alertname: RequestWaiting, eval_time: 1m}
                      - alertname: RequestWaiting
                        eval_time: 2m
                        exp_alerts:
                          - exp_labels: {severity: info, instance: asked}
                            exp_annotations:
                              summary: "requests that wait for a vote of the member of asked: 2"
                              description: "Tell the approvers. They see the requests in that node's dashboard, or with quorate approval list --waiting."
                      - {alertname: RequestWaiting, eval_time: 3m}
                """);
    }

    @Test
    void progressThatLeavesSomeOutRaisesAnAlertIfItLasts() throws Exception {
        assertRuleTestPasses("starved.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'health_findings{instance="lasting",code="starved"}', values: 1x5}
                      - {series: 'health_findings{instance="brief",code="starved"}', values: 0x4 1}
                    promql_expr_test:
                      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
                        eval_time: 5m
                        exp_samples:
                          - {labels: '{alertname="PartialProgress",instance="lasting"}', value: 1}
                """);
    }

    @Test
    void everyDisagreementOnVotingRaisesAnAlertButWaitingToJoinDoesNot() throws Exception {
        StringBuilder series =
                new StringBuilder("{series: 'health_findings{instance=\"clone\",code=\"clone\"}', values: 1x6},");
        for (String code : List.of("jailed", "expelled", "voting_off", "left", "not_joined", "next_key", "joining")) {
            series.append("{series: 'health_findings{instance=\"%1$s\",code=\"%1$s\"}', values: 1x6},".formatted(code));
            series.append(
                    "{series: 'consensus_signing{instance=\"%1$s\",reason=\"%1$s\"}', values: 0x6},".formatted(code));
        }
        assertRuleTestPasses("voting.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series: [%s]
                    promql_expr_test:
                      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
                        eval_time: 6m
                        exp_samples:
                          - {labels: '{alertname="ValidatorRemoved",instance="jailed"}', value: 1}
                          - {labels: '{alertname="ValidatorRemoved",instance="expelled"}', value: 1}
                          - {labels: '{alertname="ValidatorDoesNotSign",instance="jailed"}', value: 1}
                          - {labels: '{alertname="ValidatorDoesNotSign",instance="expelled"}', value: 1}
                          - {labels: '{alertname="ValidatorDoesNotSign",instance="voting_off"}', value: 1}
                          - {labels: '{alertname="ValidatorCloned",instance="clone"}', value: 1}
                          - {labels: '{alertname="ValidatorMisconfigured",instance="left"}', value: 1}
                          - {labels: '{alertname="ValidatorMisconfigured",instance="not_joined"}', value: 1}
                          - {labels: '{alertname="ValidatorMisconfigured",instance="next_key"}', value: 1}
                """.formatted(series));
    }

    /** No cause lasts for as long as an alert waits. */
    @Test
    void aChangingCauseDoesNotRestartTheWaitOfAnAlertAndASpareRaisesNone() throws Exception {
        assertRuleTestPasses("causes.yml", """
                rule_files: [alerts.yml]
                evaluation_interval: 20s
                tests:
                  - interval: 20s
                    input_series:
                      - {series: 'consensus_signing{job="q",instance="a",reason="signer_absent"}', values: 0 stale 0 stale 0 stale 0}
                      - {series: 'consensus_signing{job="q",instance="a",reason="signer_slow"}', values: _ 0 stale 0 stale 0 stale}
                      - {series: 'consensus_signing{job="q",instance="spare",reason="signer_busy"}', values: 0x6}
                      - {series: 'health_findings{job="q",instance="b",code="not_joined"}', values: 1x9 0x9}
                      - {series: 'health_findings{job="q",instance="b",code="next_key"}', values: 0x9 1x9}
                    alert_rule_test:
                      - alertname: SignerFails
                        eval_time: 1m
                        exp_alerts:
                          - exp_labels: {severity: critical, job: q, instance: a}
                            exp_annotations:
                              summary: "the validator a gets no signatures: signer_slow"
                              description: "Run quorate diagnose against that node, and read the signer's log. The node resumes by itself."
                      - alertname: ValidatorDoesNotSign
                        eval_time: 2m
                        exp_alerts:
                          - exp_labels: {severity: critical, job: q, instance: a}
                            exp_annotations:
                              summary: "the validator a is not signing: signer_absent"
                              description: "Run quorate diagnose against that node."
                      - alertname: ValidatorMisconfigured
                        eval_time: 5m
                        exp_alerts:
                          - exp_labels: {severity: warning, job: q, instance: b}
                            exp_annotations:
                              summary: "b runs with --validator, but the coming validator sets lack its key: next_key"
                              description: "Run quorate diagnose against that node."
                """);
    }

    @Test
    void theAlertOfAFullDiskNamesTheVolume() throws Exception {
        assertRuleTestPasses("volumes.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'quorate_build_info{instance="a"}', values: 1x5}
                      - {series: 'disk_total_bytes{instance="a",path="/node"}', values: 100x5}
                      - {series: 'disk_free_bytes{instance="a",path="/node"}', values: 90x5}
                      - {series: 'disk_total_bytes{instance="a",path="/node/db"}', values: 100x5}
                      - {series: 'disk_free_bytes{instance="a",path="/node/db"}', values: 5x5}
                    alert_rule_test:
                      - alertname: DiskFilling
                        eval_time: 5m
                        exp_alerts:
                          - exp_labels: {severity: warning, instance: a, path: /node/db}
                            exp_annotations: {summary: "the disk of a that holds /node/db is nearly full"}
                """);
    }

    @Test
    void onlyAWebhookThatKeepsFailingOrLosesAMessageRaisesAnAlert() throws Exception {
        assertRuleTestPasses("webhooks.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'webhook_failing{receiver="dead"}', values: 1x20}
                      - {series: 'webhook_failing{receiver="flaky"}', values: 1x9 0 1x9}
                      - {series: 'webhook_dropped_total{receiver="flaky"}', values: 3x20}
                      - {series: 'webhook_dropped_total{receiver="picky"}', values: 0x9 1x10}
                    promql_expr_test:
                      - expr: count by (alertname, receiver) (ALERTS{alertstate="firing"})
                        eval_time: 20m
                        exp_samples:
                          - {labels: '{alertname="WebhookFailing",receiver="dead"}', value: 1}
                          - {labels: '{alertname="NotificationsDropped",receiver="picky"}', value: 1}
                """);
    }

    @Test
    void eachResourceThatRunsOutRaisesOneAlertEvenIfItsLevelFlaps() throws Exception {
        assertRuleTestPasses("headroom.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'headroom_level{resource="disk"}', values: 0x10}
                      - {series: 'headroom_level{resource="tokens"}', values: 1 1 0x8}
                      - {series: 'headroom_level{resource="kv_keys"}', values: 0x9 1}
                      - {series: 'headroom_level{resource="storage_budget"}', values: 0x6 1 2 2 1}
                    promql_expr_test:
                      - expr: count by (alertname, resource) (ALERTS{alertstate="firing"})
                        eval_time: 10m
                        exp_samples:
                          - {labels: '{alertname="RunningOut",resource="kv_keys"}', value: 1}
                          - {labels: '{alertname="Exhausted",resource="storage_budget"}', value: 1}
                """);
    }

    /** The test's time begins at 0. The certificate "short" lives for a day, and the others for 90 days. */
    @Test
    void certificatesRaiseAlertsNearTheirEndWhileInvalidAndAfterABadRenewal() throws Exception {
        assertRuleTestPasses("certificates.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'rpc_certificate_not_before_seconds{instance="15-days-left"}', values: -6480000x10}
                      - {series: 'rpc_certificate_not_after_seconds{instance="15-days-left"}', values: 1296000x10}
                      - {series: 'rpc_certificate_not_before_seconds{instance="13-days-left"}', values: -6652800x10}
                      - {series: 'rpc_certificate_not_after_seconds{instance="13-days-left"}', values: 1123200x10}
                      - {series: 'rpc_certificate_not_before_seconds{instance="short"}', values: -43200x10}
                      - {series: 'rpc_certificate_not_after_seconds{instance="short"}', values: 43200x10}
                      - {series: 'rpc_certificate_not_before_seconds{instance="expired"}', values: -7776000x10}
                      - {series: 'rpc_certificate_not_after_seconds{instance="expired"}', values: 0x10}
                      - {series: 'rpc_certificate_not_before_seconds{instance="early"}', values: 86400x10}
                      - {series: 'rpc_certificate_not_after_seconds{instance="early"}', values: 7862400x10}
                      - {series: 'rpc_certificate_reload_failed{instance="bad"}', values: 1x10}
                      - {series: 'rpc_certificate_reload_failed{instance="just-now"}', values: 0x8 1 1}
                    promql_expr_test:
                      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
                        eval_time: 10m
                        exp_samples:
                          - {labels: '{alertname="CertificateExpiring",instance="13-days-left"}', value: 1}
                          - {labels: '{alertname="CertificateInvalid",instance="expired"}', value: 1}
                          - {labels: '{alertname="CertificateInvalid",instance="early"}', value: 1}
                          - {labels: '{alertname="CertificateReloadFailed",instance="bad"}', value: 1}
                """);
    }

    @Test
    void promtoolAcceptsTheMetrics() throws Exception {
        for (Member member : services.members()) {
            String metrics = new Rpc(member.metrics()).get("/metrics").body();
            assertThat(metrics).contains("finality_height");

            Programs.Ran ran = Programs.run(
                    directory,
                    metrics,
                    List.of(Programs.require("promtool", INSTALL).toString(), "check", "metrics"));

            assertThat(ran).isEqualTo(new Programs.Ran(0, "", ""));
        }
    }

    @Test
    void promtoolAcceptsTheConfigurationAndRules() throws Exception {
        String promtool = Programs.require("promtool", INSTALL).toString();
        Path files = CONFIG.resolve("prometheus");

        Programs.Ran rules = Programs.run(
                directory,
                "",
                List.of(promtool, "check", "rules", files.resolve("alerts.yml").toString()));
        Programs.Ran config = Programs.run(
                directory,
                "",
                List.of(
                        promtool,
                        "check",
                        "config",
                        files.resolve("prometheus.yml").toString()));

        assertThat(rules.status()).as(rules.toString()).isZero();
        assertThat(config.status()).as(config.toString()).isZero();
        assertThat(rules.out() + config.out()).contains("SUCCESS").doesNotContain("FAILED");
    }

    @Test
    void thePanelsForUpSigningAndTransactionsShowEveryNode() throws Exception {
        int[] calls = {0};
        for (String panel : List.of("Up", "Signing", "Transactions finalized")) {
            String query = URLEncoder.encode(firstQueryOf(panel) + " > 0", StandardCharsets.UTF_8);
            Await.until("three lines in the panel " + panel, this::state, () -> {
                var _ = services.members()
                        .get(0)
                        .client()
                        .result("kv.put", Map.of("key", "panel-" + calls[0]++, "value", "x"));
                try {
                    return data("/api/v1/query?query=" + query).path("result").size() == 3;
                } catch (IOException e) {
                    throw new AssertionError(state(), e);
                }
            });
        }
    }

    /** Several panels are empty on a healthy network, so this test does harm, and runs last. */
    @Test
    @Order(Integer.MAX_VALUE)
    void everyQueryOfTheDashboardReturnsData() throws Exception {
        Instant start = Instant.now();
        Member alice = services.members().get(0);
        Member bob = services.members().get(1);
        Member charlie = services.members().get(2);
        // The chain stands still for more than ten seconds, and charlie then misses votes and turns.
        services.signal("STOP", bob);
        services.signal("STOP", charlie);
        awaitData(start, List.of("finality_height == finality_height offset 12s"), () -> {});
        services.signal("CONT", bob);
        awaitData(start, List.of(firstQueryOf("Missed votes"), firstQueryOf("Views skipped")), () -> {});
        services.restartAsOpenNode(charlie);
        awaitData(Instant.now(), List.of("consensus_signing{reason=\"voting_off\"}"), () -> {});
        try (RudePeer peer = new RudePeer(charlie)) {
            awaitData(start, List.of(firstQueryOf("Messages dropped")), () -> peer.sendVotesOf(epochOf(charlie) + 2));
            awaitData(start, List.of(firstQueryOf("Faults of peers")), () -> peer.sendVotesOf(epochOf(charlie)));
        }

        int[] calls = {0};
        awaitData(start, dashboard(), () -> {
            Map<String, String> put = Map.of("key", "query-" + calls[0]++, "value", "x".repeat(10_000));
            var _ = alice.client().answer("kv.put", put);
            var _ = alice.client().answer("kv.get", Map.of("key", "absent"));
            var refused = alice.client().with(Optional.of("wrong")).post(Rpc.body("chain.head", Map.of()));
        });

        assertThat(values("job", "quorate_build_info")).containsExactly("quorate");
        assertThat(values("instance", "up{job=\"quorate\"}")).hasSize(3);
    }

    private static long epochOf(Member node) throws InterruptedException {
        return node.client()
                .result("consensus.state", Map.of())
                .required("epoch")
                .asLong();
    }

    private interface Activity {
        void run() throws IOException, InterruptedException;
    }

    /** Repeats the activity until each query has had a number as its result, at some time since the start. */
    private void awaitData(Instant start, List<String> queries, Activity activity) throws InterruptedException {
        Set<String> empty = new TreeSet<>(queries);
        Await.until("data", () -> "none for " + String.join("\n", empty) + "\n" + state(), () -> {
            try {
                activity.run();
                for (String query : List.copyOf(empty)) {
                    if (hasData(query, start)) {
                        empty.remove(query);
                    }
                }
                return empty.isEmpty();
            } catch (IOException e) {
                throw new AssertionError(state(), e);
            }
        });
    }

    private boolean hasData(String query, Instant start) throws IOException, InterruptedException {
        JsonNode lines = data("/api/v1/query_range?step=1&start=" + start + "&end=" + Instant.now() + "&query="
                + URLEncoder.encode(query, StandardCharsets.UTF_8));
        return lines.findValues("values").stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(point -> !point.path(1).asString().equals("NaN"));
    }

    /** What Grafana offers for a variable that is defined by {@code label_values}. */
    private List<String> values(String label, String series) throws IOException, InterruptedException {
        return data("/api/v1/label/" + label + "/values?match%5B%5D="
                        + URLEncoder.encode(series, StandardCharsets.UTF_8))
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /** Two nodes see the same failures of dave, and the disk of one of them is slow. */
    @Test
    void panelsCountAnEventOnceAndNameTheSlowDisk() throws Exception {
        assertRuleTestPasses("panels.yml", """
                tests:
                  - interval: 15s
                    input_series:
                      - {series: 'consensus_vote_missing_total{job="quorate",instance="a",validator="dave"}', values: 0+15x8}
                      - {series: 'consensus_vote_missing_total{job="quorate",instance="b",validator="dave"}', values: 0+15x8}
                      - {series: 'consensus_skipped_views_total{job="quorate",instance="a",leader="dave"}', values: 0+15x8}
                      - {series: 'consensus_skipped_views_total{job="quorate",instance="b",leader="dave"}', values: 0+15x8}
                      - {series: 'storage_sync_seconds_bucket{job="quorate",instance="a",le="1"}', values: 0+15x8}
                      - {series: 'storage_sync_seconds_bucket{job="quorate",instance="a",le="5"}', values: 0+15x8}
                      - {series: 'storage_sync_seconds_bucket{job="quorate",instance="a",le="+Inf"}', values: 0+15x8}
                      - {series: 'storage_sync_seconds_bucket{job="quorate",instance="b",le="1"}', values: 0x8}
                      - {series: 'storage_sync_seconds_bucket{job="quorate",instance="b",le="5"}', values: 0+15x8}
                      - {series: 'storage_sync_seconds_bucket{job="quorate",instance="b",le="+Inf"}', values: 0+15x8}
                    promql_expr_test:
                      - {expr: 'round(%s)', eval_time: 2m, exp_samples: [{labels: '{validator="dave"}', value: 60}]}
                      - {expr: 'round(%s)', eval_time: 2m, exp_samples: [{labels: '{leader="dave"}', value: 60}]}
                      - expr: '%s'
                        eval_time: 2m
                        exp_samples: [{labels: '{instance="a"}', value: 0.5}, {labels: '{instance="b"}', value: 3}]
                """.formatted(
                        firstQueryOf("Missed votes"), firstQueryOf("Views skipped"), firstQueryOf("Storage sync")));
    }

    /**
     * One disk is nearly full. The other has lost space quickly, but only for minutes. A third belongs to another
     * program. What two nodes report about one validator is one alert.
     */
    @Test
    void alertsNameASilencedValidatorAFullDiskAndAWrongClock() throws Exception {
        assertRuleTestPasses("faults.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'consensus_signing{instance="a"}', values: 1x10}
                      - {series: 'consensus_signing{instance="b",reason="silenced"}', values: 0x10}
                      - {series: 'consensus_signing{instance="c",reason="signer_slow"}', values: _x9 0 0}
                      - {series: 'consensus_validator_silence_seconds{instance="a",validator="b"}', values: 0+60x10}
                      - {series: 'consensus_validator_silence_seconds{instance="c",validator="b"}', values: 0+60x10}
                      - {series: 'byzantine_nodes_detected_total{instance="a",reason="Collusion"}', values: 0x7 1 1 1}
                      - {series: 'byzantine_nodes_detected_total{instance="c",reason="Collusion"}', values: 0x7 1 1 1}
                      - {series: 'quorate_build_info{instance="a"}', values: 1x10}
                      - {series: 'quorate_build_info{instance="b"}', values: 1x10}
                      - {series: 'disk_total_bytes{instance="shop"}', values: 100x10}
                      - {series: 'disk_free_bytes{instance="shop"}', values: 5x10}
                      - {series: 'disk_total_bytes{instance="a"}', values: 100x10}
                      - {series: 'disk_total_bytes{instance="b"}', values: 100x10}
                      - {series: 'disk_free_bytes{instance="a"}', values: 39-1x10}
                      - {series: 'disk_free_bytes{instance="b"}', values: 5x10}
                      - {series: 'validator_clock_offset_seconds{instance="a",validator="b"}', values: 5x10}
                      - {series: 'storage_damaged_files{instance="a"}', values: 0x10}
                      - {series: 'storage_damaged_files{instance="b"}', values: 1x10}
                      - {series: 'storage_stall_seconds{instance="a"}', values: 0x7 20 0 0}
                      - {series: 'storage_stall_seconds{instance="b"}', values: 20 0x9}
                    promql_expr_test:
                      - expr: count by (alertname, instance, validator, reason) (ALERTS{alertstate="firing"})
                        eval_time: 10m
                        exp_samples:
                          - {labels: '{alertname="ValidatorDoesNotSign",instance="b"}', value: 1}
                          - {labels: '{alertname="SignerFails",instance="c"}', value: 1}
                          - {labels: '{alertname="ValidatorMissing",validator="b"}', value: 1}
                          - {labels: '{alertname="EvidenceSeen",reason="Collusion"}', value: 1}
                          - {labels: '{alertname="DatabaseDamaged",instance="b"}', value: 1}
                          - {labels: '{alertname="DiskStalled",instance="a"}', value: 1}
                          - {labels: '{alertname="DiskFilling",instance="b"}', value: 1}
                          - {labels: '{alertname="ValidatorClockDrift",validator="b"}', value: 1}
                """);
    }

    @Test
    void aDiskThatWillBeFullWithinAWeekIsAnnouncedAfterAnHour() throws Exception {
        assertRuleTestPasses("forecast.yml", """
                rule_files: [alerts.yml]
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'storage_time_to_full_seconds{instance="filling"}', values: 600000-60x70}
                      - {series: 'storage_time_to_full_seconds{instance="slow"}', values: 700000-60x70}
                      - {series: 'storage_time_to_full_seconds{instance="burst"}', values: 700000x20 3600x49}
                    promql_expr_test:
                      - expr: count by (instance) (ALERTS{alertname="DiskFullSoon",alertstate="firing"})
                        eval_time: 70m
                        exp_samples:
                          - {labels: '{instance="filling"}', value: 1}
                """);
    }

    /** Runs a unit test in the format of {@code promtool test rules}, from a file next to alerts.yml. */
    private void assertRuleTestPasses(String file, String content) throws Exception {
        String promtool = Programs.require("promtool", INSTALL).toString();
        Path ruleTest = Files.writeString(directory.resolve(file), content);

        Programs.Ran ran = Programs.run(directory, "", List.of(promtool, "test", "rules", ruleTest.toString()));

        assertThat(ran.status()).as(ran.toString()).isZero();
    }
}
