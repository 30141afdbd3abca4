package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.protocol.gossip.RecordingNetwork;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.memory.MemorySigningJournal;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The assertions about the journal stop a replica before it sends or writes anything wrong. */
class CheckedJournalTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final MemorySigningJournal disk = new MemorySigningJournal(new MemoryDisk(), 100);
    private final CheckedJournal journal = new CheckedJournal(disk, () -> 0);
    private final RecordingNetwork network = new RecordingNetwork();
    private final Outbox outbox = new Outbox(network, journal);
    private final Vote vote = chain.vote(0, nullifies(1));
    private final Message message = new Message.VoteMessage(vote);

    private void assertReleaseFails() {
        assertThatIllegalStateException().isThrownBy(outbox::release).withMessageContaining("NOTHING_IS_SENT_UNSYNCED");
    }

    @Test
    void nothingIsSentWhileAVoteIsNotDurableEvenIfNobodyAskedForASync() {
        journal.append(new Entry.Signed(vote));
        outbox.forward(Solo.peer(1), message);

        assertReleaseFails();
        assertThat(network.sent).isEmpty();

        journal.sync();
        outbox.release();
        assertThat(network.sent).hasSize(1);
    }

    @Test
    void onlyForwardedMessagesLeaveWhileAFinalizationIsNotDurable() {
        Block block = chain.block(chain.root, 1, 500);
        journal.append(new Entry.Held(chain.certificate(Solo.finalizes(1, 0, block), 0, 1, 2)));

        outbox.forward(Solo.peer(1), message);
        outbox.release();
        outbox.send(Solo.peer(1), message);

        assertReleaseFails();
        assertThat(network.sent).hasSize(1);
    }

    @Test
    void compactionNeverLowersOrDropsTheFloor() {
        disk.replace(List.of(new Entry.Floor(round(5))));
        journal.recover(entry -> {});

        for (List<Entry> live : List.<List<Entry>>of(List.of(new Entry.Floor(round(4))), List.of())) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> journal.replace(live))
                    .withMessageContaining("FLOOR_RISES");
        }
        assertThat(disk.durable().floor()).isEqualTo(round(5));

        journal.replace(List.of(new Entry.Floor(round(7))));
        assertThatIllegalStateException().isThrownBy(() -> journal.replace(List.of(new Entry.Floor(round(6)))));
    }
}
