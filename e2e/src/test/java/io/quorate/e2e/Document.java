package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A page of the documentation. Tests run the commands in its code blocks. */
record Document(String text) {
    static Document of(String name) throws IOException {
        return new Document(Files.readString(Path.of("..", "docs", name)));
    }

    /** Removes the command that starts a node from a page's first block. Returns the rest, which waits for the node. */
    static String waiting(String block) {
        String start = "quorate --chain dev --tmp >node.log 2>&1 &\nNODE=http://127.0.0.1:9944\n";
        assertThat(block).startsWith(start);
        return block.substring(start.length());
    }

    /** The code blocks in a language, in order. */
    List<String> blocks(String language) {
        List<String> blocks = new ArrayList<>();
        String fence = "\n```" + language + "\n";
        for (int at = text.indexOf(fence); at >= 0; at = text.indexOf(fence, at + 1)) {
            int begin = at + fence.length();
            blocks.add(text.substring(begin, text.indexOf("\n```", begin) + 1));
        }
        return blocks;
    }
}
