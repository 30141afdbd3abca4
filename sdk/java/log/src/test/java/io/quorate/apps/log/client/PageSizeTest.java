package io.quorate.apps.log.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** client-rules.md, Slow links. */
class PageSizeTest {
    private final PageSize pages = new PageSize(8_192, Duration.ofHours(1));
    private final List<Integer> asked = new ArrayList<>();

    private void readOverALinkThatCarries(int entries) throws Exception {
        pages.read(Long.MAX_VALUE, limit -> {
            asked.add(limit);
            if (limit > entries) {
                throw new HttpTimeoutException("too slow");
            }
            return limit;
        });
    }

    @Test
    void pagesShrinkUntilOneArrivesAndGrowWhileTheyArriveQuickly() throws Exception {
        readOverALinkThatCarries(20);
        readOverALinkThatCarries(100);

        assertThat(asked).containsExactly(8_192, 128, 16, 32);
    }

    @Test
    void theTimeoutOfASingleEntryFailsTheRead() {
        assertThatThrownBy(() -> readOverALinkThatCarries(0)).isInstanceOf(HttpTimeoutException.class);
        assertThat(asked).containsExactly(8_192, 128, 16, 2, 1);
    }
}
