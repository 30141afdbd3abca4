package io.quorate.node.daemon;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.config.Chains;
import io.quorate.node.runtime.ScratchReplica;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits, proposes and finalizes some transactions on a private copy of the chain {@code dev}, in memory. Java thereby
 * loads and links the code that a block with transactions needs. Otherwise it would do so in the first view of the
 * first load, which on a busy machine outlasts that view. The rehearsal shares no state, key or metric with the node.
 */
final class Rehearsal {
    static final int BLOCKS = 8;
    static final int TRANSACTIONS_PER_BLOCK = 32;

    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private final Genesis genesis = Chains.load("dev");
    private final Chain chain = LoadedChain.of(genesis).create(Chains.votes(genesis), ModuleErrors.IGNORE);
    private final Verifier verifier = Verifier.of(genesis, Chains.votes(genesis), SignatureSchemes.ed25519());
    private final BlockStore store = new MemoryBlockStore();
    private final Signer operator = DevelopmentKeys.ALICE.operator().signer();

    /** Rehearses on a thread of its own, which does not keep the process alive. */
    static void start() {
        Thread thread = new Thread(() -> LOG.debug("rehearsed {} transactions", new Rehearsal().run()), "rehearsal");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the number of transactions that succeeded. */
    long run() {
        Replica replica = ScratchReplica.of(
                genesis,
                chain,
                store,
                VotingKeys.of(DevelopmentKeys.ALICE.consensus().signer()));
        Ingress ingress = new Ingress(verifier, key -> false, replica, new TransactionFilter(chain, store));
        PeerId peer = new PeerId("rehearsal");
        replica.start(genesis.time());
        long succeeded = 0;
        for (int number = 0; number < BLOCKS; number++) {
            Input received =
                    ingress.receive(peer, overTheWire(transactions(number))).orElseThrow();
            replica.step(genesis.time(), List.of(received)::forEach);
            Block block = store.head().orElseThrow().block();
            var _ = ingress.receive(peer, overTheWire(new Message.BlockResponse(block, Optional.empty(), true)));
            succeeded += store.results(block.height()).orElseThrow().stream()
                    .filter(TransactionResult.Ok.class::isInstance)
                    .count();
        }
        return succeeded;
    }

    private Message transactions(int block) {
        List<Transaction> transactions = new ArrayList<>();
        for (int key = 0; key < TRANSACTIONS_PER_BLOCK; key++) {
            Transaction.Draft draft = new Transaction.Draft(
                    genesis.chain(),
                    operator.publicKey(),
                    new Transaction.Salt(block, key),
                    genesis.time().plus(Duration.ofMinutes(1)),
                    List.of(KvCalls.put("alice/" + key, Bytes.of(new byte[1])).encode()));
            transactions.add(draft.signed(operator.sign(draft.signingBytes())));
        }
        return new Message.TransactionsMessage(transactions);
    }

    private static Message overTheWire(Message message) {
        return WireCodec.decode(WireCodec.encode(message));
    }
}
