package io.quorate.cli.options;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto.NewKey;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The file of {@code quorate member prove-key}: a key's proof of possession. It holds no secret. */
public record KeyProofFile(
        @Doc("the member that the key agrees to serve") String member,
        @Doc("the address of that member's owner key") PublicKey owner,

        @Doc("the key's role") @Values(oneOf = {"owner", "operator", "instance", "node", "consensus"})
        String role,

        @Doc("the whole key") PublicKey key,

        @Doc("its signature of the member, the owner and the role")
        Signature proof) {

    public static KeyProofFile of(Signer key, String member, PublicKey owner, Role role) {
        return new KeyProofFile(
                member,
                owner.address(),
                Members.label(role),
                key.publicKey(),
                key.sign(KeyPossession.statement(member, owner, role)));
    }

    /** Reads a proof, which must be for one of these roles. */
    public static KeyProofFile read(Path file, Role... roles) {
        KeyProofFile proof = JsonFiles.read(file, KeyProofFile.class, "a file of quorate member prove-key");
        if (!List.of(roles).contains(proof.provenRole())) {
            throw OperatorException.usage(file + " is a proof for the role " + proof.role() + ": make one with --role "
                    + List.of(roles).stream().map(Members::label).collect(Collectors.joining(" or ")));
        }
        return proof;
    }

    public Role provenRole() {
        return Role.valueOf(role.toUpperCase(Locale.ROOT));
    }

    public NewKey message() {
        return NewKey.newBuilder()
                .setKey(Members.bytes(key))
                .setProof(ByteString.copyFrom(proof.toBytes()))
                .build();
    }

    /**
     * The key with its proof, after a check that the chain will not refuse it for naming another member or owner key.
     */
    public NewKey messageFor(String name, PublicKey ownerKey) {
        if (!member.equals(name)) {
            throw OperatorException.failure("the proof is for member " + member + ", not " + name
                    + ": use the node (--rpc) or owner key of " + member + ", or make a proof with --member " + name);
        }
        if (provenRole() != Role.OWNER && !owner.equals(ownerKey)) {
            throw OperatorException.failure(
                    "the proof is for the owner key " + owner + ": make one with --owner " + ownerKey);
        }
        return message();
    }
}
