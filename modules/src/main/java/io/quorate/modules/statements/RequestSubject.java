package io.quorate.modules.statements;

import io.quorate.crypto.hash.Hash;

/**
 * Something that a request asks to approve, such as a file or an image. The constructor throws {@link
 * IllegalArgumentException} if the name is malformed.
 *
 * @param name one line of plain text, without a space at either end; for a file, its name without directories
 */
public record RequestSubject(String name, Hash sha256) {
    /** Maximum length of a name, in bytes of UTF-8. */
    public static final int MAX_NAME_BYTES = 255;

    public RequestSubject {
        PlainText.requireLine("the name of a subject", name, 1, MAX_NAME_BYTES);
        if (name.startsWith(" ") || name.endsWith(" ")) {
            throw new IllegalArgumentException("the name of a subject may not begin or end with a space");
        }
    }

    /** The subject as a statement shows it: {@code sha256:DIGEST NAME}. */
    @Override
    public String toString() {
        return "sha256:" + sha256.toHex() + " " + name;
    }
}
