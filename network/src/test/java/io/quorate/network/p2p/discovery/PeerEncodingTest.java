package io.quorate.network.p2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerFault;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bytes here are written from peer.proto by hand. A changed vector is a changed protocol. */
class PeerEncodingTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String ZEROS = "00".repeat(32);
    private static final Optional<Hello.ValidatorProof> PROOF =
            Optional.of(new Hello.ValidatorProof(PublicKey.of(new byte[] {5}), Signature.of(new byte[] {6})));
    private static final String PROOF_BYTES = "0a0105" + "120106";
    private static final String ADDRESS = "/ip4/1.2.3.4/tcp/5";
    private static final NodeKey KEY = TestPeer.key(1);

    private static String field(String tag, String content) {
        int length = content.length() / 2;
        return tag
                + HEX.formatHex(
                        length < 128
                                ? new byte[] {(byte) length}
                                : new byte[] {(byte) (length | 128), (byte) (length >> 7)})
                + content;
    }

    private static String record(String address, int times) {
        String body = "0a20" + KEY.publicKey().toHex() + "1007"
                + field("1a", Bytes.ofText(address).toString()).repeat(times) + "2206" + PROOF_BYTES;
        return field("0a", field("0a", body) + "1240" + ZEROS + ZEROS);
    }

    @Test
    void aHelloHasFixedBytes() {
        Hello hello = new Hello(new ChainId(Hash.ZERO), 7, 80, "q", "n", PROOF);
        String hex = "0803" + "1220" + ZEROS + "1807" + "2050" + "2a0171" + "32016e" + "3a06" + PROOF_BYTES;

        assertThat(HEX.formatHex(hello.encode())).isEqualTo(hex);
        assertThat(Hello.decode(HEX.parseHex(hex))).isEqualTo(hello);
        assertThat(Hello.decode(HEX.parseHex(hex.replace("32016e", "32010a"))).name())
                .isEqualTo("?");
        assertThatIllegalArgumentException().isThrownBy(() -> Hello.decode(HEX.parseHex(hex + "4001")));
    }

    @Test
    void theLongestHelloAndPeersMessageFitTheirFrames() {
        Optional<Hello.ValidatorProof> proof = Optional.of(new Hello.ValidatorProof(
                PublicKey.of(new byte[PublicKey.MAX_BYTES]), Signature.of(new byte[Signature.MAX_BYTES])));
        PeerRecord record = new PeerRecord(KEY.publicKey(), -1, List.of(), proof, Signature.of(new byte[64]));

        assertThat(new Hello(TestPeer.CHAIN, -1, 65_535, "s".repeat(64), "n".repeat(64), proof).encode())
                .hasSizeLessThanOrEqualTo(Hello.MAX_BYTES);
        assertThat(PeersMessage.of(Collections.nCopies(64, record)).encode())
                .hasSizeBetween(PeersMessage.MAX_BYTES / 2, PeersMessage.MAX_BYTES);
    }

    @Test
    void aRefusalCarriesCodesAndNoText() {
        assertThat(ConnectionRefusal.decode(HEX.parseHex("0804" + "103c" + "1804"))
                        .reason())
                .isEqualTo("banned for 60 s: INVALID_BLOCK");
        for (ConnectionRefusal.Cause cause : ConnectionRefusal.Cause.values()) {
            assertThat(ConnectionRefusal.decode(
                            ConnectionRefusal.of(cause, "local detail").encode()))
                    .isEqualTo(ConnectionRefusal.of(cause));
        }
        for (PeerFault fault : PeerFault.values()) {
            ConnectionRefusal ban = ConnectionRefusal.banned(Duration.ofDays(30), Optional.of(fault));
            assertThat(ConnectionRefusal.decode(ban.encode())).isEqualTo(ban);
        }
        for (String unknown : List.of("087f", "06" + Bytes.ofText("delete your journal"))) {
            assertThat(ConnectionRefusal.decode(HEX.parseHex(unknown)))
                    .isEqualTo(ConnectionRefusal.of(ConnectionRefusal.Cause.OTHER));
        }
    }

    @Test
    void aPeersMessageHasFixedBytes() {
        PeerRecord record = new PeerRecord(
                KEY.publicKey(),
                7,
                List.of(Multiaddr.parse(ADDRESS).withPeer(KEY.peerId())),
                PROOF,
                Signature.of(new byte[64]));
        PeersMessage message = new PeersMessage(List.of(record), Optional.of(Hash.ZERO));
        String hex = record(ADDRESS, 1) + "1220" + ZEROS;

        assertThat(HEX.formatHex(message.encode())).isEqualTo(hex);
        assertThat(PeersMessage.decode(HEX.parseHex(hex))).isEqualTo(message);
    }

    @Test
    void recordsAddressesAndLookupsAreLimited() {
        for (String hex : List.of(record(ADDRESS, 1).repeat(65), record(ADDRESS, 5), ("1220" + ZEROS).repeat(2))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> PeersMessage.decode(HEX.parseHex(hex)))
                    .withMessageContaining("more than");
        }
    }

    @Test
    void anInvalidAddressIsNotQuoted() {
        for (String address :
                List.of("delete your journal", ADDRESS + "/p2p/" + KEY.peerId().text())) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> PeersMessage.decode(HEX.parseHex(record(address, 1))))
                    .withMessageMatching("[a-z-]+ address in a peer record");
        }
    }
}
