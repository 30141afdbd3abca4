package io.quorate.system.fuzz;

import io.quorate.api.application.Applications;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV2;
import io.quorate.modules.proto.LogV2Proto;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A chain of members with development keys. Alice has the stake to decide a proposal alone. */
public final class FuzzMembers {
    private FuzzMembers() {}

    static Signer operator(DevelopmentKeys keys) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(keys.operator().seed()).toBytes());
    }

    static MemberFile file(DevelopmentKeys keys) {
        return MemberFiles.create(
                keys.id(),
                List.of(
                        Map.entry(Role.OWNER, keys.operator().signer()),
                        Map.entry(Role.OPERATOR, operator(keys)),
                        Map.entry(Role.NODE, keys.node().signer()),
                        Map.entry(Role.CONSENSUS, keys.consensus().signer())),
                List.of());
    }

    static Genesis genesis() {
        return new Genesis(
                        new ChainId(Hash.ZERO),
                        "fuzz",
                        true,
                        new BlockTime(1_700_000_000_000L),
                        "ed25519",
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        Duration.ofMinutes(1),
                        new BlockLimits(1 << 20, 1_000),
                        List.of(
                                MemberFiles.founder(file(DevelopmentKeys.ALICE), new VotingPower(100)),
                                MemberFiles.founder(file(DevelopmentKeys.BOB), new VotingPower(10))))
                .withModules(modules());
    }

    /** Those of a development chain, with the log {@code @attested} beside {@code @shared}. */
    public static List<ModuleSpec> modules() {
        List<String> members = List.of("alice", "bob");
        LogV2Proto.Settings.Builder logs = LogModuleV2.SCHEMA.settings().toBuilder();
        logs.addSharedBuilder().setName("@shared").addAllMembers(members);
        logs.addSharedBuilder()
                .setName("@attested")
                .addMembers("alice")
                .getAttestationBuilder()
                .setWindow(2);
        return Applications.developmentModules(members).stream()
                .map(module -> module.name().equals(LogModule.NAME) ? LogModuleV2.SCHEMA.spec(logs.build()) : module)
                .toList();
    }
}
