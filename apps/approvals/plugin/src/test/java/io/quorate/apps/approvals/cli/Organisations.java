package io.quorate.apps.approvals.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The people of one test, and their own policy on a shared chain. Any two of alice/ann, bob/ben and charlie/cleo
 * approve a request or an amendment, and alice/ci requests. DIR has the files app.tar.gz and other/app.tar.gz.
 */
final class Organisations {
    static final String FILE = " --file DIR/app.tar.gz";

    final InProcessCluster cluster;
    final Path directory;
    final String policy = "alice/" + UUID.randomUUID();
    final User ci;
    final User ann;
    final User ben;
    final User cleo;
    final String pin;

    /** @param options further options of {@code policy create} */
    Organisations(InProcessCluster cluster, Path directory, String options) throws IOException {
        this.cluster = cluster;
        this.directory = directory;
        Files.writeString(directory.resolve("app.tar.gz"), "the release");
        Files.writeString(Files.createDirectory(directory.resolve("other")).resolve("app.tar.gz"), "a back door");
        ci = user("alice", "ci");
        ann = user("alice", "ann");
        ben = user("bob", "ben");
        cleo = user("charlie", "cleo");
        user("alice", "ann-spare");
        pin = lastWord(ci.output("policy create --name " + policy + " --min-groups 2 --requester alice/ci=" + key("ci")
                + " --person alice/ann=" + key("ann") + " --person bob/ben=" + key("ben") + " --person charlie/cleo="
                + key("cleo") + options));
        List.of(ci, ann, ben, cleo).forEach(user -> user.pin(pin));
    }

    static InProcessCluster.Builder cluster(Path directory) {
        return InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie", "dave")
                .production();
    }

    static String key(String name) {
        return "DIR/keystore/" + name + ".json";
    }

    static String lastWord(String output) {
        return output.strip().replaceFirst("(?s).*\\s", "");
    }

    private User user(String member, String name) {
        return new User(cluster, member, directory)
                .withKey(name, cluster.genesis().scheme());
    }

    /** Somebody with a new key, who knows the first pin. */
    User newcomer(String member, String name) {
        return user(member, name).pin(pin);
    }

    void request(String name, User... approving) {
        ci.output("request " + name + FILE);
        approve(name, approving);
    }

    void approve(String name, User... approving) {
        for (User user : approving) {
            user.output("approve " + name + FILE + " --yes");
        }
    }

    /** Has an amendment take effect, and returns the new pin. */
    String amend(String changes, User... approving) {
        String name = "change-" + UUID.randomUUID();
        approving[0].output("policy amend --name " + name + " " + changes);
        String last = "";
        for (User user : approving) {
            last = user.output("approve --amendment " + name);
        }
        assertThat(last).contains("IN_EFFECT");
        return lastWord(last);
    }

    /** Runs the gate once. */
    CommandResult gate(String name, String options) {
        return ci.run("gate " + name + FILE + " --timeout 0s" + options, "");
    }

    /** Fetches a receipt, and verifies it. */
    CommandResult verify(String name, String options) {
        ci.output("receipt --request " + name + " --out DIR/receipt");
        return ci.run("verify DIR/receipt --request " + name + options, "");
    }
}
