package io.quorate.modules.approvals;

import static io.quorate.modules.approvals.PolicyChain.OK;
import static io.quorate.modules.approvals.PolicyChain.firstVersion;
import static io.quorate.modules.approvals.PolicyChain.person;
import static io.quorate.modules.approvals.PolicyChain.voterKey;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.MemberChain;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** approvals.md, Versions, Openings and Statements. */
class FormatsTest {
    private final PolicyChain chain = new PolicyChain();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "widget.tar.gz\u200d",
                "w\u0456dget",
                "a\nvote: approve",
                "a ",
                "a  b",
                "",
                "/a",
                "a/",
                "a//b",
                "./a",
                "a/../b",
                "a\\b"
            })
    void aSubjectCannotBeDisguisedOrLeaveItsDirectory(String name) {
        assertThat(chain.tryOpen(withSubjects(Stream.of(name)))).isEqualTo("MALFORMED_OPERATION");
    }

    @Test
    void aRequestHasUpTo256SubjectsWhichMayHaveOneNameInDifferentDirectories() {
        assertThat(chain.tryOpen(withSubjects(Stream.of("app", "app")))).isEqualTo("MALFORMED_OPERATION");
        assertThat(chain.tryOpen(withSubjects(IntStream.range(0, 257).mapToObj(index -> index + "/app"))))
                .isEqualTo("MALFORMED_OPERATION");
        assertThat(chain.tryOpen(withSubjects(IntStream.range(0, 256).mapToObj(index -> index + "/app"))))
                .isEqualTo(OK);
    }

    @Test
    void aMalformedVersionIsRefusedWithItsCause() {
        assertRefused(
                "already listed for ann", version -> version.getGroupsBuilder(1).addPeople(person("ben", "ann2")));
        assertRefused(
                "already listed for bob",
                version -> version.getRequestersBuilder(0).setPerson(person("ci", "bob")));
        assertRefused(
                "ann is listed twice", version -> version.getGroupsBuilder(1).addPeople(person("ann", "ann3")));
        assertRefused(
                "the same member", version -> version.getRequestersBuilder(1).setMember("b"));
        assertRefused("1 to 4 keys", version -> version.getGroupsBuilder(1).addPeople(person("ben")));
        assertRefused(
                "1 to 4 keys",
                version -> version.getGroupsBuilder(1).addPeople(person("ben", "1", "2", "3", "4", "5")));
        assertRefused("must list a requester", Version.Builder::clearRequesters);
        assertRefused("(min-groups)", version -> version.setMinGroups(0));
        assertRefused("(amendment-groups)", version -> version.setAmendmentGroups(1));
        assertRefused("(amendment-groups)", version -> version.setAmendmentGroups(4));
        assertRefused("(per-group)", version -> version.setPerGroup(0));
        assertRefused("(per-group)", version -> version.setPerGroup(2));
        assertRefused("the version before", version -> version.setNumber(2));
    }

    /** A change of these texts would invalidate every stored signature. */
    @Test
    void statementsAreAsRecorded() throws IOException {
        Opening.Builder request = chain.request("release-1.4.0", "app").setDescription("Release 1.4.0");
        request.getRequestBuilder().setRenewal(true).setValidUntil(4_102_444_800_000L);
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner("ann")
                .setNumber(2)
                .setChoice(REJECT)
                .setComment("Not yet")
                .build();
        List<StatementText> statements = new ArrayList<>();
        for (Opening opening :
                List.of(request.build(), chain.amendment("next", next -> {}).build())) {
            statements.addAll(List.of(
                    PolicyStatements.opening(MemberChain.ID, opening),
                    PolicyStatements.vote(MemberChain.ID, opening, vote),
                    PolicyStatements.cancellation(MemberChain.ID, opening)));
        }
        statements.add(PolicyStatements.lift(MemberChain.ID, PolicyChain.POLICY, "a", voterKey("ann"), 3));
        String text = statements.stream().map(StatementText::text).collect(Collectors.joining("\n"));

        Path file = Path.of("src/test/resources/io/quorate/modules/policy-statements.txt");
        assertThat(text).isEqualTo(Files.readString(file));
    }

    private Opening.Builder withSubjects(Stream<String> names) {
        Opening.Builder opening = chain.request("release", "app");
        Request.Builder request = opening.getRequestBuilder().clearSubjects();
        names.sorted()
                .forEach(name -> request.addSubjectsBuilder().setName(name).setSha256(Formats.bytes(Hash.ZERO)));
        return opening;
    }

    private static void assertRefused(String cause, Consumer<Version.Builder> change) {
        Version.Builder version = firstVersion();
        change.accept(version);
        assertThatThrownBy(() -> new PolicyVersion(version.build()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }
}
