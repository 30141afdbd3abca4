package io.quorate.storage.tree;

/** A file of the tree is damaged or missing. A rebuild repairs it. */
public final class TreeDamageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public TreeDamageException(String message) {
        super(message);
    }
}
