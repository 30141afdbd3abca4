package io.quorate.system.nightly.programs;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Image;
import io.quorate.system.support.Member;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs the services of compose.yaml as plain processes, with their own commands, variables and mounted files. It
 * replaces what a container engine would give them: a directory stands for each file system, and free ports for each
 * host. Java is limited to the modules of the image's runtime.
 */
final class ComposeProcesses implements AutoCloseable {
    /** Like the address of a container, this one does not reach a server that listens on 127.0.0.1 only. */
    static final String OUTSIDE = "127.0.0.2";

    private static final String VALIDATOR = "--validator";

    private final List<Member> members = List.of(Member.of(ALICE), Member.of(BOB), Member.of(CHARLIE));
    private final Map<String, NodeProcess> nodes = new TreeMap<>();
    private Path directory = Path.of("");

    List<Member> members() {
        return members;
    }

    /** Starts the validators, and waits until they are healthy. */
    void startValidators(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        for (Member member : members) {
            start(member, VALIDATOR);
        }
        for (Member member : members) {
            await(member, "/health");
        }
    }

    /** Kills a validator, and starts it again as a full node that accepts the public. */
    void restartAsOpenNode(Member member) throws IOException, InterruptedException {
        nodes.get(member.name()).kill();
        start(member, "--peers=open");
        await(member, "/live");
    }

    /** Sends a validator a signal, such as {@code STOP}. */
    void signal(String signal, Member member) throws IOException, InterruptedException {
        String kill = "kill -" + signal + " " + nodes.get(member.name()).pid();
        assertThat(Programs.run(directory, "", List.of("bash", "-c", kill)).status())
                .isZero();
    }

    private void start(Member member, String role) throws IOException {
        ComposeService service = ComposeService.named(member.name());
        List<String> launcher = new ArrayList<>(List.of("/usr/bin/env"));
        launcher.addAll(service.environment());
        launcher.addAll(List.of(
                "JDK_JAVA_OPTIONS=--limit-modules=" + String.join(",", Image.javaModules()),
                "QUORATE_BASE_PATH=" + directory.resolve(member.name()),
                "QUORATE_PORT=" + member.peers(),
                "QUORATE_RPC_PORT=" + member.rpc(),
                "QUORATE_PROMETHEUS_PORT=" + member.metrics()));
        List<String> words = new ArrayList<>(service.command());
        words.replaceAll(this::withLocalAddresses);
        words.add("--exit-with-parent");
        words.set(words.indexOf(VALIDATOR), role);
        nodes.put(member.name(), NodeProcess.start(launcher, directory, member.name(), ChildJava.MAIN, words));
    }

    private void await(Member member, String probe) throws InterruptedException {
        Await.until(probe + " of " + member.name(), this::toString, () -> {
            try {
                return member.client().get(probe).status() == 200;
            } catch (IOException e) {
                return false;
            }
        });
    }

    /**
     * Puts the files of Prometheus below this root, and returns its arguments. It scrapes each second, to save time.
     */
    List<String> preparePrometheus(Path root) throws IOException {
        ComposeService service = ComposeService.named("prometheus");
        for (Map.Entry<String, String> mount : service.mounts().entrySet()) {
            if (mount.getValue().startsWith("./")) {
                String text = Files.readString(ComposeService.FILE.resolveSibling(mount.getValue()));
                Path target = Path.of(root + mount.getKey());
                Files.createDirectories(target.getParent());
                Files.writeString(target, withLocalAddresses(text).replace("_interval: 5s", "_interval: 1s"));
            }
        }
        return service.command().stream()
                .map(word -> word.replace("=/", "=" + root + "/"))
                .toList();
    }

    private String withLocalAddresses(String text) {
        String local = text;
        for (Member member : members) {
            local = local.replace("/dns4/" + member.name() + "/tcp/30333", "/dns4/localhost/tcp/" + member.peers())
                    .replace(member.name() + ":9615", OUTSIDE + ":" + member.metrics());
        }
        return local;
    }

    @Override
    public void close() {
        nodes.values().forEach(NodeProcess::close);
    }

    @Override
    public String toString() {
        return nodes.toString();
    }
}
