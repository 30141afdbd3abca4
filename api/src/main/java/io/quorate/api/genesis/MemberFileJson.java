package io.quorate.api.genesis;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.MembersProto.FileKey;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import java.util.List;
import java.util.Locale;

/** The content of a member file, by itself or inside a genesis file. */
record MemberFileJson(
        @Doc("the format of the file") @Values(oneOf = MemberFileJson.FORMAT)
        String format,

        @Doc("1 to 64 of A-Z a-z 0-9 . _ -") String name,

        @Doc("one owner key, at most one consensus key, and operator and node keys")
        List<Key> keys,

        @Doc("where the member's nodes listen") List<String> addresses) {
    static final String FORMAT = "quorate-member-1";

    record Key(
            @Doc("what the key may do") @Values(oneOf = {"owner", "operator", "node", "consensus"})
            String role,

            @Doc("the whole public key") PublicKey key,
            @Doc("its signature of the file") Signature proof) {}

    static MemberFileJson of(MemberFile file) {
        List<Key> keys = file.getKeysList().stream()
                .map(key -> new Key(
                        Members.label(key.getRole()),
                        Members.key(key.getKey()),
                        Signature.of(key.getProof().toByteArray())))
                .toList();
        return new MemberFileJson(FORMAT, file.getName(), keys, file.getAddressesList());
    }

    /**
     * The message that the keys have signed.
     *
     * @throws IllegalArgumentException if it is malformed; signatures are not checked
     */
    MemberFile message() {
        MemberFile.Builder builder = MemberFile.newBuilder().setName(name).addAllAddresses(addresses);
        for (Key key : keys) {
            builder.addKeys(FileKey.newBuilder()
                    .setRole(Role.valueOf(key.role().toUpperCase(Locale.ROOT)))
                    .setKey(Members.bytes(key.key()))
                    .setProof(ByteString.copyFrom(key.proof().toBytes())));
        }
        MemberFile file = builder.build();
        MemberFiles.checkForm(file);
        return file;
    }
}
