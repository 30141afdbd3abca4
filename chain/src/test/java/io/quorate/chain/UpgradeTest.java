package io.quorate.chain;

import static io.quorate.chain.MemberChain.OK;
import static io.quorate.chain.MemberChain.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.google.protobuf.StringValue;
import io.quorate.chain.MemberChain.Notes;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Store;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Upgrade;
import io.quorate.crypto.hash.Hash;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When an upgrade begins, and what happens if it fails or a node lacks it. */
class UpgradeTest {
    private final MemberChain chain = new MemberChain();

    private Consumer<Action.Builder> upgrade(int protocol, int version, Duration delay) {
        return action -> action.getScheduleUpgradeBuilder()
                .setName("next")
                .setTime(chain.time.plus(delay).millis())
                .setProtocolVersion(protocol)
                .addModulesBuilder()
                .setName("notes")
                .setVersion(version);
    }

    private void declareReady(String... members) {
        Hash proposal =
                Proposals.id(Configuration.upgrade(chain.state()).orElseThrow().getProposal());
        for (String member : members) {
            assertThat(chain.send(member + " operator", Governance.declareReady(proposal)))
                    .isEqualTo(OK);
        }
    }

    private String versionInNextEpoch() {
        chain.endEpoch();
        chain.send("b operator", write("b/x"));
        return chain.note("b/x").substring(0, 2);
    }

    @Test
    void anUpgradeWaitsForItsTime() {
        chain.install(new Notes(2));
        chain.decide(upgrade(1, 2, Duration.ofHours(1)));
        declareReady("a", "b", "c", "d");
        assertThat(versionInNextEpoch()).isEqualTo("v1");

        chain.time = chain.time.plus(Duration.ofHours(1));

        assertThat(versionInNextEpoch()).isEqualTo("v2");
        assertThat(chain.note("migrated")).isEqualTo("from 1");
        assertThat(Configuration.upgrade(chain.state())).isEmpty();
        assertThat(chain.chain.schemas().find("notes").orElseThrow().version()).isEqualTo(2);
    }

    @Test
    void anUpgradeWaitsUntilAQuorumIsReady() {
        chain.install(new Notes(2));
        chain.decide(upgrade(1, 2, Duration.ZERO));
        declareReady("a", "b");
        assertThat(versionInNextEpoch()).isEqualTo("v1");

        declareReady("d");

        assertThat(versionInNextEpoch()).isEqualTo("v2");
    }

    @Test
    void aNodeThatLacksTheVersionExecutesNothingUntilItIsInstalled() {
        chain.decide(upgrade(1, 2, Duration.ZERO));
        declareReady("a", "b", "c");
        assertThat(chain.chain.unsupported(chain.state())).isEmpty();
        chain.endEpoch();

        assertThat(chain.chain.unsupported(chain.state()).orElseThrow().message())
                .startsWith("upgrade next needs version 2 of module notes");
        assertThatIllegalStateException().isThrownBy(() -> chain.block(false));

        chain.install(new Notes(2));
        assertThat(versionInNextEpoch()).isEqualTo("v2");
        chain.install();
        assertThat(chain.chain.unsupported(chain.state()).orElseThrow().message())
                .startsWith("the chain needs version 2 of module notes");
    }

    @Test
    void anUnknownProtocolVersionStopsTheNode() {
        chain.install(new Notes(2));
        chain.decide(upgrade(2, 2, Duration.ZERO));
        declareReady("a", "b", "c");
        chain.endEpoch();

        assertThat(chain.chain.unsupported(chain.state()).orElseThrow().message())
                .startsWith("upgrade next needs protocol version 2: install");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MODULE_ERROR", "WORK_LIMIT_EXCEEDED"})
    void aMigrationThatFailsCancelsTheWholeUpgrade(String code) {
        chain.install(new Notes(2) {
            @Override
            public void migrate(Store store, int fromVersion) {
                super.migrate(store, fromVersion);
                for (long number = 0; code.equals("WORK_LIMIT_EXCEEDED"); number++) {
                    store.put(NOTES, Long.toString(number), StringValue.of("x"));
                }
                throw new IllegalStateException("a bug");
            }
        });
        chain.decide(upgrade(1, 2, Duration.ZERO));
        declareReady("a", "b", "c");

        assertThat(versionInNextEpoch()).isEqualTo("v1");
        assertThat(chain.note("migrated")).isEmpty();
        assertThat(Configuration.upgrade(chain.state())).isEmpty();
        assertThat(chain.events)
                .filteredOn(event -> event.name().equals("governance.upgrade.cancelled"))
                .map(event -> event.fields().get("reason"))
                .containsExactly(code);
    }

    private void scheduleMigration(Consumer<Store> migration) {
        chain.install(new Notes(2) {
            @Override
            public void migrate(Store store, int fromVersion) {
                super.migrate(store, fromVersion);
                migration.accept(store);
            }
        });
        chain.decide(upgrade(1, 2, Duration.ZERO));
    }

    private Upgrade scheduled() {
        return Configuration.upgrade(chain.state()).orElseThrow().getUpgrade();
    }

    @Test
    void aClassThatIsMissingInAMigrationCancelsTheUpgradeAndTheChainGoesOn() {
        scheduleMigration(store -> {
            throw new NoClassDefFoundError("example/Helper");
        });
        declareReady("a", "b", "c");

        assertThat(versionInNextEpoch()).isEqualTo("v1");
        assertThat(chain.note("migrated")).isEmpty();
        assertThat(Configuration.upgrade(chain.state())).isEmpty();
    }

    @Test
    void trialMigrationReadsTheCurrentStateWithoutChangingIt() {
        scheduleMigration(store -> store.get(Notes.NOTES, "b/x").orElseThrow());

        assertThat(chain.chain.tryUpgrade(chain.state(), scheduled())).isFalse();
        assertThat(chain.chain
                        .unsupported(chain.state(), scheduled())
                        .orElseThrow()
                        .message())
                .startsWith("a trial migration of upgrade next failed with MODULE_ERROR");

        chain.send("b operator", write("b/x"));

        assertThat(chain.chain.tryUpgrade(chain.state(), scheduled())).isTrue();
        assertThat(chain.chain.unsupported(chain.state(), scheduled())).isEmpty();
        assertThat(chain.note("migrated")).isEmpty();
        assertThat(chain.chain.schemas().find("notes").orElseThrow().version()).isOne();
    }

    @Test
    void stackOverflowFailsTheTrialMigration() {
        scheduleMigration(store -> {
            throw new StackOverflowError();
        });

        assertThat(chain.chain.tryUpgrade(chain.state(), scheduled())).isFalse();
        assertThat(chain.chain
                        .unsupported(chain.state(), scheduled())
                        .orElseThrow()
                        .message())
                .contains("StackOverflowError");
    }

    @Test
    void aNodeWhoseTrialFailedStillExecutesTheUpgradeThatAQuorumIsReadyFor() {
        scheduleMigration(store -> store.get(Notes.NOTES, "b/x").orElseThrow());
        assertThat(chain.chain.tryUpgrade(chain.state(), scheduled())).isFalse();
        chain.send("b operator", write("b/x"));
        declareReady("a", "b", "c");

        assertThat(versionInNextEpoch()).isEqualTo("v2");
    }

    @Test
    void readinessForACancelledUpgradeDoesNotCountForTheNext() {
        chain.install(new Notes(2), new Notes(3));
        chain.decide(upgrade(1, 2, Duration.ZERO));
        Hash first =
                Proposals.id(Configuration.upgrade(chain.state()).orElseThrow().getProposal());
        declareReady("a", "b", "c");
        assertThat(chain.decide(upgrade(1, 3, Duration.ZERO))).isEqualTo("UPGRADE_PENDING");

        assertThat(chain.decide(
                        action -> action.getCancelUpgradeBuilder().setName("next"), upgrade(1, 3, Duration.ZERO)))
                .isEqualTo(OK);

        assertThat(chain.send("d operator", Governance.declareReady(first))).isEqualTo("NO_SUCH_UPGRADE");
        assertThat(versionInNextEpoch()).isEqualTo("v1");
    }

    @Test
    void upgradeMustRaiseTheVersionAndCannotUseAReservedName() {
        assertThat(chain.decide(upgrade(1, 1, Duration.ZERO))).isEqualTo("INVALID_UPGRADE");
        assertThat(chain.decide(upgrade(1, 2, Duration.ZERO)
                        .andThen(action -> action.getScheduleUpgradeBuilder()
                                .getModulesBuilder(0)
                                .setName("members"))))
                .isEqualTo("INVALID_UPGRADE");
    }
}
