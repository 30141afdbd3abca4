package io.quorate.node.runtime;

import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.StorageException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The resources that a node has opened. Closes the newest first. Not thread-safe. */
final class Resources implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /**
     * Creates an owner of resources. If that fails, closes what it has opened.
     *
     * @throws OperatorException if a file or the database cannot be used
     */
    static <T> T open(Function<Resources, T> owner) {
        Resources resources = new Resources();
        try {
            return owner.apply(resources);
        } catch (StorageException e) {
            resources.close();
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        } catch (RuntimeException | Error e) {
            resources.close();
            throw e;
        }
    }

    /** Adds a resource, and returns it. */
    <T extends AutoCloseable> T add(T resource) {
        opened.push(resource);
        return resource;
    }

    /** Closes all resources, even if closing one of them fails. */
    @Override
    public void close() {
        while (!opened.isEmpty()) {
            AutoCloseable resource = opened.pop();
            try {
                resource.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                LOG.warn("while stopping: {}", e.toString());
            }
        }
    }
}
