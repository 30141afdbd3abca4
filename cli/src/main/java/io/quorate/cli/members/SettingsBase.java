package io.quorate.cli.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.crypto.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of the modules as they will be in the next epoch, on which a proposal is built.
 *
 * <p>On the chain, a proposal replaces all settings of a module, so it would undo whatever has changed since it was
 * made. To let its signers notice that, the second half of its salt is a digest of the settings that it replaces
 * (membership.md, Change the settings of a module). The chain does not interpret the salt.
 */
record SettingsBase(List<ModuleLine> modules) {
    private static final int RANDOM_BYTES = Proposals.SALT_BYTES / 2;

    static SettingsBase of(ChainParameters parameters) {
        return new SettingsBase(parameters.next().orElse(parameters.current()).modules());
    }

    /** Whether any of these actions replaces the settings of a module. */
    static boolean isNeededBy(List<Action> actions) {
        return actions.stream().anyMatch(action -> action.getSetParameters().getSettingsCount() > 0);
    }

    /** The settings of a module; the missing node if the chain has no such module. */
    JsonNode of(String module) {
        return modules.stream()
                .filter(line -> line.name().equals(module))
                .flatMap(line -> line.settings().stream())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** The proposal with the digest of these settings in its salt. */
    Proposal stamp(Proposal proposal) {
        ByteString random = proposal.getSalt().substring(0, RANDOM_BYTES);
        ObjectNode replaced = Json.object();
        for (Action action : proposal.getActionsList()) {
            action.getSetParameters()
                    .getSettingsList()
                    .forEach(each -> replaced.set(each.getModule(), of(each.getModule())));
        }
        byte[] digest = Sha256.hash(random.toByteArray(), replaced.toString().getBytes(StandardCharsets.UTF_8))
                .toBytes();
        return proposal.toBuilder()
                .setSalt(random.concat(ByteString.copyFrom(digest, 0, Proposals.SALT_BYTES - RANDOM_BYTES)))
                .build();
    }

    boolean isBaseOf(Proposal proposal) {
        return stamp(proposal).equals(proposal);
    }

    /** What the proposal would change in these settings, one line for each difference. */
    List<String> changes(Proposal proposal, ModuleSchemas schemas) {
        List<String> lines = new ArrayList<>();
        for (Action action : proposal.getActionsList()) {
            action.getSetParameters()
                    .getSettingsList()
                    .forEach(each -> lines.addAll(changes(each.getModule(), each.getSettings(), schemas)));
        }
        return lines;
    }

    private List<String> changes(String module, ByteString settings, ModuleSchemas schemas) {
        try {
            ModuleSchema<?, ?, ?, ?> schema = ModuleNames.require(schemas, module);
            // JSON would hide unknown fields.
            var unused = Encoding.decodeStrictly(schema.settings(), settings);
            return SettingsDifference.between(module, of(module), ProtoJson.bounded(schema.decodeSettings(settings)))
                    .stream()
                    .map(SettingsDifference::text)
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of(module + ": replaces all settings by ones that this program cannot read");
        }
    }
}
