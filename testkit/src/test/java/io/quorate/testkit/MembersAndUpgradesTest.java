package io.quorate.testkit;

import static io.quorate.testkit.Notes.NOTES;
import static io.quorate.testkit.Notes.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.BoolValue;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.protocol.port.Application.Event;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

/** A test changes the members and the modules of its chain, and a module sees these changes. */
class MembersAndUpgradesTest {
    private final ModuleTester<StringValue, StringValue, StringValue> notes =
            ModuleTester.of(new Notes.First(), StringValue.of("old"), "alice", "bob", "carol");

    private String write(String sender, String name) {
        return notes.call(sender, StringValue.of(name)).getValue();
    }

    private boolean isExpelled(String member) {
        return notes.query(StringValue.of(member), BoolValue.class).getValue();
    }

    @Test
    void aPrefixScanSeesEarlierBlocksAndTheWritesOfItsOwnTransaction() {
        write("alice", "b");
        write("bob", "a");

        byte[] second = notes.send(
                        "alice", Operation.of("notes", StringValue.of("c")), Operation.of("notes", StringValue.of("a")))
                .results()
                .get(1);

        assertThat(Result.decode(TEXT, second).getValue()).isEqualTo("1 old: alice/a alice/b alice/c");
    }

    @Test
    void anAdmittedMemberSendsCallsAndRegistersInstances() {
        assertThatThrownBy(() -> write("dave", "a")).hasMessageStartingWith("UNKNOWN_SENDER");

        notes.admitMember("dave");
        notes.registerInstance("dave/ci");

        write("dave", "a");
        assertThat(write("dave/ci", "b")).endsWith(": dave/a dave/b");
        assertThatThrownBy(() -> notes.admitMember("dave")).hasMessageStartingWith("NAME_TAKEN");
    }

    @Test
    void aModuleSeesAnExpulsionAndTheKeysOfThatMemberAreRefused() {
        notes.registerInstance("bob/ci");
        assertThat(isExpelled("bob")).isFalse();

        notes.expelMember("bob");

        assertThat(isExpelled("bob")).isTrue();
        assertThat(isExpelled("alice")).isFalse();
        assertThat(isExpelled("nobody")).isFalse();
        assertThatThrownBy(() -> write("bob", "a")).hasMessageContaining("expelled");
        assertThatThrownBy(() -> write("bob/ci", "a")).hasMessageContaining("expelled");
    }

    @Test
    void theRemainingValidatorsGovernUntilOnlyOneIsLeft() {
        notes.admitMember("dave");
        notes.expelMember("alice");
        notes.expelMember("carol");
        notes.expelMember("dave");
        notes.upgrade(new Notes.Second());

        assertThat(write("bob", "a")).startsWith("2 ");
        assertThatThrownBy(() -> notes.expelMember("bob")).hasMessageStartingWith("LAST_VALIDATOR");
    }

    @Test
    void allOperatorKeysActForTheirMemberUntilTheyAreRevoked() {
        notes.addOperatorKey("alice", "spare");
        write("alice", "a");

        notes.revokeKey("alice");

        assertThat(write("spare", "b")).endsWith(": alice/a alice/b");
        assertThatThrownBy(() -> write("alice", "c")).hasMessageStartingWith("KEY_REVOKED");
        notes.registerInstance("alice/ci");
        notes.revokeKey("alice/ci");
        assertThatThrownBy(() -> write("alice/ci", "c")).hasMessageStartingWith("KEY_REVOKED");
    }

    @Test
    void anUpgradeMigratesTheEntriesAndKeepsTheSettingsUnlessItHasNewOnes() {
        write("alice", "a");

        notes.upgrade(new Notes.Second());

        assertThat(notes.events()).extracting(Event::name).containsExactly("governance.upgrade.applied");
        assertThat(notes.state().get(NOTES, "migrated")).contains(StringValue.of("from 1"));
        assertThat(write("alice", "b")).isEqualTo("2 old: alice/a alice/b");

        notes.upgrade(new Notes.Fifth(), StringValue.of("new"));

        assertThat(notes.state().get(NOTES, "migrated")).contains(StringValue.of("from 2"));
        assertThat(write("bob", "a")).isEqualTo("5 new: bob/a");
    }

    @Test
    void anUpgradeAddsAModuleBesideTheFirst() {
        var more = notes.upgrade(new Notes.Other(), StringValue.of("other"));

        assertThat(more.state().get(Notes.MORE, "initialized")).contains(StringValue.of("other"));
        assertThat(more.call("alice", StringValue.of("a")).getValue()).isEqualTo("3 other: alice/a");
        assertThat(write("alice", "b")).isEqualTo("1 old: alice/b");
    }

    @Test
    void aFailedUpgradeChangesNothingAndACorrectedOneMayFollow() {
        Notes throwing = new Notes.Throwing();

        assertThat(notes.upgradeFails(throwing)).isEqualTo("MODULE_ERROR");
        assertThat(notes.upgradeFails(new Notes.Endless())).isEqualTo("WORK_LIMIT_EXCEEDED");
        assertThat(notes.upgradeFails(new Notes.Spinning())).isEqualTo("WORK_LIMIT_EXCEEDED");
        assertThat(notes.upgradeFails(new Notes.First())).isEqualTo("INVALID_UPGRADE");
        assertThatThrownBy(() -> notes.upgrade(throwing)).hasCauseInstanceOf(NoSuchElementException.class);
        assertThat(notes.state().get(NOTES, "migrated")).isEmpty();
        assertThat(write("alice", "a")).startsWith("1 ");

        assertThatThrownBy(() -> notes.upgradeFails(new Notes.Second())).hasMessageContaining("but succeeded");
        assertThat(write("alice", "a")).startsWith("2 ");
    }

    @Test
    void anUpgradeCannotChangeWhetherATableIsSorted() {
        write("alice", "a");

        assertThat(notes.upgradeFails(new Notes.SecondUnsorted())).isEqualTo("TABLE_KIND_CHANGED");
        assertThat(write("alice", "b")).isEqualTo("1 old: alice/a alice/b");

        ModuleTester<?, ?, ?> plain = ModuleTester.of(new Notes.FirstUnsorted(), TEXT, "alice");
        assertThat(plain.upgradeFails(new Notes.Second())).isEqualTo("TABLE_KIND_CHANGED");
    }

    @Test
    void aMigrationThatIsNotDeterministicFailsTheTest() {
        assertThatThrownBy(() -> notes.upgrade(new Notes.Clock()))
                .hasMessageContainingAll("Notes.java:", "System.currentTimeMillis()");
    }
}
