package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.AdmissionPolicy.Mode;
import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.admission.Roster;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** network.md, Admission, over real connections. */
@Tag("full")
class ClosedNetworkTest {
    private static final Message STATUS =
            new Message.StatusMessage(new Status(Round.GENESIS, Height.ZERO, Round.GENESIS, Signers.none(1)));

    private final List<TestPeer> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(TestPeer::close);
    }

    private TestPeer start(int number, AdmissionPolicy policy) throws IOException {
        TestPeer peer = TestPeer.start(number);
        started.add(peer);
        peer.network().admit(policy);
        return peer;
    }

    private TestPeer dialling(TestPeer bootnode, int number, AdmissionPolicy policy) throws IOException {
        TestPeer peer = start(number, policy);
        peer.network().add(bootnode.address()).join();
        return peer;
    }

    private static Map<PublicKey, String> members(int... numbers) {
        return Arrays.stream(numbers)
                .boxed()
                .collect(Collectors.toMap(number -> TestPeer.key(number).publicKey(), number -> "org-" + number));
    }

    private static AdmissionPolicy closed(boolean fresh, int... members) {
        return new AdmissionPolicy(
                Mode.CLOSED, new Roster(members(members), Set.of(), Map.of(), Set.of(), List.of()), fresh);
    }

    @Test
    void fiveMembersThatKnowOneBootnodeFindEachOther() throws IOException {
        AdmissionPolicy policy = closed(true, 1, 2, 3, 4, 5);
        TestPeer first = start(1, policy);
        for (int number = 2; number <= 5; number++) {
            dialling(first, number, policy);
        }

        for (TestPeer one : started) {
            started.stream().filter(other -> other != one).forEach(one::awaitConnected);
        }
    }

    @Test
    void anUnknownNodeIsToldTheCommandAndRetriesUntilItIsAdmitted() throws IOException {
        TestPeer member = start(1, closed(true, 1));
        TestPeer unknown = dialling(member, 2, AdmissionPolicy.OPEN);

        unknown.awaitNth(10, Event.Refused.class, any -> true);
        assertThat(unknown.events())
                .allMatch(event -> event instanceof Event.Refused refused
                        && refused.reason().contains("quorate diagnose"));
        assertThat(member.events()).allMatch(Event.Refused.class::isInstance);

        member.network().admit(closed(true, 1, 2));
        member.awaitConnected(unknown);
        assertThat(member.network().principal(unknown.id())).isEqualTo(new Principal.Member("org-2"));
    }

    @Test
    void aMembersFaultClosesItsConnectionAndItsNextAttemptIsAccepted() throws IOException {
        TestPeer member = start(1, closed(true, 1, 2));
        TestPeer faulty = dialling(member, 2, AdmissionPolicy.OPEN);

        for (int connection = 1; connection <= 3; connection++) {
            member.awaitNth(connection, Event.Connected.class, any -> true);
            member.network().penalize(faulty.id(), PeerFault.INVALID_BLOCK, "a forged\nblock");
            member.awaitNth(connection, Event.Disconnected.class, any -> true);
        }

        member.awaitNth(4, Event.Connected.class, any -> true);
        assertThat(member.faults()).hasSize(3).allSatisfy(fault -> {
            assertThat(fault.member()).contains("org-2");
            assertThat(fault.reason()).isEqualTo("a forged?block");
        });
        assertThat(member.network().limits().offenders().recent())
                .singleElement()
                .satisfies(offender -> assertThat(offender.faults()).containsExactly("invalid_block"));
    }

    @Test
    void aNodeWhoseKeyIsRevokedIsDroppedAndStaysOut() throws IOException {
        TestPeer member = start(1, closed(true, 1, 2));
        TestPeer leaked = dialling(member, 2, AdmissionPolicy.OPEN);
        member.awaitConnected(leaked);

        Roster later = new Roster(members(1), members(2).keySet(), Map.of(), Set.of(), List.of());
        member.network().admit(new AdmissionPolicy(Mode.CLOSED, later, true));

        member.await(Event.Disconnected.class, any -> true);
        leaked.awaitNth(3, Event.Refused.class, refused -> refused.reason().contains("revoked"));
        assertThat(member.network().peers()).isEmpty();
        assertThat(member.faults()).isEmpty();
    }

    /** The request and the status share a send queue, so the arrival of the second shows that the first was dropped. */
    @Test
    void aNodeWithoutFreshFinalityAsksAnUnknownPeerButServesItNothing() throws IOException {
        TestPeer behind = start(1, closed(false, 1));
        TestPeer unknown = dialling(behind, 2, AdmissionPolicy.OPEN);
        behind.awaitConnected(unknown);
        unknown.awaitConnected(behind);
        Message request = new Message.RangeRequest(new Height(1), 1);

        unknown.network().send(behind.id(), request);
        unknown.network().send(behind.id(), STATUS);
        assertThat(behind.await(Event.Received.class, any -> true).message()).isEqualTo(STATUS);

        behind.network().send(unknown.id(), request);
        assertThat(unknown.await(Event.Received.class, any -> true).message()).isEqualTo(request);
        assertThat(unknown.network().known()).as("it got no address").isZero();

        behind.network().admit(closed(true, 1));
        unknown.await(Event.Refused.class, refused -> refused.reason().contains("belongs to no member"));
    }

    @Test
    void aProvisionalPeerThatTurnsOutToBeAMemberKeepsItsConnection() throws IOException {
        TestPeer behind = start(1, closed(false, 1));
        TestPeer newer = dialling(behind, 2, AdmissionPolicy.OPEN);
        behind.awaitConnected(newer);
        newer.awaitConnected(behind);
        assertThat(behind.network().principal(newer.id())).isEqualTo(Principal.PUBLIC);

        behind.network().admit(closed(true, 1, 2));

        assertThat(behind.network().principal(newer.id())).isEqualTo(new Principal.Member("org-2"));
        Message transactions = new Message.TransactionsMessage(List.of());
        behind.network().broadcast(transactions);
        newer.await(Event.Received.class, received -> received.message().equals(transactions));
    }

    @Test
    void membersFindEachOtherFromOneAddressOnChain() throws IOException {
        TestPeer first = start(1, closed(true, 1, 2, 3));
        List<Multiaddr> addresses = List.of(first.address());
        AdmissionPolicy policy = new AdmissionPolicy(
                Mode.CLOSED, new Roster(members(1, 2, 3), Set.of(), Map.of(), Set.of(), addresses), true);
        TestPeer second = start(2, policy);
        TestPeer third = start(3, policy);

        second.awaitConnected(first);
        second.awaitConnected(third);
    }

    @Test
    void anOpenNodeServesThePublicButDoesNotPassOnItsRecords() throws IOException {
        TestPeer open =
                start(1, new AdmissionPolicy(Mode.OPEN, closed(true, 1, 2).roster(), true));
        TestPeer anybody = dialling(open, 3, AdmissionPolicy.OPEN);
        open.awaitThat(() -> open.network().known() == 1);
        assertThat(open.network().principal(anybody.id())).isEqualTo(Principal.PUBLIC);

        TestPeer member = dialling(open, 2, closed(true, 1, 2));

        // The open node's own record comes in one message with all that it passes on.
        member.awaitThat(() -> member.network().known() > 0);
        open.network().send(member.id(), STATUS);
        member.await(Event.Received.class, any -> true);
        assertThat(member.network().known()).isEqualTo(1);
    }
}
