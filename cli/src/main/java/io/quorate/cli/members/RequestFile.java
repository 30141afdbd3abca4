package io.quorate.cli.members;

import com.google.protobuf.ByteString;
import io.quorate.api.governance.OwnerRequestText;
import io.quorate.api.json.Doc;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.cli.options.JsonFiles;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An owner request on its way to or from the owner; once signed, the parameters of {@code member.submit}. It has no
 * description, which could differ from the bytes.
 */
record RequestFile(
        @Doc("an encoded quorate.governance.OwnerRequest") Bytes request,
        @Doc("the whole key that signed it") Optional<PublicKey> ownerKey,
        @Doc("the signature") Optional<Signature> signature) {

    static RequestFile of(OwnerRequest request) {
        return new RequestFile(Bytes.of(Encoding.encode(request)), Optional.empty(), Optional.empty());
    }

    /** Reads a file whose request is well-formed. */
    static RequestFile read(Path path) {
        RequestFile file = JsonFiles.read(path, RequestFile.class, "an owner request");
        var _ = OperatorException.check(path + " is not an owner request that this version can show: ", file::decoded);
        return file;
    }

    OwnerRequest decoded() {
        return OwnerRequests.decode(encoded());
    }

    List<String> words() {
        return OwnerRequestText.lines(encoded());
    }

    boolean isSigned() {
        return ownerKey.isPresent() && signature.isPresent();
    }

    RequestFile signedBy(Signer owner) {
        return new RequestFile(
                request, Optional.of(owner.publicKey()), Optional.of(owner.sign(OwnerRequests.statement(encoded()))));
    }

    private ByteString encoded() {
        return ByteString.copyFrom(request.toBytes());
    }
}
