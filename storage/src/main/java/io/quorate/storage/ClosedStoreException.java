package io.quorate.storage;

/** The database was used after it was closed. That is no defect in work that was under way when the node stopped. */
public final class ClosedStoreException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Creates it. */
    public ClosedStoreException() {
        super("the database is closed");
    }
}
