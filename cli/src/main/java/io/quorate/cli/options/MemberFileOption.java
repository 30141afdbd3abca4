package io.quorate.cli.options;

import io.quorate.api.genesis.GenesisException;
import io.quorate.api.genesis.MemberFileFormat;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;

/** Reads the member file that an option names. */
public final class MemberFileOption {
    private MemberFileOption() {}

    /**
     * Reads the file, without checking its signatures.
     *
     * @throws OperatorException if it cannot be read, or is malformed
     */
    public static MemberFile read(Path file) {
        try {
            return FileErrors.explain("cannot read member file " + file, () -> MemberFileFormat.read(file));
        } catch (GenesisException e) {
            throw OperatorException.usage(String.valueOf(e.getMessage()));
        }
    }
}
