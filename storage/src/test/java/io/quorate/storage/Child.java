package io.quorate.storage;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.blocks.RocksBlockStoreTest;
import io.quorate.storage.journal.CrashingJournal;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import io.quorate.storage.state.StateView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** The program of a {@link ChildProcess}. It writes until it is killed, and prints each number once it is durable. */
final class Child {
    static final JournalLimits LIMITS = new JournalLimits(256 * 1024, 32 * 1024);
    static final long SEED = 11;

    /** Number of newest votes that a replacement keeps. */
    private static final int LIVE = 20;

    private Child() {}

    public static void main(String[] arguments) throws IOException {
        try (BasePath base = BasePath.open(Path.of(arguments[1]))) {
            switch (arguments[0]) {
                case "hold" -> {
                    System.out.println("ready");
                    int ignored = System.in.read();
                }
                case "read" -> read(base);
                case "sign" -> sign(base);
                case "commit" -> commit(base);
                default -> throw new IllegalArgumentException(arguments[0]);
            }
        }
    }

    /** Reads the journal, as a node does at its start. */
    private static void read(BasePath base) {
        try (FileSigningJournal journal = FileSigningJournal.open(base, StoredSamples.CHAIN, JournalLimits.DEFAULT)) {
            AtomicLong entries = new AtomicLong();
            journal.recover(entry -> entries.incrementAndGet());
            System.out.println(entries);
        }
    }

    /** Signs votes in consecutive views, one to three in each batch. */
    private static void sign(BasePath base) {
        try (FileSigningJournal journal = FileSigningJournal.open(base, StoredSamples.CHAIN, LIMITS)) {
            List<Entry> held = CrashingJournal.entries(journal);
            long view = held.isEmpty() ? 1 : viewOf(held.get(held.size() - 1));
            while (true) {
                for (long votes = 1 + view % 3; votes > 0; votes--) {
                    journal.append(signed(++view));
                }
                journal.sync();
                System.out.println(view);
                if (journal.isFull()) {
                    List<Entry> live = new ArrayList<>(List.of(new Entry.Floor(Round.of(0, view - LIVE))));
                    for (long kept = view - LIVE + 1; kept <= view; kept++) {
                        live.add(signed(kept));
                    }
                    journal.replace(live);
                }
            }
        }
    }

    static Entry signed(long view) {
        return new Entry.Signed(new Vote(
                VoteSubject.nullify(Round.of(0, view)),
                new ValidatorIndex(1),
                StoredSamples.signature(new Random(view))));
    }

    static long viewOf(Entry entry) {
        return entry instanceof Entry.Floor floor
                ? floor.round().view().number()
                : ((Entry.Signed) entry).vote().subject().view().number();
    }

    private static void commit(BasePath base) {
        try (RocksBlockStore store = RocksBlockStoreTest.open(base)) {
            StoredSamples.Chain chain = new StoredSamples.Chain(SEED);
            for (Height height = Height.ZERO; store.head().isPresent(); height = height.next()) {
                chain.next();
                if (height.equals(store.head().orElseThrow().block().height())) {
                    break;
                }
            }
            while (true) {
                store.commit(chain.next());
                store.commit(chain.next());
                store.sync();
                long height = store.head().orElseThrow().block().height().number();
                System.out.println(height);
                if (height % 5 == 0) {
                    store.snapshotOnDisk(StateView::close);
                }
            }
        }
    }
}
