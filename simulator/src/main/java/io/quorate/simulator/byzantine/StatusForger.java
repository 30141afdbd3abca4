package io.quorate.simulator.byzantine;

import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Claims a height and a round that it has not reached, serves forged blocks, and floods its peers with requests. */
final class StatusForger implements Adversary {
    /** The last block that was served to each node. */
    private final TreeMap<Integer, Block> served = new TreeMap<>();

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.StatusMessage reported) {
            Status status = reported.status();
            Round ahead =
                    new Round(status.round().epoch(), status.round().view().plus(40));
            out.accept(new Message.StatusMessage(
                    new Status(ahead, status.finalizedHeight().plus(50), ahead, Signers.none(self.nodes()))));
        } else if (message instanceof Message.BlockResponse blockResponse) {
            Block forged = Optional.ofNullable(served.get(to))
                    .filter(last ->
                            last.height().next().equals(blockResponse.block().height()))
                    .map(last -> Forgery.empty(self, blockResponse.block(), last.header()))
                    .orElseGet(() -> Forgery.twin(blockResponse.block()));
            served.put(to, forged);
            out.accept(new Message.BlockResponse(forged, Optional.empty()));
        } else {
            out.accept(message);
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        for (int i = 0; i < 2; i++) {
            self.sendToAll(new Message.VoteRequest(self.round()));
            self.sendToAll(new Message.BlockRequest(
                    new BlockId(Sha256.hash(new byte[] {(byte) self.random().nextLong()}))));
            self.sendToAll(new Message.RangeRequest(Height.ZERO.next(), 64));
        }
    }
}
