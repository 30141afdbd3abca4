package io.quorate.apps.approvals.node.notify;

import io.quorate.api.text.Quoted;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes other members' texts harmless in Slack and Mattermost. A code span keeps both from formatting them. That is not
 * enough: both expand angle brackets inside it, and Slack also links URLs, domains and mail addresses there.
 */
final class ChatText {
    private static final int MAX_CHARACTERS = 200;
    private static final int MAX_ITEMS = 10;

    /**
     * Each of these is replaced by the look-alike in the same position. The two products share no way to escape them.
     */
    private static final String MARKUP = "`<>&[]*~|";

    private static final String LOOK_ALIKES = "'\u2039\u203a\uff06\uff3b\uff3d\u2217\u223c\u00a6";

    /**
     * No top-level domain begins with a digit, so version numbers keep their dots, and times keep their colons. IDNA
     * knows three further dots.
     */
    private static final Pattern LINK_PART =
            Pattern.compile("[.\u3002\uff0e\uff61](?=[^0-9 \"])|(?<![0-9]):(?=[^ \"])|:(?=[^0-9 \"])|@");

    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3,}");

    private ChatText() {}

    /** The text in quotes, on one line and shortened. */
    static String of(String text) {
        return "`" + defanged(text) + "`";
    }

    /** The first few texts, and the number of the others. */
    static String of(List<String> texts) {
        String first = texts.stream().limit(MAX_ITEMS).map(ChatText::of).collect(Collectors.joining(", "));
        return texts.size() > MAX_ITEMS ? first + " and " + (texts.size() - MAX_ITEMS) + " more" : first;
    }

    private static String defanged(String text) {
        String result = Quoted.whole(
                text.codePointCount(0, text.length()) <= MAX_CHARACTERS
                        ? text
                        : text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + "\u2026");
        for (int index = 0; index < MARKUP.length(); index++) {
            result = result.replace(MARKUP.charAt(index), LOOK_ALIKES.charAt(index));
        }
        result = LINK_PART.matcher(result).replaceAll(part -> part.group().equals("@") ? "(at)" : "($0)");
        return IP_ADDRESS
                .matcher(result)
                .replaceAll(address -> Matcher.quoteReplacement(address.group().replace(".", "(.)")));
    }
}
