package io.quorate.cli.members;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.options.MemberFileOption;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Names the member for which a machine without the owner key prepares new keys. */
final class MemberOptions {
    @Option(
            names = "--member",
            required = true,
            paramLabel = "FILE",
            description = "The member file, from quorate member new.")
    private Path file = Path.of("");

    @Option(
            names = "--owner",
            paramLabel = "KEY",
            description = "The member's owner key, as quorate member show prints it. Default: that of the member file.")
    private Optional<String> owner = Optional.empty();

    /** The file may be a pipe, which can be read only once. */
    private Optional<MemberFile> loaded = Optional.empty();

    MemberFile file() {
        loaded = Optional.of(loaded.orElseGet(() -> MemberFileOption.read(file)));
        return loaded.orElseThrow();
    }

    PublicKey owner() {
        return owner.map(hex -> OperatorException.check("--owner " + hex + ": ", () -> PublicKey.fromHex(hex)))
                .orElseGet(() -> MemberFiles.owner(file()));
    }

    KeyProofFile prove(KeyEntry key, Role role) {
        return KeyProofFile.of(key.signer(), file().getName(), owner(), role);
    }
}
