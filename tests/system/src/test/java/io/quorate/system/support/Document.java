package io.quorate.system.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A page of the documentation. Tests run the commands in its code blocks. */
public record Document(String text) {
    public static Document of(String name) throws IOException {
        return new Document(Files.readString(Path.of("../..", "docs", name)));
    }

    /** The code blocks in a language, in order. */
    public List<String> blocks(String language) {
        // A block in a list is indented like its fences.
        return Pattern.compile("(?ms)^( *)```" + language + "\\n(.*?)^\\1```")
                .matcher(text)
                .results()
                .map(block -> block.group(2).replaceAll("(?m)^" + block.group(1), ""))
                .toList();
    }
}
