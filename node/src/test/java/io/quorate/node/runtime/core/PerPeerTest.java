package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.PeerId;
import org.junit.jupiter.api.Test;

class PerPeerTest {
    private final PerPeer<PeerId, Object> objects = new PerPeer<>(Object::new);

    /** Otherwise a peer could have its quota renewed by its own messages. */
    @Test
    void aKnownPeerDisplacesNobody() {
        PeerId[] peers = new PeerId[PerPeer.LIMIT];
        Object[] first = new Object[PerPeer.LIMIT];
        for (int i = 0; i < PerPeer.LIMIT; i++) {
            peers[i] = new PeerId("peer " + i);
            first[i] = objects.of(peers[i]);
        }
        for (int i = 0; i < PerPeer.LIMIT; i++) {
            assertThat(objects.of(peers[i])).isSameAs(first[i]);
        }
        objects.of(new PeerId("one more"));
        assertThat(objects.size()).isEqualTo(PerPeer.LIMIT);
    }
}
