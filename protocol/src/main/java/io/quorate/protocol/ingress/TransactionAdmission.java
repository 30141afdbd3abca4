package io.quorate.protocol.ingress;

import io.quorate.protocol.ingress.CheckedTransactions.State;
import io.quorate.protocol.ingress.Input.Content;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the transactions that a peer delivers, and decides who pays for that (consensus.md, Admission). The peer pays
 * until a transaction proves to be new and validly signed, and then its signer pays. A member therefore cannot make an
 * honest relay pay for its costly transactions, and nobody can make a member pay by replaying or forging its
 * transactions. Thread-safe.
 */
final class TransactionAdmission {
    private final Verifier verifier;
    private final TransactionCheck check;
    private final CheckedTransactions checked = new CheckedTransactions();

    TransactionAdmission(Verifier verifier, TransactionCheck check) {
        this.verifier = verifier;
        this.check = check;
    }

    /**
     * Returns the transactions that may enter the mempool. Only a bad signature or a wrong chain is the peer's fault.
     * The other refusals depend on the state, in which either node may be behind.
     */
    VerificationResult<Content.NewTransactions> admit(
            List<Transaction> transactions, BlockTime now, AdmissionMeter meter) {
        List<Verified<Transaction>> admitted = new ArrayList<>(transactions.size());
        return Checks.each(
                transactions.size(),
                index -> admit(transactions.get(index), now, meter, admitted),
                () -> new VerificationResult.Accepted<>(Verified.trusted(new Content.NewTransactions(admitted))));
    }

    /**
     * Adds a transaction to {@code admitted} if it passes. Returns a verdict only if it makes the whole message
     * invalid.
     */
    private Optional<VerificationResult<Content.NewTransactions>> admit(
            Transaction transaction, BlockTime now, AdmissionMeter meter, List<Verified<Transaction>> admitted) {
        // Another thread may commit a block that revokes the key between these two checks.
        Optional<Share> share =
                check.checkInclusion(transaction, now).isEmpty() ? check.share(transaction) : Optional.empty();
        if (share.isEmpty()) {
            meter.chargePeer();
            return Optional.empty();
        }
        Share signer = share.get();
        State before = checked.get(transaction.id());

        boolean signerPays = before == State.NEW;
        if (signerPays && !meter.hasTimeLeft(signer)) {
            meter.chargePeer();
            return Optional.empty();
        }
        VerificationResult<Transaction> verdict = verifier.transaction(transaction);
        if (!(verdict instanceof VerificationResult.Accepted<Transaction> accepted)) {
            meter.chargePeer();
            return Optional.of(verdict.map(never -> new Content.NewTransactions(List.of())));
        }
        // A transaction that was admitted before is not checked again. The exception is a transaction in a member's
        // reserved lane, whose admission also depends on the member's balance.
        boolean admissible = (before == State.ADMITTED && !signer.lane())
                || check.checkAdmission(transaction).isEmpty();
        checked.put(transaction.id(), signer.member(), admissible ? State.ADMITTED : State.WITHHELD);
        if (admissible) {
            admitted.add(accepted.verified());
        }
        // The signer also pays for the check that admits a transaction which was withheld before. It could
        // otherwise save up such transactions, and release them through a relay when they are due.
        boolean released = before == State.WITHHELD && admissible;
        if (signerPays || released) {
            meter.chargeSigner(signer);
        } else {
            meter.chargePeer();
        }
        return Optional.empty();
    }

    /** Forgets the transactions of a final block, which the state now rejects as replays. */
    void finalized(Block block) {
        block.transactions().forEach(transaction -> checked.remove(transaction.id()));
    }
}
