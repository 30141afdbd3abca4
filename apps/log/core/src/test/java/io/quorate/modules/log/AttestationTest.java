package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.chain.MemberChain;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.Payer;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.LogProto.Agreement;
import io.quorate.modules.proto.LogProto.AttestationSettings;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.Settings;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Skip;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** log.md, Attestations. The log has the members a, b, c and d, of whom three are a quorum, and e is none of them. */
class AttestationTest {
    private static final String LOG = "@machine";
    private static final List<String> MEMBERS = List.of("a", "b", "c", "d");

    private MemberChain chain = chain(attested(0), StorageBudget.UNLIMITED);

    @Test
    void anIndexStaysDueUntilAQuorumAgreesAndThenTheNewestIsDue() {
        assertThat(attest("a", 1, "x")).isEqualTo("INDEX_NOT_DUE");
        append("a", "b", "a");
        assertThat(attest("a", 3, "x")).isEqualTo("INDEX_NOT_DUE");
        assertThat(attest("e", 1, "x")).isEqualTo("NOT_OWNER");

        assertThat(Stream.of("a", "b", "c").map(member -> attest(member, 1, "x")))
                .containsExactly("PENDING", "PENDING", "AGREED");

        assertThat(agreement().getAgreed().getDigest().toByteArray())
                .isEqualTo(digest("x").toBytes());
        assertThat(agreement().getDue()).isEqualTo(3);
        assertThat(attest("a", 2, "x")).isEqualTo("INDEX_NOT_DUE");
    }

    @Test
    void anInstanceKeyCannotAttestAndNobodyAttestsAPlainLog() {
        Signer key = MemberChain.key("service");
        chain.apply(
                MemberChain.operator("a"),
                KeyPossession.registerInstance("a/service", key, MemberChain.account("a"), List.of("")));
        append("a");
        assertThat(outcome(chain.apply(key.publicKey(), LogCalls.attest(LOG, 1, digest("x"), 0, true))))
                .isEqualTo("NOT_OWNER");

        change(attested(0).clearAttestation());
        assertThat(attest("a", 1, "x")).isEqualTo("NOT_ATTESTED");
    }

    @Test
    void aMemberWithAnotherDigestIsNamedHoweverLateItIsUntilItMatchesAgain() {
        append("a", "a");
        agree();
        agree();

        assertThat(attest("d", 1, "wrong")).isEqualTo("DIVERGED");
        assertThat(divergedAt("d")).isOne();
        assertThat(attestAgain("d", 1, "x")).isEqualTo("AGREED");
        assertThat(divergedAt("d")).isZero();
    }

    @Test
    void aMemberCannotHideItsDissentByGoingBackToAnEarlierIndex() {
        append("a", "a");
        agree();
        attest("d", 2, "wrong");

        assertThat(attestAgain("d", 1, "x")).isEqualTo("INDEX_NOT_DUE");
        agree();
        assertThat(divergedAt("d")).isEqualTo(2);
    }

    @Test
    void theRemovalOfMembersCanCompleteAQuorum() {
        append("a");
        attest("a", 1, "x");
        attest("b", 1, "x");

        change(attested(0).clearMembers().addAllMembers(List.of("a", "b", "c")));

        assertThat(agreement().getAgreed().getIndex()).isOne();
    }

    @Test
    void entriesFromATimeWithoutAttestationsBecomeDue() {
        append("a");
        agree();
        change(attested(0).clearAttestation());
        append("a", "b");

        change(attested(0));

        assertThat(agreement().getDue()).isEqualTo(3);
    }

    @Test
    void trimmingStopsAtTheAgreedState() {
        append("a", "a");
        agree();
        agree();
        append("a");

        send("a", LogCalls.trim(LOG, 9));

        assertThat(LogTables.head(state(), LOG).getOldest()).isEqualTo(3);
        assertThat(attest("d", 1, "x")).isEqualTo("INDEX_NOT_DUE");
        assertThat(attest("d", 2, "x")).isEqualTo("AGREED");
    }

    @Test
    void aSkipIsRecordedForGoodAndOnlyForAnEntryThatExistsAndIsNotAgreed() {
        append("a", "a");
        agree();

        change(attested(0).setAttestation(AttestationSettings.newBuilder().addAllSkipIndexes(List.of(1L, 2L, 3L))));
        append("a", "a");
        change(attested(0));

        assertThat(skips())
                .containsExactly(Skip.newBuilder().setFirst(2).setLast(2).build());
    }

    @Test
    void aSkipVoidsTheAttestationsThatWereMadeOrSentBeforeIt() {
        append("d", "a", "d");
        attest("a", 1, "applied");
        attest("b", 1, "applied");

        change(attested(0)
                .clearMembers()
                .addAllMembers(List.of("a", "b", "c"))
                .setAttestation(AttestationSettings.newBuilder().addSkipMembers("d")));

        assertThat(skips())
                .containsExactly(
                        Skip.newBuilder().setFirst(1).setLast(3).setMember("d").build());
        assertThat(send("c", LogCalls.attest(LOG, 1, digest("applied"), 0, true)))
                .isEqualTo("SKIPS_CHANGED");
        assertThat(attest("a", 1, "skipped")).isEqualTo("PENDING");
        assertThat(attest("c", 1, "skipped")).isEqualTo("AGREED");
        assertThat(divergedAt("b")).isZero();
    }

    @Test
    void theAppendThatCausesAttestationsPaysForThem() {
        chain = chain(attested(0), new StorageBudget(86_400, Duration.ofDays(1)));
        long full = balance("d");
        append("d", "b", "c");
        long prepayment = 4 * (1_024 + 1_280);
        assertThat(List.of(balance("d"), balance("b"))).allMatch(left -> left < full - prepayment);
        assertThat(balance("c")).isGreaterThan(full - prepayment);

        agree();
        agree();
        assertThat(balance("a")).isEqualTo(full);

        assertThat(attestAgain("a", 3, "x")).isEqualTo("AGREED");
        assertThat(balance("a")).isLessThan(full);
    }

    @Test
    void nobodyHasPaidForANewMemberToAttestOldStates() {
        append("a");
        agree();
        change(attested(0).addMembers("e"));

        assertThat(attest("e", 1, "x")).isEqualTo("NOT_PREPAID");
        assertThat(attestAgain("e", 1, "x")).isEqualTo("AGREED");
    }

    @Test
    void theLargestLogStaysWithinTheLimitsOfARowAndOfWork() {
        SharedLog.Builder largest = attested(0);
        IntStream.range(4, LogAccess.MAX_ATTESTERS).forEach(number -> largest.addMembers("m" + number));
        append("a");
        for (int proposal = 0; proposal < 3; proposal++) {
            largest.getAttestationBuilder().clear();
            for (int number = 0; number < 400; number++) {
                largest.getAttestationBuilder().addSkipMembers("x".repeat(60) + (1_000 + 400 * proposal + number));
            }
            change(largest);
        }

        assertThat(skips()).hasSize(AttestationUpkeep.MAX_SKIPS);
        assertThat(attest("a", 1, "x")).isEqualTo("PENDING");
        append("a");
    }

    @Test
    void invalidSettingsAreRefused() {
        for (AttestationSettings.Builder invalid : List.of(
                AttestationSettings.newBuilder().setWindow(-1),
                AttestationSettings.newBuilder().addSkipIndexes(0),
                AttestationSettings.newBuilder().addSkipMembers("a"))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> LogAccess.check(settings(attested(0).setAttestation(invalid))));
        }
    }

    /** The model keeps every entry and every attestation, where the module keeps one bounded row for each member. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    @Tag("full")
    void randomCallsHaveTheResultsOfAModel(long seed) {
        int window = 3;
        chain = chain(attested(window), StorageBudget.UNLIMITED);
        Random random = new Random(seed);
        List<String> writers = new ArrayList<>();
        Map<String, String> stated = new TreeMap<>();
        Map<String, Long> diverged = new TreeMap<>();
        Set<String> outcomes = new TreeSet<>();
        int agreed = 0;
        int due = 0;
        for (int step = 0; step < 400; step++) {
            String member = MEMBERS.get(random.nextInt(4));
            String digest = random.nextInt(5) == 0 ? "y" : "x";
            if (due == agreed || random.nextBoolean()) {
                boolean fits = Collections.frequency(writers.subList(agreed, writers.size()), member) < window;
                String outcome = send(member, LogCalls.append(LOG, Bytes.ofText("")));
                assertThat(outcome).isEqualTo(fits ? "APPENDED" : "WINDOW_FULL");
                outcomes.add(outcome);
                writers.addAll(fits ? List.of(member) : List.of());
                due = due == agreed ? writers.size() : due;
                continue;
            }
            String outcome = attest(member, due, digest);
            if (stated.put(member, digest) != null) {
                assertThat(outcome).isEqualTo("NOT_PREPAID");
                outcome = attestAgain(member, due, digest);
            }
            outcomes.add(outcome);
            assertThat(outcome).isEqualTo(Collections.frequency(stated.values(), digest) < 3 ? "PENDING" : "AGREED");
            if (outcome.equals("AGREED")) {
                long index = due;
                stated.forEach((voter, own) -> diverged.put(voter, own.equals(digest) ? 0 : index));
                stated.clear();
                agreed = due;
                due = writers.size();
            }
            diverged.forEach((voter, index) -> assertThat(divergedAt(voter)).isEqualTo(index));
        }
        assertThat(outcomes).containsExactly("AGREED", "APPENDED", "PENDING", "WINDOW_FULL");
    }

    private static SharedLog.Builder attested(long window) {
        return SharedLog.newBuilder()
                .setName(LOG)
                .addAllMembers(MEMBERS)
                .setRetentionMillis(1)
                .setAttestation(AttestationSettings.newBuilder().setWindow(window));
    }

    private static Settings settings(SharedLog.Builder log) {
        return LogModule.SCHEMA.settings().toBuilder().addShared(log).build();
    }

    private static MemberChain chain(SharedLog.Builder log, StorageBudget budget) {
        List<Genesis.Member> founders = Stream.of("a", "b", "c", "d", "e")
                .map(name -> MemberChain.founder(name, name.equals("a") ? 100 : 1))
                .toList();
        return new MemberChain(
                MemberChain.genesis(false, founders)
                        .withStorageBudget(budget)
                        .withModules(List.of(LogModule.SCHEMA.spec(settings(log)))),
                List.of(new LogModule()));
    }

    /** Changes the settings, and executes the first block in which they are in force. */
    private void change(SharedLog.Builder log) {
        chain.approve(
                chain.propose(action -> action.getSetParametersBuilder()
                        .addSettingsBuilder()
                        .setModule("log")
                        .setSettings(settings(log).toByteString())),
                "a");
        chain.endEpoch();
        chain.block();
    }

    private void append(String... members) {
        for (String member : members) {
            assertThat(send(member, LogCalls.append(LOG, Bytes.ofText("entry"))))
                    .isEqualTo("APPENDED");
        }
    }

    /** Lets a, b and c state the digest x for the index that is due. */
    private void agree() {
        long due = agreement().getDue();
        assertThat(Stream.of("a", "b", "c").map(member -> attest(member, due, "x")))
                .endsWith("AGREED");
    }

    private String attest(String member, long index, String state) {
        return send(member, LogCalls.attest(LOG, index, digest(state), skips().size(), true));
    }

    private String attestAgain(String member, long index, String state) {
        return send(member, LogCalls.attest(LOG, index, digest(state), skips().size(), false));
    }

    private String send(String member, Operation call) {
        return outcome(chain.apply(MemberChain.operator(member), call));
    }

    private static String outcome(TransactionResult executed) {
        if (executed instanceof TransactionResult.Failed failed) {
            return failed.code();
        }
        Result result =
                io.quorate.chain.module.Result.decode(LogModule.SCHEMA.result(), MemberChain.lastResult(executed));
        return result.hasAttested()
                ? result.getAttested().name()
                : result.getKindCase().name();
    }

    private static Hash digest(String state) {
        return Sha256.hash(Encoding.utf8(state));
    }

    private TableReader state() {
        return new TableReader(chain.state());
    }

    private Agreement agreement() {
        return LogTables.head(state(), LOG).getAgreement();
    }

    private List<Skip> skips() {
        return state().getOrDefault(LogTables.SKIPS, LOG).getSkipsList();
    }

    private long divergedAt(String member) {
        return LogTables.attester(state(), LOG, member).getDivergedAt();
    }

    private long balance(String member) {
        return chain.ledger().balances(chain.state()).at(Payer.general(member), chain.time());
    }
}
