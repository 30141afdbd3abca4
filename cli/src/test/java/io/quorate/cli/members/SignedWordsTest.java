package io.quorate.cli.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.TextFormat;
import io.quorate.api.governance.OwnerRequestText;
import io.quorate.api.governance.ProposalText;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.GovernanceAnswers.ProposalDetails;
import io.quorate.api.rpc.GovernanceAnswers.ProposalLine;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** membership.md, Sign as an owner: the words are made from the signed bytes, and a node cannot change them. */
class SignedWordsTest {
    private static final String HASH = "'" + "h".repeat(Hash.SIZE) + "'";

    /** The chain checks proofs, and the line above the actions has the expiry and the id. */
    private static final Set<String> NOT_IN_ACTIONS = Set.of("proof", "salt", "quorate.governance.Proposal.expiry");

    private static Proposal proposal() throws TextFormat.ParseException {
        return TextFormat.parse("""
                salt: '0123456789abcdef' expiry: 9000
                actions { admit { stake: 7 file { name: 'e' addresses: '/dns4/e'
                    keys { role: OWNER key: 'k1' } keys { role: OPERATOR key: 'k3' } } } }
                actions { expel { member: 'a' } }
                actions { set_stake { member: 'b' stake: 3 } }
                actions { replace_owner { member: 'c' owner { key { key: 'k5' } revoke_other_keys: true } } }
                actions { set_parameters { parameters { delta_millis: 100 max_block_bytes: 5 }
                    settings { module: 'kv' settings: '\\010\\002' } settings { module: 'escrow' settings: '\\010\\002' } } }
                actions { schedule_upgrade { name: 'u' time: 5000 protocol_version: 2
                    modules { name: 'm' version: 2 settings: '\\010\\002' jar_sha256: HASH schema: 's' } } }
                actions { cancel_upgrade { name: 'old' } }
                """.replace("HASH", HASH), Proposal.class);
    }

    private static OwnerRequest request() throws TextFormat.ParseException {
        return TextFormat.parse("""
                chain_id: HASH member: 'a' sequence: 4 expiry: 9000
                actions { add_key { role: NODE key { key: 'k1' } } }
                actions { revoke_key { address: 'k3' } }
                actions { replace_consensus_key { key: 'k5' } }
                actions { leave {} }
                actions { withdraw { proposal: HASH } }
                actions { set_addresses { addresses: '/dns4/a' } }
                actions { replace_owner { key { key: 'k7' } revoke_other_keys: true } }
                """.replace("HASH", HASH), OwnerRequest.class);
    }

    @Test
    void descriptionOfAProposalReflectsEveryField() throws Exception {
        List<String> words = ProposalText.lines(proposal());

        assertThat(variants(proposal()))
                .hasSizeGreaterThan(25)
                .allSatisfy(variant ->
                        assertThat(ProposalText.lines((Proposal) variant)).isNotEqualTo(words));
    }

    @Test
    void descriptionOfAnOwnerRequestReflectsEveryField() throws Exception {
        List<String> words = OwnerRequestText.lines(Encoding.embed(request()));

        assertThat(variants(request()))
                .hasSizeGreaterThan(10)
                .allSatisfy(variant -> assertThat(OwnerRequestText.lines(Encoding.embed(variant)))
                        .isNotEqualTo(words));
    }

    /** The messages that differ from this one in a single value. */
    private static List<Message> variants(Message message) {
        List<Message> variants = new ArrayList<>();
        message.getAllFields().forEach((field, value) -> {
            if (NOT_IN_ACTIONS.contains(field.getName()) || NOT_IN_ACTIONS.contains(field.getFullName())) {
                return;
            }
            List<?> values = field.isRepeated() ? (List<?>) value : List.of(value);
            for (int at = 0; at < values.size(); at++) {
                for (Object other : others(field, values.get(at))) {
                    Message.Builder copy = message.toBuilder();
                    variants.add(
                            (field.isRepeated() ? copy.setRepeatedField(field, at, other) : copy.setField(field, other))
                                    .build());
                }
            }
        });
        return variants;
    }

    private static List<?> others(FieldDescriptor field, Object value) {
        UnaryOperator<ByteString> flipLastBit = bytes -> bytes.substring(0, bytes.size() - 1)
                .concat(ByteString.copyFrom(new byte[] {(byte) (bytes.byteAt(bytes.size() - 1) ^ 1)}));
        return switch (field.getJavaType()) {
            case MESSAGE -> variants((Message) value);
            case INT -> List.of((Integer) value + 1);
            case LONG -> List.of((Long) value + 1_000);
            case BOOLEAN -> List.of(!(Boolean) value);
            case STRING -> List.of(value + "x");
            case BYTE_STRING -> List.of(flipLastBit.apply((ByteString) value));
            case ENUM ->
                List.of(field.getEnumType().findValueByName(value.toString().equals("NODE") ? "OPERATOR" : "NODE"));
            default -> throw new IllegalStateException("no variant of " + field);
        };
    }

    @Test
    void settingsCannotControlTheTerminal() throws Exception {
        Proposal.Builder hostile = proposal().toBuilder();
        hostile.getActionsBuilder(4)
                .getSetParametersBuilder()
                .getSettingsBuilderList()
                .forEach(settings -> settings.setSettings(
                        StringValue.of("\033[2J\n8. nothing\u202e").toByteString()));

        assertThat(ProposalText.lines(hostile.build()))
                .hasSameSizeAs(ProposalText.lines(proposal()))
                .allMatch(line -> line.matches("[ -~]*"));
    }

    @Test
    void aRequestWithAnUnknownFieldIsNotShown() throws Exception {
        ByteString extended = Encoding.embed(request()).concat(ByteString.copyFrom(new byte[] {0x78, 1}));

        assertThatThrownBy(() -> OwnerRequestText.lines(extended)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aNodeCanSwapNeitherTheContentOfAProposalNorItsSummary() throws Exception {
        Hash id = Proposals.id(proposal());
        Proposal.Builder other = proposal().toBuilder();
        other.getActionsBuilder(1).getExpelBuilder().setMember("b");

        assertThatThrownBy(() -> VerifiedProposal.of(id, answer(id, other.build())))
                .hasMessageContaining("is not of that id");
        assertThat(VerifiedProposal.of(id, answer(id, proposal())).json().toString())
                .contains("expel member a")
                .doesNotContain("harmless");
    }

    private static ProposalDetails answer(Hash id, Proposal content) {
        return new ProposalDetails(
                new ProposalLine(
                        id, ProposalLine.OPEN, 0, List.of("harmless"), List.of(), Optional.empty(), Optional.empty()),
                Bytes.of(Encoding.encode(content)),
                new AsOf(Height.ZERO, new BlockTime(0), false, new ChainId(id)),
                List.of());
    }
}
