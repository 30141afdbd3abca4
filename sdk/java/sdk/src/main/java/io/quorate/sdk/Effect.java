package io.quorate.sdk;

import io.quorate.client.QuorateClient.CheckedRead;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import java.io.IOException;

/** Whether any attempt of a write may have changed the chain. Not thread-safe. */
final class Effect {
    private boolean possible;

    /** Makes the request that carries the write. */
    <T> T send(CheckedRead<T> request) throws RpcErrorException, IOException, InterruptedException {
        boolean earlier = possible;
        possible = true;
        try {
            return request.run();
        } catch (RpcErrorException | IOException e) {
            possible = earlier || RpcConnection.mayHaveRun(e);
            throw e;
        }
    }

    /** Notes a proof that the only transaction of the write has failed. */
    void exclude() {
        possible = false;
    }

    boolean isPossible() {
        return possible;
    }
}
