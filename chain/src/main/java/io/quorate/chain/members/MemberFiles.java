package io.quorate.chain.members;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.proto.MembersProto.FileKey;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Signs and checks member files. Each key signs the whole file, so nobody can combine the keys of two organisations.
 */
public final class MemberFiles {
    public static final int MAX_ADDRESSES = 8;

    private static final Pattern ADDRESS = Pattern.compile("/[!-~]{1,399}");
    private static final ByteString TAG = ByteString.copyFromUtf8("quorate.member.v1");

    private MemberFiles() {}

    /** The bytes that each key of the file signs. */
    public static byte[] statement(MemberFile file) {
        MemberFile.Builder unsigned = file.toBuilder();
        unsigned.getKeysBuilderList().forEach(FileKey.Builder::clearProof);
        return TAG.concat(Encoding.embed(unsigned.build())).toByteArray();
    }

    /** A signed file with these keys, in this order. */
    public static MemberFile create(String name, List<Map.Entry<Role, Signer>> keys, List<String> addresses) {
        MemberFile.Builder unsigned = MemberFile.newBuilder().setName(name).addAllAddresses(addresses);
        keys.forEach(key -> unsigned.addKeysBuilder()
                .setRole(key.getKey())
                .setKey(Members.bytes(key.getValue().publicKey())));
        MemberFile file = unsigned.build();
        for (Map.Entry<Role, Signer> key : keys) {
            file = sign(file, key.getValue());
        }
        return file;
    }

    /** The file with the proof of this key, if it lists the key. */
    public static MemberFile sign(MemberFile file, Signer signer) {
        MemberFile.Builder signed = file.toBuilder();
        signed.getKeysBuilderList().stream()
                .filter(key -> key.getKey().equals(Members.bytes(signer.publicKey())))
                .forEach(key -> key.setProof(
                        ByteString.copyFrom(signer.sign(statement(file)).toBytes())));
        return signed.build();
    }

    /** The whole keys of a role. The file must be well-formed. */
    public static List<PublicKey> keys(MemberFile file, Role role) {
        return file.getKeysList().stream()
                .filter(key -> key.getRole() == role)
                .map(key -> Members.key(key.getKey()))
                .toList();
    }

    /** The address of the owner key. The file must be well-formed. */
    public static PublicKey owner(MemberFile file) {
        return keys(file, Role.OWNER).getFirst().address();
    }

    /** The member file of a founder, if it has one. */
    public static Optional<MemberFile> of(Genesis.Member founder) {
        return founder.file().map(bytes -> Encoding.decodeStrictly(MemberFile.getDefaultInstance(), bytes));
    }

    /**
     * The founder of a well-formed file.
     *
     * @throws IllegalArgumentException if it has no consensus key
     */
    public static Genesis.Member founder(MemberFile file, VotingPower stake) {
        PublicKey consensusKey = keys(file, Role.CONSENSUS).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(file.getName()
                        + " has no consensus key, and each founder has a validator: admit it later, by a proposal"));
        return new Genesis.Member(file.getName(), consensusKey, owner(file), stake, Optional.of(Encoding.embed(file)));
    }

    /**
     * Checks the form and all signatures.
     *
     * @throws IllegalArgumentException with the first problem
     */
    public static void check(MemberFile file, KeySchemes schemes) {
        checkForm(file);
        unproven(file, schemes).ifPresent(key -> {
            throw new IllegalArgumentException("the " + Members.label(key.getRole()) + " key "
                    + Members.key(key.getKey()).brief() + " is invalid, or has not signed this member file");
        });
    }

    /** The first key that is invalid or has not signed the file. */
    public static Optional<FileKey> unproven(MemberFile file, KeySchemes schemes) {
        byte[] statement = statement(file);
        return file.getKeysList().stream()
                .filter(key -> !schemes.verifies(key.getRole(), key.getKey(), statement, key.getProof()))
                .findFirst();
    }

    /**
     * Checks all but the signatures.
     *
     * @throws IllegalArgumentException with the first problem
     */
    public static void checkForm(MemberFile file) {
        Identifiers.require("the name of a member", file.getName());
        checkAddresses(file.getAddressesList());
        long distinct = file.getKeysList().stream()
                .map(key -> Members.key(key.getKey()))
                .distinct()
                .count();
        if (distinct < file.getKeysCount()) {
            throw new IllegalArgumentException("a member file lists a key twice: each role needs a key of its own");
        }
        int consensus = keys(file, Role.CONSENSUS).size();
        int service = keys(file, Role.OPERATOR).size() + keys(file, Role.NODE).size();
        if (keys(file, Role.OWNER).size() != 1
                || consensus > 1
                || service > MemberRegistry.MAX_SERVICE_KEYS
                || 1 + consensus + service < distinct) {
            throw new IllegalArgumentException("a member file has one owner key, at most one consensus key, at most "
                    + MemberRegistry.MAX_SERVICE_KEYS + " operator and node keys, and no others");
        }
    }

    /**
     * Checks the number and the characters of addresses. Nodes ignore one that they cannot parse.
     *
     * @throws IllegalArgumentException if one is wrong
     */
    public static void checkAddresses(List<String> addresses) {
        if (addresses.size() > MAX_ADDRESSES || !addresses.stream().allMatch(ADDRESS.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "a member has at most " + MAX_ADDRESSES + " addresses, each a multiaddr of at most 400 characters");
        }
    }
}
