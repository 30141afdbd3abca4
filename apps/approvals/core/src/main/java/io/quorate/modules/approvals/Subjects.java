package io.quorate.modules.approvals;

import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import java.util.List;
import java.util.Optional;

/** Makes and compares the subjects of requests. Stateless. */
public final class Subjects {
    private Subjects() {}

    /**
     * A file, image or other artifact, by its name and its SHA-256 digest.
     *
     * @throws IllegalArgumentException with a sentence for the user, if no subject can have this name
     */
    public static Subject of(String name, Hash sha256) {
        Openings.checkPath(name);
        return Subject.newBuilder()
                .setName(name)
                .setSha256(Formats.bytes(sha256))
                .build();
    }

    /**
     * A sentence that names the first of somebody's subjects that a request lacks. Empty if the request has them all,
     * and there is at least one or the request has none.
     */
    public static Optional<String> difference(List<Subject> given, List<Subject> requested) {
        if (given.isEmpty() && !requested.isEmpty()) {
            return Optional.of("the request has subjects, and none was given to compare them with");
        }
        return given.stream()
                .filter(subject -> !requested.contains(subject))
                .findFirst()
                .map(subject -> describe(subject, requested));
    }

    private static String describe(Subject given, List<Subject> requested) {
        String name = quoted(given);
        for (Subject other : requested) {
            if (other.getName().equals(given.getName())) {
                return name + " has the digest sha256:" + Formats.hex(given.getSha256())
                        + ", but the request is for sha256:" + Formats.hex(other.getSha256());
            }
        }
        return name + " is not a subject of the request"
                + requested.stream()
                        .filter(other -> other.getSha256().equals(given.getSha256()))
                        .findFirst()
                        .map(other -> ", but has the digest of " + quoted(other))
                        .orElse("");
    }

    /** A name is printable ASCII without backslashes, so only its quotes need escaping. */
    private static String quoted(Subject subject) {
        return '"' + subject.getName().replace("\"", "\\\"") + '"';
    }
}
