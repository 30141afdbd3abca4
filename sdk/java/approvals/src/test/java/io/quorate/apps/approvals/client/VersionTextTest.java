package io.quorate.apps.approvals.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Key;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Requester;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.VoterKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the approvers of an amendment are shown. */
class VersionTextTest {
    private static final List<Key> KEYS = IntStream.range(0, 12)
            .mapToObj(number -> SignatureSchemes.ed25519()
                    .signer(Sha256.hash(new byte[] {(byte) number}).toBytes()))
            .map(signer -> PolicyKeys.encode(VoterKey.of(signer.publicKey())))
            .toList();

    /** Some of them try to pass for a part of a line. */
    private static final List<String> NAMES =
            List.of("ann", "ben", "cat", "ci", "a", "b", "ann\" of group \"a", "a\" of group \"b", "a\\", "a\\\\");

    private static final List<String> MEMBERS = List.of("acme", "bank", "corp");

    /** Any two of three groups of one person with one key, and the requester ci. */
    private static Version.Builder version() {
        Version.Builder version = Version.newBuilder()
                .setChain(ByteString.copyFrom(new byte[32]))
                .setPolicy("acme/releases")
                .setNumber(1)
                .setMinGroups(2)
                .setAmendmentGroups(2)
                .setPerGroup(1);
        for (int index = 0; index < 3; index++) {
            version.addGroupsBuilder()
                    .setName(MEMBERS.get(index))
                    .setMember(MEMBERS.get(index))
                    .addPeople(person(NAMES.get(index), index));
        }
        version.addRequestersBuilder().setMember("acme").setPerson(person("ci", 3));
        return version;
    }

    private static Person person(String name, int key) {
        return Person.newBuilder().setName(name).addKeys(KEYS.get(key)).build();
    }

    private static PolicyVersion changed(Consumer<Version.Builder> change) {
        Version.Builder version = version();
        change.accept(version);
        return new PolicyVersion(version.build());
    }

    private static String fingerprint(int key) {
        return PolicyKeys.decode(KEYS.get(key)).fingerprint();
    }

    @Test
    void aReplacedPersonIsOneLineThatEndsAndOneThatBegins() {
        PolicyVersion after = changed(next -> next.getGroupsBuilder(1).setPeople(0, person("bea", 4)));

        assertThat(VersionText.changes(changed(same -> {}), after))
                .containsExactly(
                        "- person \"ben\" of group \"bank\" has the key " + fingerprint(1),
                        "+ person \"bea\" of group \"bank\" has the key " + fingerprint(4));
    }

    @Test
    void twoVersionsDifferInTheirLinesExactlyIfTheyDifferInMoreThanOrder() {
        int different = 0;
        int reordered = 0;
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            PolicyVersion before = changed(same -> {});
            for (int step = 0; step < 40; step++) {
                PolicyVersion after;
                Version.Builder next = before.message().toBuilder();
                IntStream.rangeClosed(0, random.nextInt(2)).forEach(_ -> mutate(next, random));
                try {
                    after = new PolicyVersion(next.build());
                } catch (IllegalArgumentException malformed) {
                    continue;
                }
                boolean same = sorted(before.message()).equals(sorted(after.message()));
                assertThat(VersionText.changes(before, after).isEmpty())
                        .as("seed %d: %s became %s", seed, before.message(), after.message())
                        .isEqualTo(same);
                different += same ? 0 : 1;
                reordered += same && !before.message().equals(after.message()) ? 1 : 0;
                before = after;
            }
        }
        assertThat(different).isGreaterThan(1_000);
        assertThat(reordered).isGreaterThan(50);
    }

    /**
     * A new field must be added to the lines and to {@link #mutate}. The chain itself checks policy, number and
     * previous.
     */
    @Test
    void theMutationsKnowAllFields() {
        assertThat(List.of(
                        Version.getDescriptor(),
                        Group.getDescriptor(),
                        Person.getDescriptor(),
                        Requester.getDescriptor()))
                .extracting(type -> type.getFields().size())
                .containsExactly(10, 3, 2, 2);
    }

    private static void mutate(Version.Builder version, Random random) {
        Group.Builder group = pick(version.getGroupsBuilderList(), random);
        Requester.Builder requester = pick(version.getRequestersBuilderList(), random);
        Person.Builder person =
                random.nextBoolean() ? pick(group.getPeopleBuilderList(), random) : requester.getPersonBuilder();
        Person another = person(pick(NAMES, random), random.nextInt(KEYS.size()));
        Person.Builder colleague =
                pick(pick(version.getGroupsBuilderList(), random).getPeopleBuilderList(), random);
        List<Runnable> mutations = List.of(
                () -> version.setChain(ByteString.copyFrom(
                        Sha256.hash(new byte[] {(byte) random.nextInt()}).toBytes())),
                () -> version.setMinGroups(random.nextInt(1, 4)),
                () -> version.setAmendmentGroups(random.nextInt(1, 4)),
                () -> version.setPerGroup(random.nextInt(1, 3)),
                () -> version.setRequesterVotes(!version.getRequesterVotes()),
                () -> version.addGroupsBuilder()
                        .setName(pick(NAMES, random))
                        .setMember("acme")
                        .addPeople(another),
                () -> version.addRequestersBuilder()
                        .setMember(pick(MEMBERS, random))
                        .setPerson(another),
                () -> version.addRequestersBuilder()
                        .setMember(group.getMember())
                        .setPerson(group.getPeople(0)),
                () -> group.setName(pick(NAMES, random)),
                () -> group.setMember(pick(MEMBERS, random)),
                () -> version.getGroupsBuilderList()
                        .forEach(each -> each.addPeople(person(pick(NAMES, random), random.nextInt(KEYS.size())))),
                () -> group.addPeople(another),
                () -> requester.setMember(pick(MEMBERS, random)),
                () -> person.setName(pick(NAMES, random)),
                () -> person.addKeys(pick(KEYS, random)),
                () -> person.setKeys(0, pick(KEYS, random)),
                () -> {
                    Key own = person.getKeys(0);
                    person.setKeys(0, colleague.getKeys(0));
                    colleague.setKeys(0, own);
                },
                () -> {
                    Person moved = group.getPeople(0);
                    group.setPeople(0, colleague.build());
                    colleague.clear().mergeFrom(moved);
                },
                () -> removeOne(version.getGroupsCount(), version::removeGroups, random),
                () -> removeOne(version.getRequestersCount(), version::removeRequesters, random),
                () -> removeOne(group.getPeopleCount(), group::removePeople, random),
                () -> {
                    List<Group> groups = new ArrayList<>(version.getGroupsList());
                    Collections.shuffle(groups, random);
                    version.clearGroups().addAllGroups(groups);
                });
        pick(mutations, random).run();
    }

    private static void removeOne(int count, IntConsumer remove, Random random) {
        if (count > 1) {
            remove.accept(random.nextInt(count));
        }
    }

    private static <T> T pick(List<T> list, Random random) {
        return list.get(random.nextInt(list.size()));
    }

    private static Version sorted(Version version) {
        return version.toBuilder()
                .clearGroups()
                .addAllGroups(version.getGroupsList().stream()
                        .map(group -> group.toBuilder()
                                .clearPeople()
                                .addAllPeople(group.getPeopleList().stream()
                                        .map(VersionTextTest::sorted)
                                        .sorted(Comparator.comparing(Person::getName))
                                        .toList())
                                .build())
                        .sorted(Comparator.comparing(Group::getName))
                        .toList())
                .clearRequesters()
                .addAllRequesters(version.getRequestersList().stream()
                        .map(requester -> requester.toBuilder()
                                .setPerson(sorted(requester.getPerson()))
                                .build())
                        .sorted(Comparator.comparing(
                                requester -> requester.getPerson().getName()))
                        .toList())
                .build();
    }

    private static Person sorted(Person person) {
        return person.toBuilder()
                .clearKeys()
                .addAllKeys(person.getKeysList().stream()
                        .sorted(Comparator.comparing(KEYS::indexOf))
                        .toList())
                .build();
    }

    @Test
    void aPolicyThatSurvivesAnyOneMemberOrKeyGetsNoWarning() {
        assertThat(VersionText.warnings(changed(same -> {}))).isEmpty();
    }

    @Test
    void aMemberWithTooManyGroupsIsNamed() {
        assertThat(VersionText.warnings(changed(next -> next.getGroupsBuilder(2).setMember("bank"))))
                .singleElement()
                .asString()
                .contains("can block all amendments alone: bank.");
    }

    @Test
    void onlyThePeopleWhoseOneKeyIsIndispensableAreNamed() {
        List<String> warnings = VersionText.warnings(changed(next -> {
            next.setAmendmentGroups(3);
            next.getGroupsBuilder(0).getPeopleBuilder(0).addKeys(KEYS.get(4));
            next.getGroupsBuilder(1).addPeople(person("bea", 5));
        }));

        assertThat(warnings).hasSize(2);
        assertThat(warnings.get(0)).contains("alone: acme, bank, corp.");
        assertThat(warnings.get(1)).contains("amended again: \"cat\".");
    }
}
