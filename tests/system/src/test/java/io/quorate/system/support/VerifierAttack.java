package io.quorate.system.support;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.SeenTransactions;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes messages that are expensive to verify, and for which no penalty is provable: batches of expired transactions of
 * the attacker's operator key, and a signed proposal of them for a distant view. The batches carry the signatures,
 * because the attacker's transport sends the proposal in compact form.
 */
final class VerifierAttack {
    private static final int TRANSACTIONS = 4 * Limits.MAX_FORWARDED;

    /** Together they have more transactions than a node's cache, so sending them in a cycle is as good as new ones. */
    private static final int BODIES = 3 * SeenTransactions.CAPACITY / 2 / TRANSACTIONS;

    private final ChainId chain;
    private final Signer validator;
    private final List<List<Transaction>> bodies;
    private int sent;

    VerifierAttack(ChainId chain, Signer validator, Signer operator) {
        this.chain = chain;
        this.validator = validator;
        this.bodies = IntStream.range(0, BODIES)
                .mapToObj(number -> body(chain, operator, number))
                .toList();
    }

    private static List<Transaction> body(ChainId chain, Signer sender, int number) {
        return IntStream.range(0, TRANSACTIONS)
                .mapToObj(salt -> new Transaction.Draft(
                        chain,
                        sender.publicKey(),
                        new Transaction.Salt(number, salt),
                        new BlockTime(1),
                        List.of(new byte[] {6})))
                .map(draft -> draft.signed(sender.sign(draft.signingBytes())))
                .toList();
    }

    /** Returns the batches of the next 400 transactions, and their proposal. */
    List<Message> next(Epoch epoch, ValidatorIndex self) {
        List<Transaction> body = bodies.get(sent++ % BODIES);
        List<Message> messages = new ArrayList<>();
        for (int from = 0; from < TRANSACTIONS; from += Limits.MAX_FORWARDED) {
            messages.add(new Message.TransactionsMessage(body.subList(from, from + Limits.MAX_FORWARDED)));
        }
        messages.add(proposal(epoch, self, body));
        return messages;
    }

    private Message proposal(Epoch epoch, ValidatorIndex self, List<Transaction> body) {
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                chain,
                epoch,
                new Height(1),
                new BlockId(Hash.ZERO),
                self,
                BlockTime.EPOCH,
                body.size(),
                Block.operationCount(body),
                Block.bodySize(body),
                MerkleTree.root(body.stream().map(Transaction::bytes).toList()),
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO);
        VoteSubject subject =
                VoteSubject.notarize(new Round(epoch, new View(1_000_000_000L + sent)), View.ZERO, header.id());
        Vote vote = new Vote(subject, self, validator.sign(SigningBytes.of(chain, subject)));
        return new Message.ProposalMessage(new BlockProposal(Block.of(header, body), vote), Optional.empty());
    }
}
