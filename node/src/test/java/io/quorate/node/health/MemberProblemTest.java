package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.StakingRules;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.LogCapture;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.TestFounders;
import io.quorate.protocol.port.VotingKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * membership.md, Found a network: a node warns if its consensus key stands beside an owner key that it was not told of.
 */
class MemberProblemTest {
    private static final PublicKey OWNER = TestFounders.key("a", Role.OWNER).publicKey();
    private final Overlay state = StakingRules.firstEntries(
            GenesisFile.parse(TestFounders.genesis(TestFounders.file("a"), TestFounders.file("b")), "it"));

    private Optional<MemberProblem> find(String holder, PublicKey... known) {
        return MemberProblem.find(
                state,
                List.of(TestFounders.key(holder, Role.CONSENSUS).publicKey()),
                TestFounders.key(holder, Role.OPERATOR).publicKey(),
                List.of(known));
    }

    @Test
    void ownerSettingMustNameTheOwnerKeyOfTheValidatorsMember() {
        PublicKey other = TestFounders.key("b", Role.OWNER).publicKey();

        assertThat(find("a").orElseThrow().problem()).contains("member a, whose owner key " + OWNER);
        assertThat(find("a", other)).isEqualTo(find("a"));
        assertThat(find("a", other, OWNER)).isEmpty();
    }

    @Test
    void aRevokedOperatorKeyAndAnExpulsionAreReported() {
        MemberRegistry registry = new MemberRegistry(state, event -> {});

        registry.revokeKey("a", TestFounders.key("a", Role.OPERATOR).publicKey());
        assertThat(find("a", OWNER).orElseThrow().problem()).contains("operator key", "was revoked");
        registry.expel("a");
        assertThat(find("a", OWNER).orElseThrow().problem()).startsWith("member a was expelled");
    }

    @Test
    void aKeyThatTheChainDoesNotKnowHasNoOwner() {
        assertThat(find("c")).isEmpty();
    }

    @Test
    void eachUnknownOwnerKeyIsLoggedOnce() {
        HealthFixture node = new HealthFixture(VotingKeys.of(), Duration.ofSeconds(1), () -> 0, () -> 0);
        try (LogCapture log = new LogCapture("quorate.node")) {
            for (String holder : List.of("a", "a", "b", "b")) {
                node.memberProblem = find(holder);
                assertThat(node.check().memberProblem()).isEqualTo(node.memberProblem);
            }

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("whose owner key"))
                    .hasSize(2)
                    .first()
                    .asString()
                    .contains("member a", OWNER.toHex());
        }
    }
}
