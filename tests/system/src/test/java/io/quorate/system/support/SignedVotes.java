package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects a validator's signed votes from its journal after each kill, and checks that they never contradict each
 * other. This also finds contradictions that no other node has received, and those that the journal itself has
 * forgotten.
 */
public final class SignedVotes {
    private static final List<String> FILES = List.of("format", "journal.id", "journal/current");

    private final Map<Round, List<Vote>> votes = new TreeMap<>();

    /**
     * Reads a copy of the journal, because opening the original would change it.
     *
     * @param basePath of a node that is not running
     * @param copy a directory that does not exist yet
     */
    public void gather(Path basePath, ChainId chain, Path copy) throws IOException {
        Files.createDirectories(copy.resolve("journal"));
        for (String file : FILES) {
            if (Files.exists(basePath.resolve(file))) { // missing if the node was killed early
                Files.copy(basePath.resolve(file), copy.resolve(file));
            }
        }
        try (BasePath base = BasePath.open(copy);
                FileSigningJournal journal = FileSigningJournal.open(base, chain, JournalLimits.DEFAULT)) {
            journal.recover(entry -> {
                if (entry instanceof Entry.Signed signed) {
                    add(signed.vote());
                }
            });
        }
        delete(copy);
    }

    private void add(Vote vote) {
        List<Vote> ofRound = votes.computeIfAbsent(vote.subject().round(), round -> new ArrayList<>());
        assertThat(ofRound)
                .allSatisfy(earlier -> assertThat(Evidence.of(earlier, vote))
                        .as("signed in one round")
                        .isEmpty());
        if (!ofRound.contains(vote)) {
            ofRound.add(vote);
        }
    }

    public int rounds() {
        return votes.size();
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted((one, other) -> other.compareTo(one)).toList()) {
                Files.delete(file);
            }
        }
    }
}
