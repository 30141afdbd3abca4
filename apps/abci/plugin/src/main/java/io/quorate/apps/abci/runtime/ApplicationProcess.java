package io.quorate.apps.abci.runtime;

/**
 * An application that the adapter runs itself. The methods are called on the adapter's thread, and may block briefly.
 */
public interface ApplicationProcess {
    /** Starts the application unless it is running. It is called every 100 ms while there is no connection. */
    void start();

    /** Returns when no process of the application is left, not even one that an earlier run of the adapter started. */
    void end();
}
