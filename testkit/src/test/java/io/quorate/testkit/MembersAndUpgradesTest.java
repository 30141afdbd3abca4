package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.BoolValue;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.protocol.port.Application.Event;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A test changes the members and the modules of its chain, and a module sees these changes. */
class MembersAndUpgradesTest {
    private static final StringValue TEXT = StringValue.getDefaultInstance();
    private static final Table<StringValue> NOTES = Table.sorted("notes", "notes", TEXT);

    private final ModuleTester<StringValue, StringValue, StringValue> notes =
            ModuleTester.of(Notes.version(1), StringValue.of("old"), "alice", "bob", "carol");

    /**
     * A call writes the key {@code member/call}, and returns the version, the setting and all keys of the member. A
     * query says whether a member is expelled.
     */
    private record Notes(int version, Table<StringValue> table, Consumer<Store> migration)
            implements ChainModule<StringValue, StringValue, StringValue, StringValue> {
        static Notes version(int version) {
            return new Notes(version, NOTES, store -> {});
        }

        @Override
        public ModuleSchema<StringValue, StringValue, StringValue, StringValue> schema() {
            return ModuleSchema.of(table.module(), version, TEXT, TEXT, TEXT, TEXT)
                    .withTables(table);
        }

        @Override
        public void initialize(Store store, StringValue settings) {
            store.put(table, "initialized", settings);
        }

        @Override
        public void migrate(Store store, int fromVersion) {
            store.put(table, "migrated", StringValue.of("from " + fromVersion));
            migration.accept(store);
        }

        @Override
        public StringValue execute(CallContext context, StringValue call) {
            context.put(table, context.member() + "/" + call.getValue(), call);
            String keys = context.scanPrefix(table, context.member() + "/", 10).stream()
                    .map(Map.Entry::getKey)
                    .collect(Collectors.joining(" "));
            return StringValue.of(
                    version + " " + context.settings(StringValue.class).getValue() + ": " + keys);
        }

        @Override
        public Message query(ReadContext context, StringValue member) {
            return BoolValue.of(context.isExpelled(member.getValue()));
        }
    }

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
        notes.upgrade(Notes.version(2));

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

        notes.upgrade(Notes.version(2));

        assertThat(notes.events()).extracting(Event::name).containsExactly("governance.upgrade.applied");
        assertThat(notes.state().get(NOTES, "migrated")).contains(StringValue.of("from 1"));
        assertThat(write("alice", "b")).isEqualTo("2 old: alice/a alice/b");

        notes.upgrade(Notes.version(5), StringValue.of("new"));

        assertThat(notes.state().get(NOTES, "migrated")).contains(StringValue.of("from 2"));
        assertThat(write("bob", "a")).isEqualTo("5 new: bob/a");
    }

    @Test
    void anUpgradeAddsAModuleBesideTheFirst() {
        Table<StringValue> table = Table.sorted("more", "notes", TEXT);

        var more = notes.upgrade(new Notes(3, table, store -> {}), StringValue.of("other"));

        assertThat(more.state().get(table, "initialized")).contains(StringValue.of("other"));
        assertThat(more.call("alice", StringValue.of("a")).getValue()).isEqualTo("3 other: alice/a");
        assertThat(write("alice", "b")).isEqualTo("1 old: alice/b");
    }

    @Test
    void aFailedUpgradeChangesNothingAndACorrectedOneMayFollow() {
        Notes throwing = new Notes(2, NOTES, store -> store.get(NOTES, "absent").orElseThrow());
        Notes endless = new Notes(2, NOTES, store -> {
            for (long number = 0; ; number++) {
                store.put(NOTES, Table.sortable(number), TEXT);
            }
        });

        assertThat(notes.upgradeFails(throwing)).isEqualTo("MODULE_ERROR");
        assertThat(notes.upgradeFails(endless)).isEqualTo("WORK_LIMIT_EXCEEDED");
        assertThat(notes.upgradeFails(Notes.version(1))).isEqualTo("INVALID_UPGRADE");
        assertThatThrownBy(() -> notes.upgrade(throwing)).hasCauseInstanceOf(NoSuchElementException.class);
        assertThat(notes.state().get(NOTES, "migrated")).isEmpty();
        assertThat(write("alice", "a")).startsWith("1 ");

        assertThatThrownBy(() -> notes.upgradeFails(Notes.version(2))).hasMessageContaining("but succeeded");
        assertThat(write("alice", "a")).startsWith("2 ");
    }

    @Test
    void anUpgradeCannotChangeWhetherATableIsSorted() {
        write("alice", "a");
        Table<StringValue> unsorted = Table.of("notes", "notes", TEXT);

        assertThat(notes.upgradeFails(new Notes(2, unsorted, store -> {}))).isEqualTo("TABLE_KIND_CHANGED");
        assertThat(write("alice", "b")).isEqualTo("1 old: alice/a alice/b");

        ModuleTester<?, ?, ?> plain = ModuleTester.of(new Notes(1, unsorted, store -> {}), TEXT, "alice");
        assertThat(plain.upgradeFails(Notes.version(2))).isEqualTo("TABLE_KIND_CHANGED");
    }

    @Test
    void aMigrationThatIsNotDeterministicFailsTheTest() {
        Notes clock =
                new Notes(2, NOTES, store -> store.put(NOTES, "when", StringValue.of("" + System.currentTimeMillis())));

        assertThatThrownBy(() -> notes.upgrade(clock)).hasMessageContainingAll("not deterministic", "notes/notes/when");
    }
}
