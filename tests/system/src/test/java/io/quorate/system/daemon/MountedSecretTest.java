package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Containers often get secrets as files that everybody can read, on a read-only file system where the mode cannot be
 * changed.
 */
class MountedSecretTest {
    @Test
    void aPassphraseFileThatOthersCanReadIsAcceptedOnlyOnAReadOnlyMount(@TempDir Path directory) throws Exception {
        Path unshare = Programs.require("unshare", "apt-get install util-linux");
        String generate = "quorate key generate --purpose node --base-path base --passphrase-file secrets/passphrase";

        Programs.Ran ran = Shell.in(directory)
                .run("""
                mkdir secrets
                UNSHARE -rm true || exit 77
                UNSHARE -rm bash -euc '
                  mount -t tmpfs none secrets
                  echo correct horse >secrets/passphrase
                  chmod 444 secrets/passphrase
                  GENERATE || echo refused
                  mount -o remount,ro secrets
                  GENERATE'
                """.replace("UNSHARE", unshare.toString()).replace("GENERATE", generate));

        Assumptions.assumeTrue(ran.status() != 77, "this machine gives no mounts of its own to a process");
        assertThat(ran.status()).as(ran.toString()).isZero();
        assertThat(ran.out()).startsWith("refused\nnode key node: ");
        assertThat(ran.err())
                .contains("secrets/passphrase: it is open to others")
                .hasLineCount(1);
    }
}
