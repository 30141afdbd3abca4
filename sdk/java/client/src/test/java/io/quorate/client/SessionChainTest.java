package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.MethodKind;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.ChainId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** rpc.md, Naming the chain. */
class SessionChainTest {
    private static final String SEEN = "aa".repeat(32);
    private static final String VERIFIED = "bb".repeat(32);
    private static final String REQUIRED = "cc".repeat(32);

    private final Session session =
            new Session(List.of(new RpcConnection.Node("http://127.0.0.1:1", Optional.empty())), () -> 0);

    private void assertNamed(Optional<String> byReads, Optional<String> byOthers) {
        for (MethodKind kind : MethodKind.values()) {
            boolean isRead = kind == MethodKind.READ || kind == MethodKind.QUERY;
            assertThat(session.chainFor(kind)).as("%s", kind).isEqualTo(isRead ? byReads : byOthers);
        }
    }

    @Test
    void aCallNamesTheChainThatTheProgramHasStatedMostFirmly() throws HistoryChangedException {
        session.answeredFrom(SEEN);
        assertNamed(Optional.empty(), Optional.empty());

        session.stayOnChain();
        assertNamed(Optional.empty(), Optional.of(SEEN));

        session.verifyAgainst(new ChainId(Hash.fromHex(VERIFIED)));
        assertNamed(Optional.empty(), Optional.of(VERIFIED));

        session.requireChain(new ChainId(Hash.fromHex(REQUIRED)));
        assertNamed(Optional.of(REQUIRED), Optional.of(REQUIRED));
    }
}
