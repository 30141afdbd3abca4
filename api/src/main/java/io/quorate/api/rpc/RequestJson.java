package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/** The request of a signed decision, in parameters and results of RPC methods. */
public record RequestJson(
        @Doc("what is to be approved and why, in the opener's words; may have several lines")
        @Values(max = Request.MAX_DESCRIPTION_BYTES)
        Optional<String> description,

        @Doc("an HTTP or HTTPS address with more about it") @Values(max = Request.MAX_LINK_LENGTH)
        Optional<String> link,

        @Doc("the files or images to approve; with any, a vote is approve or reject")
        @Values(max = Request.MAX_SUBJECTS)
        Optional<List<SubjectJson>> subjects,

        @Doc(
                "the time from which on the approval is no longer valid, in whole seconds; requires a deadline that is not later")
        @Values(min = 0)
        Optional<BlockTime> validUntilMillis) {

    /** A subject of a request. */
    public record SubjectJson(
            @Doc("its name, such as a file's without directories") @Values(min = 1, max = RequestSubject.MAX_NAME_BYTES)
            String name,

            @Doc("its SHA-256 digest") Hash sha256) {}

    public static RequestJson of(Request request) {
        return new RequestJson(
                Optional.of(request.description()).filter(text -> !text.isEmpty()),
                Optional.of(request.link()).filter(text -> !text.isEmpty()),
                Optional.of(request.subjects().stream()
                        .map(subject -> new SubjectJson(subject.name(), subject.sha256()))
                        .toList()),
                request.validUntil());
    }

    /**
     * The request that this describes.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public Request toRequest() {
        return new Request(
                description.orElse(""),
                link.orElse(""),
                subjects.orElse(List.of()).stream()
                        .map(subject -> new RequestSubject(subject.name(), subject.sha256()))
                        .toList(),
                validUntilMillis);
    }
}
