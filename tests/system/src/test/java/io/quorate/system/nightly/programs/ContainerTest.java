package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.system.support.Member;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** containers.md, In a container: real processes among mounts of their own. */
class ContainerTest {
    @TempDir
    private Path directory = Path.of("");

    /**
     * Runs lines in which {@code node} runs a validator until its first block, with {@code tmp} for temporary files.
     */
    private Programs.Ran contained(String lines) throws Exception {
        Files.writeString(directory.resolve("contained.sh"), """
                mkdir base tmp
                export JDK_JAVA_OPTIONS=-Djava.io.tmpdir=$PWD/tmp
                node() { quorate --chain dev --base-path base --port 0 --rpc-port 0 --halt-height 1 "$@"; }
                """ + lines);
        Programs.Ran ran = Shell.in(directory).run("unshare -rm true || exit 77; unshare -rm bash -eu contained.sh");
        Assumptions.assumeTrue(ran.status() != 77, "this machine gives no mounts of its own to a process");
        return new Programs.Ran(ran.status(), ran.out(), ran.err().replaceAll("(?m)^.*Picked up.*\n", ""));
    }

    @Test
    void aNodeNeedsToWriteNeitherTmpNorItsKeystore() throws Exception {
        Programs.Ran ran =
                contained("""
                mkdir base/keystore base/lost+found
                mount -t tmpfs -o ro none tmp
                mount -t tmpfs -o ro none base/keystore
                node --bootnodes OWN
                quorate verify --base-path base --chain dev
                """.replace("OWN", Member.of(DevelopmentKeys.ALICE).address()));

        assertThat(ran.status()).as(ran.toString()).isZero();
        assertThat(ran.out()).contains("native libraries do not load from", "has this node's own key");
    }

    @Test
    void eitherTheBasePathOrTmpMustAllowExecution() throws Exception {
        Programs.Ran ran = contained("""
                mount -t tmpfs -o noexec none base
                node
                mount -t tmpfs -o noexec none tmp
                node
                """);

        assertThat(ran.out()).contains("stopping at the configured height");
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
        assertThat(ran.err())
                .hasLineCount(1)
                .startsWith("quorate: the database library")
                .contains("without noexec");
        assertThat(ran.status()).isEqualTo(1);
    }

    /** Java calls the home of such a user "?". */
    @Test
    void aUserWithoutAPasswdEntryAndWithoutHomeIsToldWhatToSet() throws Exception {
        Programs.Ran ran = Shell.in(directory).run("""
                export _JAVA_OPTIONS='-Duser.home=?' XDG_DATA_HOME=
                env -u HOME quorate --chain dev --print-config
                """);

        assertThat(ran.err()).contains("quorate: this user has no home directory: set HOME");
    }

    /** The node waits at a pipe for its settings, so the signal comes at a known moment. */
    @Test
    void sigtermBeforeTheSettingsAreReadExitsWithZero() throws Exception {
        Programs.Ran ran = Shell.in(directory).run("""
                mkfifo node.toml
                quorate --config node.toml &
                exec 3>node.toml
                kill $!
                wait $!
                """);

        assertThat(ran.status()).as(ran.toString()).isZero();
    }

    @Test
    void sigtermWhileTheKeysAreReadExitsWithZero() throws Exception {
        Programs.Ran ran = Shell.in(directory).run("""
                mkfifo -m 600 secret
                quorate --chain dev --base-path base --port 0 --rpc-port 0 --passphrase-file secret &
                exec 3>secret
                kill $!
                wait $!
                """);

        assertThat(ran.status()).as(ran.toString()).isZero();
    }
}
