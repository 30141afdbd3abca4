package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.system.support.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * containers.md: the checked-in compose file and that of {@code quorate testnet}. {@link PrometheusTest} runs the
 * first.
 */
class ComposeFileTest {
    private static final String VALIDATE = """
            if docker compose version >/dev/null 2>&1; then compose='docker compose'; else compose=docker-compose; fi
            $compose -f "$0" config --quiet
            """;

    private static Path generated = Path.of("");

    @BeforeAll
    static void generate(@TempDir Path directory) {
        Path net = directory.resolve("net");
        CommandResult result = CommandResult.of("testnet", "--validators", "4", "--out", net.toString());
        assertThat(result.status()).as(result.toString()).isZero();
        generated = net.resolve("compose.yaml");
    }

    @Test
    void composeAcceptsBothFiles(@TempDir Path directory) throws Exception {
        for (Path file : List.of(ComposeService.FILE, generated)) {
            Programs.Ran ran = Programs.run(directory, "", List.of("/bin/sh", "-c", VALIDATE, file.toString()));

            assertThat(ran.status())
                    .as("%s (needs apt-get install docker-compose): %s", file, ran)
                    .isZero();
        }
    }

    @Test
    void portsArePublishedOnLoopbackOnly() throws IOException {
        for (Path file : List.of(ComposeService.FILE, generated)) {
            assertThat(ComposeService.allIn(file))
                    .flatMap(ComposeService::ports)
                    .isNotEmpty()
                    .doesNotHaveDuplicates()
                    .allMatch(port -> port.startsWith("127.0.0.1:"));
        }
    }

    /** Docker starts only containers with unless-stopped or always when its daemon starts. */
    @Test
    void everyContainerReturnsAfterAReboot() throws IOException {
        for (Path file : List.of(ComposeService.FILE, generated)) {
            assertThat(ComposeService.allIn(file))
                    .extracting(service -> service.definition().path("restart").asString())
                    .containsOnly("unless-stopped");
        }
        assertThat(Files.readAllLines(Path.of("../../docs/operate/containers.md")))
                .filteredOn(line -> line.startsWith("docker run -d"))
                .isNotEmpty()
                .allMatch(line -> line.contains("--restart unless-stopped"));
    }

    @Test
    void prometheusScrapesThePortsThatATestnetPublishes() throws IOException {
        List<String> published = ComposeService.allIn(generated).stream()
                .flatMap(service -> service.ports().stream())
                .filter(port -> port.endsWith(":9615"))
                .map(port -> port.substring(0, port.lastIndexOf(':')))
                .toList();

        assertThat(published)
                .hasSize(4)
                .isEqualTo(targets(generated.resolveSibling("targets.yml")))
                .containsAll(targets(Path.of("../../config/prometheus/targets.yml")));
    }

    @Test
    void eachValidatorKeepsItsBasePathInAVolumeOfItsOwn() throws IOException {
        for (String name : List.of("alice", "bob", "charlie")) {
            assertThat(ComposeService.named(name).settings().storage().basePath())
                    .isEqualTo(Path.of("/var/lib/quorate"));
            assertThat(ComposeService.named(name).mounts()).containsEntry("/var/lib/quorate", name);
        }
    }

    /** Without a limit, each node would size itself as if the machine were shared by only a few. */
    @Test
    void eachValidatorHasAMemoryLimitAndAcceptsCallsByTheNameOfItsService() throws IOException {
        for (String name : List.of("alice", "bob", "charlie")) {
            ComposeService service = ComposeService.named(name);
            assertThat(service.definition().path("mem_limit").asString()).isEqualTo("1g");
            assertThat(service.settings().rpc().hosts()).contains(name);
        }
        assertThat(ComposeService.allIn(generated)).hasSize(4).allSatisfy(service -> {
            assertThat(service.definition().path("mem_limit").asString()).isEqualTo("1g");
            assertThat(service.settings().rpc().hosts()).containsExactly(service.name());
        });
    }

    @Test
    void grafanaIsGivenThePrometheusServiceAndTheDashboard() throws IOException {
        URI source = URI.create(grafanaFile("/etc/grafana/provisioning/datasources/quorate.yml")
                .at("/datasources/0/url")
                .asString());
        String dashboards = grafanaFile("/etc/grafana/provisioning/dashboards/quorate.yml")
                .at("/providers/0/options/path")
                .asString();

        assertThat(ComposeService.named(source.getHost()).ports())
                .anyMatch(port -> port.endsWith(":" + source.getPort()));
        assertThat(grafanaFile(dashboards + "/quorate.json").path("uid").asString())
                .isEqualTo("quorate");
    }

    private static JsonNode grafanaFile(String path) throws IOException {
        ComposeService grafana = ComposeService.named("grafana");
        assertThat(grafana.mounts()).containsKey(path);
        return ComposeService.yaml(
                ComposeService.FILE.resolveSibling(grafana.mounts().get(path)));
    }

    private static List<String> targets(Path file) throws IOException {
        return ComposeService.yaml(file)
                .requiredAt("/0/targets")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }
}
