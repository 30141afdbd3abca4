package io.quorate.api.genesis;

import io.quorate.api.json.Json;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.crypto.file.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads and writes member files: see encodings.md, Member files. Their signatures depend on the chain's scheme, so the
 * caller checks them, with {@link MemberFiles#check}.
 */
public final class MemberFileFormat {
    /** Maximum length of a file, in bytes. */
    public static final int MAX_BYTES = 1024 * 1024;

    private MemberFileFormat() {}

    /**
     * Reads a member file.
     *
     * @throws IOException if it can't be read, or is longer than {@link #MAX_BYTES}
     * @throws GenesisException if it is malformed
     */
    public static MemberFile read(Path file) throws IOException {
        return parse(TextFile.read(file, MAX_BYTES), "member file " + file);
    }

    /**
     * Parses the content of a member file.
     *
     * @param source name of the source in error messages
     * @throws GenesisException if it is malformed
     */
    public static MemberFile parse(byte[] bytes, String source) {
        try {
            return Json.parse(Json.read(bytes), MemberFileJson.class).message();
        } catch (IllegalArgumentException e) {
            throw new GenesisException(source + ": " + e.getMessage());
        }
    }

    /** Writes a signed member file. */
    public static byte[] write(MemberFile file) {
        return (Json.of(MemberFileJson.of(file)).toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
