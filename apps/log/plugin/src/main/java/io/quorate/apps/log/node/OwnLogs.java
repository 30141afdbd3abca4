package io.quorate.apps.log.node;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StateSnapshot;
import java.util.List;

/** The names of a member's logs. A log never ceases to exist, so they are listed again only when their number changes. Thread-safe. */
final class OwnLogs {
    private String listedMember = "";
    private long listedCount;
    private List<String> names = List.of();

    /**
     * Returns the first names in alphabetical order: all, or at least as many as metrics have places for.
     *
     * @param count how many logs the member has
     */
    synchronized List<String> first(BlockStore blocks, String member, long count) {
        if (count != listedCount || !member.equals(listedMember)) {
            try (StateSnapshot state = blocks.snapshot()) {
                names = LogRows.names(state, member + "/", member + "/", LogTraffic.PLACES);
            }
            listedMember = member;
            listedCount = count;
        }
        return names;
    }
}
