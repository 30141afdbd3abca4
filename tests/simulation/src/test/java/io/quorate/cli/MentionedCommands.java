package io.quorate.cli;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the calls of {@code quorate} that the strings of a Java source mention. */
final class MentionedCommands {
    private static final Pattern TOKEN = Pattern.compile(
            "//[^\n]*|(?s:/\\*.*?\\*/)|'(?:\\\\.|[^'])+'" + "|\"\"\"((?s:.*?))\"\"\"|\"((?:\\\\.|[^\"\\\\])*+)\"");
    private static final Pattern CALL = Pattern.compile(
            "(?<![\\w/.-]|--token )quorate ((?:--)?[a-z].*?)(?=[,.:;]\\s|[,.:;]?(?:$|%n)|[()'`|\n]|\\\\n|  |$| quorate )");

    /** What follows the program's name in prose, in the first lines of files, and in signed texts. */
    private static final Pattern NO_CALL = Pattern.compile(
            "on both|that wrote|signer that|profile rewrites|development key|key check|data format|backup 1|snapshot file [12]");

    private MentionedCommands() {}

    /** The words of each call, up to the end of its clause. They may include prose. */
    static List<List<String>> in(String source) {
        return CALL.matcher(source.contains("quorate ") ? strings(source) : "")
                .results()
                .map(call -> call.group(1))
                .filter(call -> !NO_CALL.matcher(call).lookingAt())
                .map(call -> List.of(call.split(" ")))
                .toList();
    }

    /** One line for each concatenation, with {@code $VALUE} in place of what is no literal. */
    private static String strings(String source) {
        StringBuilder text = new StringBuilder();
        int end = 0;
        for (MatchResult token : TOKEN.matcher(source).results().toList()) {
            String literal = token.group(1) != null ? token.group(1) : token.group(2);
            if (literal != null) {
                String gap = source.substring(end, token.start()).strip();
                text.append(gap.equals("+") ? "" : gap.matches("\\+[^;]*\\+") ? "$VALUE" : "\n")
                        .append(literal);
                end = token.end();
            }
        }
        return text.toString();
    }
}
