package io.quorate.api.governance;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.text.Quoted;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.NewOwner;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.SetParameters;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.crypto.hash.Sha256;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A proposal in words. It must have passed {@link Proposals#checkForm}, which restricts the characters of its names.
 */
public final class ProposalText {
    private static final int MAX_SUMMARY_LENGTH = 400;

    private ProposalText() {}

    /** One short line for each action. It leaves out details, so it is not enough to decide on. */
    public static List<String> summaries(Proposal proposal) {
        return proposal.getActionsList().stream()
                .map(ProposalText::headline)
                .map(line -> line.length() <= MAX_SUMMARY_LENGTH ? line : line.substring(0, MAX_SUMMARY_LENGTH) + "...")
                .toList();
    }

    /** All that the proposal does: its numbered actions, each followed by its details. */
    public static List<String> lines(Proposal proposal) {
        List<String> lines = new ArrayList<>();
        for (int at = 0; at < proposal.getActionsCount(); at++) {
            Action action = proposal.getActions(at);
            lines.add((at + 1) + ". " + headline(action));
            details(action).forEach(detail -> lines.add("   " + detail));
        }
        return lines;
    }

    /** A block time, to the second. */
    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String headline(Action action) {
        return switch (action.getKindCase()) {
            case ADMIT ->
                "admit member " + action.getAdmit().getFile().getName()
                        + (action.getAdmit().getStake() == 0
                                ? " without stake"
                                : " with stake " + action.getAdmit().getStake());
            case EXPEL -> "expel member " + action.getExpel().getMember();
            case SET_STAKE ->
                "set the stake of " + action.getSetStake().getMember() + " to "
                        + action.getSetStake().getStake();
            case REPLACE_OWNER ->
                replaceOwner(
                        action.getReplaceOwner().getMember(),
                        action.getReplaceOwner().getOwner());
            case SET_PARAMETERS -> "from the next epoch on, set " + changes(action.getSetParameters());
            case SCHEDULE_UPGRADE ->
                "schedule upgrade " + action.getScheduleUpgrade().getName() + " for the first epoch after "
                        + time(action.getScheduleUpgrade().getTime());
            case CANCEL_UPGRADE -> "cancel upgrade " + action.getCancelUpgrade().getName();
            case KIND_NOT_SET -> throw new IllegalArgumentException("an action is empty");
        };
    }

    static String replaceOwner(String member, NewOwner owner) {
        return "replace the owner key of " + member + " by "
                + address(owner.getKey().getKey())
                + (owner.getRevokeOtherKeys() ? ", and revoke all its operator, node and instance keys" : "");
    }

    private static String changes(SetParameters action) {
        List<String> changes = new ArrayList<>();
        ParameterText.of(action.getParameters()).forEach((name, value) -> changes.add(name + "=" + value));
        action.getSettingsList().forEach(settings -> changes.add("the settings of module " + settings.getModule()));
        return changes.isEmpty() ? "nothing" : String.join(", ", changes);
    }

    private static Stream<String> details(Action action) {
        return switch (action.getKindCase()) {
            case ADMIT -> file(action.getAdmit().getFile());
            case SET_STAKE -> Stream.of("if its validator has left, it may join again");
            case SET_PARAMETERS ->
                action.getSetParameters().getSettingsList().stream()
                        .map(each -> each.getModule() + ": "
                                + settings(
                                        Applications.modules().schemas().find(each.getModule()), each.getSettings()));
            case SCHEDULE_UPGRADE ->
                Stream.concat(
                        Stream.of("protocol version "
                                + action.getScheduleUpgrade().getProtocolVersion()),
                        action.getScheduleUpgrade().getModulesList().stream().flatMap(ProposalText::module));
            default -> Stream.empty();
        };
    }

    private static Stream<String> file(MemberFile file) {
        return Stream.concat(
                file.getKeysList().stream().map(key -> Members.label(key.getRole()) + " key " + address(key.getKey())),
                file.getAddressesList().stream().map(address -> "address " + Quoted.whole(address)));
    }

    private static Stream<String> module(GovernanceProto.Module module) {
        List<String> lines = new ArrayList<>();
        lines.add("module " + module.getName() + " version " + module.getVersion()
                + (module.getJarSha256().isEmpty() ? ", built in" : ", jar SHA-256 " + hex(module.getJarSha256())));
        if (!module.getSchema().isEmpty()) {
            lines.add("  schema SHA-256 " + Sha256.hash(module.getSchema().toByteArray()));
        }
        if (module.hasSettings()) {
            lines.add("  settings " + settings(schema(module), module.getSettings()));
        }
        return lines.stream();
    }

    /** A node runs a jar only if it has this very schema, so a false one cannot give settings another meaning. */
    private static Optional<ModuleSchema<?, ?, ?, ?>> schema(GovernanceProto.Module module) {
        try {
            // The settings of another version of a built-in module may have fields that this one does not know.
            return module.getJarSha256().isEmpty()
                    ? Optional.empty()
                    : Optional.of(SchemaCodec.decode(module.getSchema()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String settings(Optional<ModuleSchema<?, ?, ?, ?>> schema, ByteString settings) {
        try {
            if (schema.isPresent()) {
                // JSON would hide unknown fields.
                var _ = Encoding.decodeStrictly(schema.get().settings(), settings);
                return Json.printable(ProtoJson.bounded(schema.get().decodeSettings(settings)));
            }
            return byFieldNumber(settings);
        } catch (IllegalArgumentException e) {
            return byFieldNumber(settings);
        }
    }

    private static String byFieldNumber(ByteString settings) {
        try {
            String fields = TextFormat.printer().printToString(UnknownFieldSet.parseFrom(settings));
            return "by field number {" + fields.strip().replaceAll("\\s*\n\\s*", " ") + "}";
        } catch (InvalidProtocolBufferException e) {
            return "malformed, 0x" + hex(settings);
        }
    }

    /** The address identifies a long key, and is short enough to compare. */
    static String address(ByteString key) {
        return Members.key(key).address().toHex();
    }

    static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }
}
