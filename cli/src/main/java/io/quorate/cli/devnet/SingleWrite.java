package io.quorate.cli.devnet;

import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.net.ConnectException;

/**
 * Makes a node sign one transaction. Each call would sign a new one, so the call is repeated only after an error that
 * says that nothing was sent. After any other, such as a timeout on a busy machine, this waits for the effect instead.
 *
 * @param write asks the node to sign
 * @param effect asks the node whether the write has taken effect
 */
public record SingleWrite(Call<?> write, Call<Boolean> effect) {
    /** A call to a node. */
    public interface Call<T> {
        T make() throws RpcErrorException, IOException, InterruptedException;
    }

    /** Decides whether to go on. */
    interface Patience {
        /** Pauses before the next attempt, or throws to give up. */
        void pauseAfter(String problem) throws InterruptedException;
    }

    /** Returns when the write has taken effect. */
    void run(Patience patience) throws InterruptedException {
        boolean mayBeSent = false;
        while (true) {
            String problem = "the transaction is not final";
            try {
                if (!mayBeSent) {
                    var _ = write.make();
                    mayBeSent = true;
                }
                if (effect.make()) {
                    return;
                }
            } catch (RpcErrorException e) {
                mayBeSent |= e.mayHaveTakenEffect();
                problem = RpcClient.describe(e);
            } catch (IOException e) {
                mayBeSent |= !(e instanceof ConnectException);
                problem = String.valueOf(e.getMessage());
            }
            patience.pauseAfter(problem);
        }
    }
}
