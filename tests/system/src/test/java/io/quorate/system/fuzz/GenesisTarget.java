package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.genesis.GenesisException;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.genesis.MemberFileFormat;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.Genesis;
import java.util.List;
import java.util.Optional;

/** Genesis files, and the member files and module schemas that they hold. */
final class GenesisTarget implements FuzzTarget {
    private static final KeySchemes SCHEMES = new KeySchemes(SignatureSchemes.ed25519(), SignatureSchemes.ed25519());

    /** The two founders of the seed. */
    private final List<MemberFile> signed =
            List.of(FuzzMembers.file(DevelopmentKeys.ALICE), FuzzMembers.file(DevelopmentKeys.BOB));

    @Override
    public List<byte[]> seeds() {
        StringValue text = StringValue.getDefaultInstance();
        return List.of(
                DevelopmentChains.bytes("dev"),
                DevelopmentChains.bytes("local"),
                GenesisFormat.write(FuzzMembers.genesis()),
                MemberFileFormat.write(signed.get(0)),
                SchemaCodec.encode(KvModule.SCHEMA).toByteArray(),
                SchemaCodec.encode(ModuleSchema.of("notes", 1, text, text, text, text))
                        .toByteArray());
    }

    @Override
    public boolean accepts(byte[] input) {
        return isGenesis(input)
                | isMemberFile(input)
                | decoded(() -> SchemaCodec.decode(ByteString.copyFrom(input))).isPresent();
    }

    private static boolean isGenesis(byte[] input) {
        Optional<Genesis> result = decoded(GenesisException.class, () -> GenesisFormat.parse(input, "input"));
        result.ifPresent(genesis -> require(
                GenesisFormat.parse(GenesisFormat.write(genesis), "copy").equals(genesis),
                "a rewritten genesis file names the same chain"));
        return result.isPresent();
    }

    private boolean isMemberFile(byte[] input) {
        Optional<MemberFile> result = decoded(GenesisException.class, () -> MemberFileFormat.parse(input, "input"))
                .flatMap(file -> decoded(() -> {
                    MemberFiles.check(file, SCHEMES);
                    return file;
                }));
        result.ifPresent(file -> require(signed.contains(file), "an altered member file is refused"));
        return result.isPresent();
    }
}
