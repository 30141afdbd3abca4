package io.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the calls of {@code quorate} in a script. It knows as much of the shell's syntax as the manual uses. */
final class ShellCommands {
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\(([^()]*)\\)");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?ms)<<-?['\"]?(\\w+)['\"]?([^\n]*)\n.*?^\\s*\\1$");
    private static final Pattern TOKEN = Pattern.compile(
            "#[^\n]*" // a comment
                    + "|\\d?[<>]+&? *[^\\s;|&]+" // a redirection
                    + "|([\n;|&()])" // the end of a command
                    + "|((?:'[^']*'|\"(?:\\\\.|[^\"\\\\])*+\"|[^\\s;|&()<>])++)"); // a word

    /** What may stand before the program: keywords, assignments, and wrappers with their options. */
    private static final Pattern PREFIX =
            Pattern.compile("[!{$]|if|then|else|do|while|until|exec|env|sudo|\\w+=.*|-.*");

    private ShellCommands() {}

    /** The arguments of each call. Calls in substitutions come first. */
    static List<List<String>> in(String script) {
        List<List<String>> calls = new ArrayList<>();
        Matcher inner = SUBSTITUTION.matcher(script);
        if (inner.find()) {
            calls.addAll(in(inner.group(1)));
            calls.addAll(in(inner.replaceFirst("SUBSTITUTED")));
            return calls;
        }
        String text = HERE_DOCUMENT.matcher(script).replaceAll("$2").replace("\\\n", " ") + "\n";
        List<String> words = new ArrayList<>();
        for (MatchResult token : TOKEN.matcher(text).results().toList()) {
            if (token.group(2) != null) {
                words.add(token.group(2));
            } else if (token.group(1) != null) {
                int program = program(words);
                if (program < words.size() && words.get(program).matches("(.*/)?quorate")) {
                    calls.add(List.copyOf(words.subList(program + 1, words.size())));
                }
                words.clear();
            }
        }
        return calls;
    }

    private static int program(List<String> words) {
        int at = 0;
        while (at < words.size() && PREFIX.matcher(words.get(at)).matches()) {
            at += words.get(at).equals("-u") ? 2 : 1; // sudo's user may be named quorate too
        }
        return at;
    }
}
