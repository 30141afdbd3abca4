package io.quorate.system.fuzz;

import java.io.IOException;
import java.util.List;

/**
 * Decoders of untrusted bytes, with what must hold for every input. A target that needs package-private code is in
 * the package of that code.
 */
public interface FuzzTarget extends AutoCloseable {
    /** Valid inputs. They are not stored in the corpus, so that they follow a change of format. */
    List<byte[]> seeds() throws Exception;

    /** Whether a decoder accepts the input. Whatever this method throws is a finding. */
    boolean accepts(byte[] input) throws Exception;

    @Override
    default void close() throws IOException {}
}
