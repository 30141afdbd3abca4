package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Document;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests that follow a page fail if they leave one of its blocks over. This one finds pages that none follows. */
class OperatePagesTest {
    @Test
    void everyPageWithRunnableBlocksIsFollowedByATest() throws IOException {
        List<String> followed = new ArrayList<>(RecoveryTest.PAGES);
        followed.addAll(List.of(ConsortiumTest.PAGE, HardwareSignerTest.PAGE));

        List<String> runnable = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../..", "docs", "operate"))) {
            for (String page :
                    files.map(file -> "operate/" + file.getFileName()).toList()) {
                if (!Document.of(page).blocks("sh").isEmpty()) {
                    runnable.add(page);
                }
            }
        }

        assertThat(runnable).containsExactlyInAnyOrderElementsOf(followed);
    }
}
