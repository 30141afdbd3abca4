package io.quorate.cli.reference;

import static java.util.stream.Collectors.joining;

import java.util.stream.Stream;

/** Turns the plain text of descriptions into Markdown. */
final class Markdown {
    private Markdown() {}

    /** One line, in which options and members of {@code data} are code, and nothing else is markup. */
    static String text(String plain) {
        return plain.strip()
                .replaceAll("\\s+", " ")
                .replaceAll("[*<]", "\\\\$0")
                .replaceAll("(?<![\\w-])(--[a-z][a-z0-9-]*|data\\.[a-z]\\w+)", "`$1`");
    }

    /** Joins those that are not empty. */
    static String paragraphs(String... paragraphs) {
        return Stream.of(paragraphs).filter(text -> !text.isEmpty()).collect(joining("\n\n"));
    }

    /** An indented code block, wrapped after commas. */
    static String block(String code) {
        return "    " + code.replaceAll("(.{1,100})(?:(?<=,) |$)", "$1\n      ").strip();
    }
}
