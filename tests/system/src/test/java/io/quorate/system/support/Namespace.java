package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A Linux network namespace without a name and without a link to this machine's network. A process holds it, which ends
 * with this one. So even a test that is killed leaves nothing behind.
 */
public record Namespace(Path directory, Process holder) implements AutoCloseable {
    /** Skips the test if this machine can't make namespaces with a firewall. */
    public static void orSkip(Path directory) throws IOException, InterruptedException {
        for (String program : List.of("ip", "nft", "unshare", "nsenter", "curl")) {
            Programs.require(program, "apt-get install iproute2 nftables util-linux curl, and run as root");
        }
        Programs.Ran tried = Programs.run(directory, "", List.of("unshare", "--net", "nft", "add table ip tried"));
        if (tried.status() != 0) {
            Assumptions.abort(
                    "network namespaces with nftables need root: " + tried.err().strip());
        }
    }

    public static Namespace create(Path directory) throws IOException {
        Process holder =
                new ProcessBuilder("unshare", "--net", "sh", "-ec", "ip link set lo up; echo; exec cat").start();
        // Before this line the process may still be in this machine's network.
        assertThat(holder.getInputStream().read()).as("the namespace exists").isEqualTo('\n');
        return new Namespace(directory, holder);
    }

    /** The words before a command that is to run here. */
    public List<String> launcher() {
        return List.of("nsenter", "--net", "--target", Long.toString(holder.pid()));
    }

    /** Runs lines of a shell here, which must succeed, and returns their output. */
    public String run(String lines) throws InterruptedException {
        try {
            Programs.Ran ran = Programs.run(
                    directory,
                    "",
                    Stream.concat(launcher().stream(), Stream.of("sh", "-ec", lines))
                            .toList());
            assertThat(ran.status()).as("%s: %s", lines, ran).isZero();
            return ran.out();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Lays a cable from a new interface here to the interface {@code eth0} of another namespace, which gets an address.
     */
    public void connect(String port, Namespace other, String address) throws InterruptedException {
        run("ip link add name " + port + " up type veth peer name eth0 netns " + other.holder.pid());
        other.run("ip address add " + address + "/24 dev eth0; ip link set eth0 up");
    }

    /** Adds a rule to the firewall, at the hook {@code input}, {@code output} or {@code forward}. */
    public void filter(String hook, String rule) throws InterruptedException {
        rule("filter", hook, rule);
    }

    /** Adds a rule that translates addresses, at the hook {@code prerouting} or {@code postrouting}. */
    public void translate(String hook, String rule) throws InterruptedException {
        rule("nat", hook, rule);
    }

    private void rule(String type, String hook, String rule) throws InterruptedException {
        run("nft 'table ip test { chain " + hook + " { type " + type + " hook " + hook + " priority 0; " + rule
                + "; }; }'");
    }

    /** The number of packets that rules with a counter have met. */
    public long counted() throws InterruptedException {
        return Pattern.compile("packets (\\d+)")
                .matcher(run("nft list ruleset"))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }

    @Override
    public void close() {
        holder.destroyForcibly();
    }
}
