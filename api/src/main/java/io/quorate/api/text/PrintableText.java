package io.quorate.api.text;

/** Makes untrusted text safe for logs and terminals. */
public final class PrintableText {
    private PrintableText() {}

    /** Keeps at most {@code limit} characters, and replaces those that are not printable ASCII by '?'. */
    public static String printable(String text, int limit) {
        StringBuilder safe = new StringBuilder(Math.min(text.length(), limit));
        for (int i = 0; i < text.length() && i < limit; i++) {
            char c = text.charAt(i);
            safe.append(c >= ' ' && c < 127 ? c : '?');
        }
        return text.length() > limit ? safe.append("...").toString() : safe.toString();
    }
}
