package io.quorate.api.governance;

import com.google.protobuf.ByteString;
import io.quorate.api.application.SettingsDifference;
import io.quorate.api.json.Json;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.ModuleLine;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.crypto.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The settings of the modules as they will be in the next epoch, on which a proposal is built.
 *
 * <p>On the chain, a proposal replaces all settings of a module, so it would undo whatever has changed since it was
 * made. To let its signers notice that, the second half of its salt is a digest of the settings that it replaces
 * (membership.md, Change the settings of a module). The chain does not interpret the salt.
 */
public record SettingsBase(List<ModuleLine> modules) {
    /** The objection to a proposal that {@link #isOutdated}. */
    public static final String OUTDATED = "the proposal was not built on the settings that will be in force, so it may"
            + " undo another proposal's change: have it proposed again";

    private static final int RANDOM_BYTES = Proposals.SALT_BYTES / 2;

    public static SettingsBase of(ChainParameters parameters) {
        return new SettingsBase(parameters.next().orElse(parameters.current()).modules());
    }

    /** The settings with which these actions replace those of modules, at once or by an upgrade. */
    public static Map<String, ByteString> replacedBy(List<Action> actions) {
        Map<String, ByteString> settings = new LinkedHashMap<>();
        for (Action action : actions) {
            action.getSetParameters()
                    .getSettingsList()
                    .forEach(each -> settings.put(each.getModule(), each.getSettings()));
            upgraded(action).forEach(module -> settings.put(module.getName(), module.getSettings()));
        }
        return settings;
    }

    private static Stream<GovernanceProto.Module> upgraded(Action action) {
        return action.getScheduleUpgrade().getModulesList().stream().filter(GovernanceProto.Module::hasSettings);
    }

    /** The settings of a module; the missing node if the chain has no such module. */
    public JsonNode of(String module) {
        return modules.stream()
                .filter(line -> line.name().equals(module))
                .flatMap(line -> line.settings().stream())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** The proposal with the digest of these settings in its salt. */
    public Proposal stamp(Proposal proposal) {
        ByteString random = proposal.getSalt().substring(0, RANDOM_BYTES);
        ObjectNode replaced = Json.object();
        replacedBy(proposal.getActionsList()).keySet().forEach(module -> replaced.set(module, of(module)));
        byte[] digest = Sha256.hash(random.toByteArray(), replaced.toString().getBytes(StandardCharsets.UTF_8))
                .toBytes();
        return proposal.toBuilder()
                .setSalt(random.concat(ByteString.copyFrom(digest, 0, Proposals.SALT_BYTES - RANDOM_BYTES)))
                .build();
    }

    /** Whether the proposal would change these settings, although it was built on others. */
    public boolean isOutdated(Proposal proposal, ModuleSchemas schemas) {
        return !stamp(proposal).equals(proposal) && !changes(proposal, schemas).isEmpty();
    }

    /** What the proposal would change in these settings, one line for each difference. */
    public List<String> changes(Proposal proposal, ModuleSchemas schemas) {
        List<String> lines = new ArrayList<>();
        for (Action action : proposal.getActionsList()) {
            action.getSetParameters()
                    .getSettingsList()
                    .forEach(each -> lines.addAll(changes(each.getModule(), each.getSettings(), schemas)));
            upgraded(action)
                    .filter(module -> !of(module.getName()).isMissingNode())
                    .forEach(module -> lines.add(module.getName() + ": the upgrade replaces all settings"));
        }
        return lines;
    }

    private List<String> changes(String module, ByteString settings, ModuleSchemas schemas) {
        try {
            ModuleSchema<?, ?, ?, ?> schema = ModuleNames.require(schemas, module);
            // JSON would hide unknown fields.
            var _ = Encoding.decodeStrictly(schema.settings(), settings);
            return SettingsDifference.between(module, of(module), ProtoJson.bounded(schema.decodeSettings(settings)))
                    .stream()
                    .map(SettingsDifference::text)
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of(module + ": replaces all settings by ones that this program cannot read");
        }
    }
}
