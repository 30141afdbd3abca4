package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import java.util.Optional;

/** What the result of a call means to people. A transaction can succeed although a module has refused one of its calls. */
public record CallMeaning(
        @Doc("a few words for lists, such as rejected (conflict); absent if the call simply succeeded")
        Optional<String> outcome,

        @Doc("whether the sender did not get what it asked for")
        boolean refused,

        @Doc("a sentence that explains the outcome") Optional<String> explanation,

        @Doc("the page of the dashboard that shows what the call is about")
        Optional<Page> page) {

    public record Page(
            @Doc("what the page shows") String title,
            @Doc("the fragment of its URL, without #") String address) {}

    /** A call that simply succeeded. */
    public static CallMeaning success() {
        return new CallMeaning(Optional.empty(), false, Optional.empty(), Optional.empty());
    }

    /** A call that changed nothing, because an earlier one had done the same. */
    public static CallMeaning repetition(String explanation) {
        return new CallMeaning(Optional.of("repeated"), false, Optional.of(explanation), Optional.empty());
    }

    /** A call whose sender did not get what it asked for. */
    public static CallMeaning refusal(String outcome, String explanation) {
        return new CallMeaning(Optional.of(outcome), true, Optional.of(explanation), Optional.empty());
    }

    public CallMeaning leadingTo(String title, String address) {
        return new CallMeaning(outcome, refused, explanation, Optional.of(new Page(title, address)));
    }
}
