package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * All four validators lose power under load. Unlike a kill, that also discards what they have written but not synced.
 */
@EnabledOnOs(OS.LINUX)
class PowerLossTest extends CrashFixture {
    private static final int CLIENTS_PER_NODE = 2;
    private static final int CLIENT_PAUSE_MS = 20;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void validatorsThatLosePowerLoseNoAcknowledgedWriteAndNeverEquivocate() throws Exception {
        try (LoopDisks disks = LoopDisks.createOrSkip(directory)) {
            prepare("a power loss");
            for (MemberProcess member : members) {
                disks.moveToNewDisk(cluster.basePath(member.name()));
            }
            startAll();
            startClients(CLIENTS_PER_NODE, CLIENT_PAUSE_MS);
            awaitMore(300);

            for (MemberProcess member : members) {
                Files.writeString(controlFile(member), "never synced");
            }
            disks.cutPower();
            members.forEach(MemberProcess::close);
            disks.remount();

            for (MemberProcess member : members) {
                // The sync of another file may have made the name durable, but not the content.
                assertThat(controlFile(member))
                        .satisfiesAnyOf(
                                file -> assertThat(file).doesNotExist(),
                                file -> assertThat(file).isEmptyFile());
            }
            checkJournals(members);
            startAll();
            assertRecovered();
            members.forEach(MemberProcess::close);
            checkJournals(members);
        }
    }

    /** A file that is never synced. Its loss shows that the disk has really discarded data. */
    private Path controlFile(MemberProcess member) {
        return cluster.basePath(member.name()).resolve("unsynced");
    }
}
