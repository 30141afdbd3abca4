package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.crypto.keystore.DevelopmentKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs the validators of one chain as processes on this machine. The first is the bootnode of the others. */
final class TestNetwork implements AutoCloseable {
    private final Path directory;
    private final String chain;
    private final List<Member> members;
    private final Map<Member, NodeProcess> running = new ConcurrentHashMap<>();
    private final Map<Member, Rpc> clients = new ConcurrentHashMap<>();
    private final Map<Member, List<String>> launchers = new ConcurrentHashMap<>();

    TestNetwork(Path directory, String chain, DevelopmentKeys... keys) {
        this.directory = directory;
        this.chain = chain;
        this.members = Stream.of(keys).map(Member::of).toList();
    }

    /** All validators, whether they run or not. */
    List<Member> members() {
        return members;
    }

    Member member(DevelopmentKeys keys) {
        return members.stream()
                .filter(member -> member.keys() == keys)
                .findFirst()
                .orElseThrow();
    }

    NodeProcess process(Member member) {
        NodeProcess process = running.get(member);
        if (process == null) {
            throw new IllegalStateException(member.name() + " was not started");
        }
        return process;
    }

    Rpc client(Member member) {
        return clients.computeIfAbsent(member, Member::client);
    }

    /** From now on a validator starts through a program that replaces itself by the node, such as {@code env}. */
    void launchThrough(Member member, List<String> launcher) {
        launchers.put(member, launcher);
    }

    /** Starts a validator on the loopback interface with its own metrics port. Does not wait until it answers. */
    void start(Member member) throws IOException {
        start(member, List.of("--listen-addr", "127.0.0.1", "--prometheus-port", String.valueOf(member.metrics())));
    }

    /** Starts a validator with the documented command line and these additional options. */
    void start(Member member, List<String> more) throws IOException {
        List<String> words = new ArrayList<>(
                member.words(chain, directory.resolve(member.name()).toString()));
        Member bootnode = members.get(0);
        if (!member.equals(bootnode)) {
            words.addAll(List.of("--bootnodes", bootnode.address()));
        }
        words.addAll(more);
        startExactly(member, words);
    }

    /** Starts a validator with this whole command line, which must name the member's ports. */
    void startExactly(Member member, List<String> words) throws IOException {
        running.put(
                member,
                NodeProcess.start(
                        launchers.getOrDefault(member, List.of()), directory, member.name(), ChildJava.MAIN, words));
    }

    /** Starts a Byzantine validator with the member's keys, which behaves like a character of the simulator. */
    void startByzantine(Member member, String character) throws IOException {
        running.put(
                member,
                NodeProcess.start(
                        directory,
                        member.name(),
                        ByzantineNode.class.getName(),
                        List.of(
                                character,
                                member.name(),
                                chain,
                                String.valueOf(member.peers()),
                                directory.resolve(member.name()).toString(),
                                members.get(0).address())));
    }

    void startAll() throws IOException, InterruptedException {
        for (Member member : members) {
            start(member);
        }
        for (Member member : members) {
            awaitAnswer(member);
        }
    }

    /** Waits until the validator answers calls. */
    void awaitAnswer(Member member) throws InterruptedException {
        Await.until(member.name() + " to answer", this::toString, () -> {
            assertThat(process(member).isAlive()).as(this::toString).isTrue();
            try {
                return client(member).answer("chain.head", Map.of()).has("result");
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** Waits until the validator answers this path with this status. */
    void awaitStatus(Member member, String path, int status) throws InterruptedException {
        Await.until(path + " of " + member.name() + " to be " + status, this::toString, () -> {
            try {
                return client(member).get(path).status() == status;
            } catch (IOException e) {
                throw new AssertionError(toString(), e);
            }
        });
    }

    /** Waits until each validator is connected to all others. */
    void awaitAllConnected() throws InterruptedException {
        for (Member member : members) {
            Await.until(member.name() + " to be connected to all", this::toString, () -> {
                JsonNode peers = client(member).result("net.peers", Map.of());
                return (peers.isArray() ? peers : peers.path("peers")).size() == members.size() - 1;
            });
        }
    }

    /** Height of the validator's highest final block. */
    long height(Member member) throws InterruptedException {
        return client(member).result("chain.head", Map.of()).path("height").asLong(-1);
    }

    void awaitHeight(Member member, long height) throws InterruptedException {
        Await.until(member.name() + " to reach height " + height, this::toString, () -> height(member) >= height);
    }

    void awaitEpoch(Member member, long epoch) throws InterruptedException {
        Await.until(
                member.name() + " to be in epoch " + epoch,
                this::toString,
                () -> client(member)
                                .result("chain.head", Map.of())
                                .path("epoch")
                                .asLong()
                        >= epoch);
    }

    /** Fails if any of these validators differs in a block or state up to this height. */
    void assertSameChain(long height, List<Member> compared) throws InterruptedException {
        List<String> expected = blocks(compared.get(0), height);
        for (Member member : compared) {
            List<String> found = blocks(member, height);
            for (int h = 0; h <= height; h++) {
                assertThat(found.get(h))
                        .as(
                                "block %s of %s, against %s's",
                                h, member.name(), compared.get(0).name())
                        .isEqualTo(expected.get(h));
            }
        }
    }

    /** Block id and state root at each height. */
    private List<String> blocks(Member member, long height) throws InterruptedException {
        List<String> texts = new ArrayList<>();
        List<Map<String, Long>> heights = LongStream.rangeClosed(0, height)
                .mapToObj(h -> Map.of("height", h))
                .toList();
        for (JsonNode block : client(member).results("chain.block", heights)) {
            assertThat(block.path("id").asText()).hasSize(64);
            assertThat(block.path("stateRoot").asText()).hasSize(64);
            texts.add(block.path("id").asText() + " with state "
                    + block.path("stateRoot").asText());
        }
        return texts;
    }

    /** For failure messages: the last output of each process. */
    @Override
    public String toString() {
        return running.entrySet().stream()
                .map(entry -> "== " + entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        running.values().forEach(NodeProcess::close);
    }
}
