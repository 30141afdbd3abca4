package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.PlainText;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The form of what an attempt asks for. See approvals.md, Openings. Stateless. */
public final class Openings {
    public static final int MAX_SUBJECTS = 256;

    private static final int MAX_NAME_LENGTH = 128;
    private static final int MAX_SUBJECT_LENGTH = 255;
    private static final int MAX_DESCRIPTION_BYTES = 2_048;
    private static final int MAX_LINK_LENGTH = 512;
    private static final Pattern LINK = Pattern.compile("https?://[!-~]+");

    /** 9999-12-31T23:59:59Z, the last time that a statement can show with a year of four digits. */
    static final long MAX_TIME = 253_402_300_799_000L;

    private Openings() {}

    /**
     * Checks an opening without state.
     *
     * @throws IllegalArgumentException with a sentence for its author, if it is not well-formed
     */
    public static void check(Opening opening) {
        checkId(opening.getId());
        Formats.requireHash("the hash of a version", opening.getVersion());
        Formats.requireName("a signer", opening.getSigner(), Formats.MAX_PERSON_LENGTH);
        checkTime("a deadline", opening.getDeadline());
        checkDescription(opening.getDescription());
        String link = opening.getLink();
        Formats.require(
                link.isEmpty()
                        || (link.length() <= MAX_LINK_LENGTH
                                && LINK.matcher(link).matches()),
                "a link must begin with https:// or http://, and have at most 512 ASCII characters and no spaces");
        Name name = opening.getId().getName();
        if (name.getAmendment()) {
            Formats.require(opening.hasNextVersion(), "an amendment must carry the next version");
            Version next = new PolicyVersion(opening.getNextVersion()).message();
            Formats.require(
                    next.getPolicy().equals(name.getPolicy())
                            && next.getPrevious().equals(opening.getVersion()),
                    "the next version must name the policy and the version that it amends");
        } else {
            Formats.require(opening.hasRequest(), "an opening that is no amendment must carry a request");
            checkRequest(opening.getRequest(), opening.getDeadline());
        }
    }

    private static void checkDescription(String description) {
        int length = Encoding.utf8(description).length;
        if (length > MAX_DESCRIPTION_BYTES) {
            throw new IllegalArgumentException("a description has at most " + MAX_DESCRIPTION_BYTES + " bytes, not "
                    + length + ": shorten it, and give the address of the full text as the link (--link)");
        }
        PlainText.requireLines("a description", description, MAX_DESCRIPTION_BYTES);
    }

    static void checkId(AttemptId id) {
        checkName(id.getName());
        Formats.require(id.getNumber() >= 1, "attempts are numbered from 1");
    }

    static void checkName(Name name) {
        Names.requireFull("a policy", name.getPolicy());
        requireName(name.getName());
    }

    /**
     * Returns the name of a request or amendment.
     *
     * @throws IllegalArgumentException with a sentence for its author, if it is not well-formed
     */
    public static String requireName(String name) {
        Formats.requireName("a request or amendment", name, MAX_NAME_LENGTH);
        return name;
    }

    private static void checkRequest(Request request, long deadline) {
        Formats.require(
                request.getSubjectsCount() <= MAX_SUBJECTS && request.getSerializedSize() <= Formats.MAX_DOCUMENT_BYTES,
                "a request may have at most 256 subjects within 48 KiB");
        String previous = "";
        for (Subject subject : request.getSubjectsList()) {
            checkPath(subject.getName());
            Formats.requireHash("the digest of a subject", subject.getSha256());
            Formats.require(
                    previous.compareTo(subject.getName()) < 0,
                    "subjects must have different names, in ascending order");
            previous = subject.getName();
        }
        if (request.hasValidUntil()) {
            checkTime("the end of a validity", request.getValidUntil());
            Formats.require(deadline <= request.getValidUntil(), "the validity must not end before the deadline");
        }
    }

    /** A path has one spelling, and does not lead out of the directory in which an approver compares the files. */
    static void checkPath(String name) {
        Formats.requireName("a subject", name, MAX_SUBJECT_LENGTH);
        String enclosed = "/" + name + "/";
        Formats.require(
                Stream.of("//", "/./", "/../", "\\").noneMatch(enclosed::contains),
                "the name of a subject must be a relative path without '.', '..', empty parts or backslashes");
    }

    private static void checkTime(String what, long millis) {
        Formats.require(
                millis > 0 && millis <= MAX_TIME && millis % 1_000 == 0,
                what + " must be a whole second before the year 10000");
    }

    /** The hash by which statements name an opening. */
    public static ByteString hash(Opening opening) {
        return Formats.hash("quorate.opening.v1", opening);
    }

    /** The hash of what is to be approved: the next version, the subjects or, if there are none, the description. */
    public static ByteString artifact(Opening opening) {
        Opening.Builder content = Opening.newBuilder();
        if (opening.hasNextVersion()) {
            content.setNextVersion(opening.getNextVersion());
        } else if (opening.getRequest().getSubjectsCount() > 0) {
            content.getRequestBuilder().addAllSubjects(opening.getRequest().getSubjectsList());
        } else {
            content.setDescription(opening.getDescription());
        }
        return Formats.hash("quorate.artifact.v1", content.build());
    }
}
