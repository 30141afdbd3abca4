package io.quorate.modules.statements;

import io.quorate.chain.module.Encoding;

/**
 * A text that somebody reads and signs. Nobody parses it: whoever checks a signature builds the text anew. Immutable.
 */
public interface StatementText {
    /** The text. Each line ends with a line feed. */
    String text();

    /** The bytes that are signed: {@link #text} in UTF-8. */
    default byte[] toBytes() {
        return Encoding.utf8(text());
    }
}
