package io.quorate.modules.statements;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a signed decision asks its electors to approve (approvals.md, Requests). It never changes. The constructor throws
 * {@link IllegalArgumentException} if a part is malformed. Description and link are the opener's words, so treat them as
 * untrusted. Immutable.
 *
 * @param description plain text, which may have several lines or be empty
 * @param link an HTTP or HTTPS address, or the empty string
 * @param subjects with different names. If there are any, a vote is {@link #APPROVE} or {@link #REJECT}
 * @param validUntil the time from which on the approval is no longer valid, in whole seconds
 */
public record Request(String description, String link, List<RequestSubject> subjects, Optional<BlockTime> validUntil) {
    public static final String APPROVE = "approve";
    public static final String REJECT = "reject";

    /** Maximum length of the description, in bytes of UTF-8. */
    public static final int MAX_DESCRIPTION_BYTES = 2048;

    /** Maximum length of the link, in characters. */
    public static final int MAX_LINK_LENGTH = 512;

    public static final int MAX_SUBJECTS = 16;

    /** Maximum number of electors of a signed decision, because each of its votes counts all ballots again. */
    public static final int MAX_ELECTORS = 100;

    /** 9999-12-31T23:59:59Z, the last time that a statement can show with a year of four digits. */
    private static final long MAX_VALID_UNTIL = 253_402_300_799_000L;

    private static final Pattern LINK = Pattern.compile("https?://[!-~]+");
    private static final byte[] HASH_TAG = "quorate.request.v1".getBytes(StandardCharsets.US_ASCII);

    public Request {
        PlainText.requireLines("a description", description, MAX_DESCRIPTION_BYTES);
        if (!link.isEmpty()
                && (link.length() > MAX_LINK_LENGTH || !LINK.matcher(link).matches())) {
            throw new IllegalArgumentException("a link begins with https:// or http://, and has at most "
                    + MAX_LINK_LENGTH + " ASCII characters and no spaces");
        }
        subjects = List.copyOf(subjects);
        if (subjects.size() > MAX_SUBJECTS) {
            throw new IllegalArgumentException(
                    "a request has at most " + MAX_SUBJECTS + " subjects, not " + subjects.size());
        }
        if (subjects.stream().map(RequestSubject::name).distinct().count() < subjects.size()) {
            throw new IllegalArgumentException("two subjects of the request have the same name");
        }
        if (validUntil
                .filter(end -> end.millis() % 1000 != 0 || end.millis() > MAX_VALID_UNTIL)
                .isPresent()) {
            throw new IllegalArgumentException("the end of a validity is a whole second before the year 10000");
        }
    }

    /** Whether an elector may vote for this value. */
    public boolean allows(String value) {
        return subjects.isEmpty() || value.equals(APPROVE) || value.equals(REJECT);
    }

    /** The hash by which statements name this request. */
    public Hash hash() {
        return Sha256.hash(HASH_TAG, Encoding.encode(toProto()));
    }

    public QuorumProto.Request toProto() {
        QuorumProto.Request.Builder out =
                QuorumProto.Request.newBuilder().setDescription(description).setLink(link);
        subjects.forEach(subject -> out.addSubjectsBuilder()
                .setName(subject.name())
                .setSha256(ByteString.copyFrom(subject.sha256().toBytes())));
        validUntil.ifPresent(end -> out.setValidUntil(end.millis()));
        return out.build();
    }

    /**
     * Reads what {@link #toProto} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Request of(QuorumProto.Request request) {
        return new Request(
                request.getDescription(),
                request.getLink(),
                request.getSubjectsList().stream()
                        .map(subject -> new RequestSubject(
                                subject.getName(), Hash.of(subject.getSha256().toByteArray())))
                        .toList(),
                request.hasValidUntil() ? Optional.of(new BlockTime(request.getValidUntil())) : Optional.empty());
    }
}
