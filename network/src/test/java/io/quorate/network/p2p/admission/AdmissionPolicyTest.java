package io.quorate.network.p2p.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.admission.AdmissionPolicy.Mode;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Admission. */
class AdmissionPolicyTest {
    private static final PublicKey ACME_NODE = TestPeer.key(1).publicKey();
    private static final PublicKey REVOKED = TestPeer.key(2).publicKey();
    private static final PublicKey UNKNOWN = TestPeer.key(3).publicKey();
    private static final PublicKey BOLT_VALIDATOR = TestPeer.key(4).publicKey();
    private static final Optional<PublicKey> NONE = Optional.empty();
    private static final Roster ROSTER =
            new Roster(Map.of(ACME_NODE, "acme"), Set.of(REVOKED), Map.of(BOLT_VALIDATOR, "bolt"), Set.of(), List.of());

    private final AdmissionPolicy closed = new AdmissionPolicy(Mode.CLOSED, ROSTER, true);

    private static AdmissionDecision member(String name) {
        return new AdmissionDecision.Admitted(new Principal.Member(name));
    }

    @ParameterizedTest
    @EnumSource
    void aMembersNodeIsTheMembersEvenIfTheOperatorNamedIt(Mode mode) {
        AdmissionPolicy policy = new AdmissionPolicy(mode, ROSTER, true);
        assertThat(policy.decide(ACME_NODE, NONE, false)).isEqualTo(member("acme"));
        assertThat(policy.decide(ACME_NODE, NONE, true)).isEqualTo(member("acme"));
        assertThat(policy.decide(UNKNOWN, NONE, true)).isEqualTo(new AdmissionDecision.Admitted(Principal.OPERATOR));
    }

    @Test
    void aConsensusKeyOfASetAdmitsAnyNodeKey() {
        assertThat(closed.decide(UNKNOWN, Optional.of(BOLT_VALIDATOR), false)).isEqualTo(member("bolt"));
        assertThat(closed.decide(REVOKED, Optional.of(BOLT_VALIDATOR), false)).isEqualTo(member("bolt"));
    }

    @Test
    void anUnknownNodeIsRefusedWhateverKeyItProves() {
        AdmissionDecision refused = new AdmissionDecision.Denied(ConnectionRefusal.Cause.NOT_A_MEMBER);
        assertThat(closed.decide(UNKNOWN, NONE, false)).isEqualTo(refused);
        assertThat(closed.decide(UNKNOWN, Optional.of(ACME_NODE), false)).isEqualTo(refused);
        assertThat(closed.decide(BOLT_VALIDATOR, NONE, false)).isEqualTo(refused);
    }

    @Test
    void withoutFreshFinalityAnUnknownNodeIsProvisional() {
        assertThat(new AdmissionPolicy(Mode.CLOSED, ROSTER, false).decide(UNKNOWN, NONE, false))
                .isEqualTo(new AdmissionDecision.Provisional());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRevokedKeyIsRefusedEvenAsABootnode(boolean fresh) {
        assertThat(new AdmissionPolicy(Mode.CLOSED, ROSTER, fresh).decide(REVOKED, NONE, true))
                .isEqualTo(new AdmissionDecision.Denied(ConnectionRefusal.Cause.KEY_REVOKED));
    }

    @Test
    void anOpenNodeAdmitsUnknownAndRevokedKeysAsThePublic() {
        AdmissionPolicy open = new AdmissionPolicy(Mode.OPEN, ROSTER, false);
        assertThat(open.decide(UNKNOWN, NONE, false)).isEqualTo(new AdmissionDecision.Admitted(Principal.PUBLIC));
        assertThat(open.decide(REVOKED, NONE, true)).isEqualTo(new AdmissionDecision.Admitted(Principal.PUBLIC));
    }

    @ParameterizedTest
    @EnumSource
    void onlyRecordsOfMembersAreRelayed(Mode mode) {
        AdmissionPolicy policy = new AdmissionPolicy(mode, ROSTER, true);
        assertThat(policy.relays(ACME_NODE, NONE)).isTrue();
        assertThat(policy.relays(UNKNOWN, Optional.of(BOLT_VALIDATOR))).isTrue();
        assertThat(policy.relays(UNKNOWN, NONE)).isFalse();
    }

    @Test
    void aValidatorOfANewSetIsAdmittedBeforeTheRosterNamesIt() {
        PublicKey joined = TestPeer.key(5).publicKey();
        AdmissionPolicy later = closed.withValidators(Set.of(joined, BOLT_VALIDATOR));
        assertThat(later.decide(UNKNOWN, Optional.of(joined), false).principal())
                .isInstanceOf(Principal.Member.class);
        assertThat(later.decide(UNKNOWN, Optional.of(BOLT_VALIDATOR), false)).isEqualTo(member("bolt"));
    }

    @Test
    void anExpelledMembersConsensusKeyCarriesOnlyConsensusMessages() {
        Roster roster = new Roster(Map.of(), Set.of(), Map.of(BOLT_VALIDATOR, "bolt"), Set.of("bolt"), List.of());
        AdmissionPolicy policy = new AdmissionPolicy(AdmissionPolicy.Mode.CLOSED, roster, true);

        AdmissionDecision decision = policy.decide(REVOKED, Optional.of(BOLT_VALIDATOR), false);

        assertThat(decision).isEqualTo(new AdmissionDecision.ConsensusOnly(new Principal.Member("bolt")));
        assertThat(decision.receives(new Message.VoteRequest(Round.of(1, 1)))).isTrue();
        assertThat(decision.receives(new Message.TransactionsMessage(List.of())))
                .isFalse();
        assertThat(decision.receives(new Message.SnapshotMessage(new byte[1]))).isFalse();
        assertThat(policy.relays(REVOKED, Optional.of(BOLT_VALIDATOR))).isFalse();
    }
}
