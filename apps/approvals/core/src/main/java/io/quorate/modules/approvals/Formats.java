package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * The checks and encodings that versions, openings and votes share. The checks throw {@link IllegalArgumentException}.
 */
final class Formats {
    /** The longest version or request, in bytes. With its signature it must fit into a transaction. */
    static final int MAX_DOCUMENT_BYTES = 48 * 1024;

    /** The longest name of a person or group, in characters. */
    static final int MAX_PERSON_LENGTH = 64;

    private Formats() {}

    static void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }

    /** Requires printable ASCII with single spaces between words, so that no two names look the same, also in HTML. */
    static void requireName(String what, String name, int maxLength) {
        for (int at = 0; at < name.length(); at++) {
            if (name.charAt(at) < ' ' || name.charAt(at) > '~') {
                throw new IllegalArgumentException(String.format(
                        Locale.ROOT,
                        "the name of %s must be printable ASCII: remove U+%04X",
                        what,
                        name.codePointAt(at)));
            }
        }
        if (name.isEmpty() || name.length() > maxLength) {
            throw new IllegalArgumentException("the name of " + what + " must have 1 to " + maxLength + " characters");
        }
        if (name.startsWith(" ") || name.endsWith(" ") || name.contains("  ")) {
            throw new IllegalArgumentException("the name of " + what + " may have only single spaces between words");
        }
    }

    static void checkVote(ApprovalsProto.Vote vote) {
        requireName("a signer", vote.getSigner(), MAX_PERSON_LENGTH);
        require(vote.getNumber() >= 1, "statements are numbered from 1");
        require(
                List.of(Choice.APPROVE, Choice.REJECT, Choice.WITHDRAW).contains(vote.getChoice()),
                "a vote must approve, reject or withdraw");
        PolicyStatements.requireComment(vote.getComment());
    }

    static void requireHash(String what, ByteString hash) {
        if (hash.size() != Hash.SIZE) {
            throw new IllegalArgumentException(what + " must have " + Hash.SIZE + " bytes");
        }
    }

    static ByteString hash(String tag, Message message) {
        return bytes(Sha256.hash(Encoding.utf8(tag), Encoding.encode(message)));
    }

    static ByteString bytes(Hash hash) {
        return ByteString.copyFrom(hash.toBytes());
    }

    static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }
}
