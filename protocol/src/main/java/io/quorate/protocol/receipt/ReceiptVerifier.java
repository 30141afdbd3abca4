package io.quorate.protocol.receipt;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Verifies receipts of one chain, given only its genesis. It needs no node, no network and no files. The same receipt
 * always gives the same outcome, and no input makes it throw. Thread-safe.
 *
 * <p>The work is bounded by the receipt's length: each signature in it is checked once.
 */
public final class ReceiptVerifier {
    private final Genesis genesis;
    private final SignatureScheme votes;
    private final EntryNames names;
    private final Verifier signatures;

    /**
     * For one chain.
     *
     * @param votes the signature scheme that genesis names
     * @param transactions the scheme of transactions with short keys (Ed25519)
     * @param names maps entries of the application to keys of the state
     */
    public ReceiptVerifier(Genesis genesis, SignatureScheme votes, SignatureScheme transactions, EntryNames names) {
        this.genesis = genesis;
        this.votes = votes;
        this.names = names;
        this.signatures = Verifier.of(genesis, votes, transactions);
    }

    /** For callers that need no transaction's content: it refuses content that is not signed in the votes' scheme. */
    public ReceiptVerifier(Genesis genesis, SignatureScheme votes, EntryNames names) {
        this(genesis, votes, votes, names);
    }

    /** Checks the protobuf form of a receipt. */
    public Outcome verify(byte[] bytes, Optional<TrustedBlock> trustedBlock) {
        Receipt receipt;
        try {
            receipt = StoredForms.receipt(bytes);
        } catch (IllegalArgumentException e) {
            return new Outcome.Unproven(Check.FORM, "not a valid receipt: " + e.getMessage());
        }
        return verify(receipt, trustedBlock);
    }

    /** Checks a receipt that was decoded before, from protobuf or JSON. */
    public Outcome verify(Receipt receipt, Optional<TrustedBlock> trustedBlock) {
        try {
            checkFinal(BlockProof.of(receipt), trustedBlock);
            checkClaim(receipt);
            require(Check.SEAL, StoredForms.seal(receipt).equals(receipt.seal()), "the receipt was damaged or changed");
            Step last = receipt.last();
            return new Outcome.Proven(
                    receipt.claim(),
                    receipt.proven(),
                    last.header(),
                    last.set().powerOf(last.certificate().signers()),
                    last.set().total(),
                    receipt.steps().size(),
                    trustedBlock.isPresent(),
                    schemes(receipt));
        } catch (CheckFailedException refusal) {
            return new Outcome.Unproven(refusal.check, refusal.reason);
        }
    }

    /** Checks that a block is final, as for a receipt. Returns the first failed check, if any. */
    public Optional<Outcome.Unproven> verify(BlockProof proof, Optional<TrustedBlock> trustedBlock) {
        try {
            checkFinal(proof, trustedBlock);
            return Optional.empty();
        } catch (CheckFailedException refusal) {
            return Optional.of(new Outcome.Unproven(refusal.check, refusal.reason));
        }
    }

    private void checkFinal(BlockProof proof, Optional<TrustedBlock> trustedBlock) throws CheckFailedException {
        checkChain(proof.headers());
        Trust trust = start(proof, trustedBlock);
        for (Step step : proof.steps()) {
            checkStep(step, trust);
            trust = Trust.of(step.header(), step.set());
        }
        checkDescent(proof);
        checkTrustedBlock(proof, trustedBlock);
    }

    /** The length of a valid signature names its scheme. */
    private List<String> schemes(Receipt receipt) {
        return votes.members().stream()
                .filter(scheme -> receipt.steps().stream()
                        .flatMap(step -> step.certificate().signatures().stream())
                        .anyMatch(signature -> signature.length() == scheme.signatureLength()))
                .map(SignatureScheme::id)
                .toList();
    }

    /** Whether the first of some certified headers follows from genesis, provided that its signatures are valid. */
    public boolean beginsAtGenesis(List<Step> steps) {
        return Trust.of(genesis).reaches(steps.getFirst());
    }

    /**
     * Checks certified headers that are to lead from genesis to the last one. Returns the first failed check, if any.
     */
    public Optional<Outcome.Unproven> verify(List<Step> steps) {
        return verify(Trust.of(genesis), steps);
    }

    /**
     * Checks that certified headers are validly signed, and that each follows from the one before. That proves nothing
     * about the first one: see {@link #beginsAtGenesis} and {@link #links}. Returns the first failed check, if any.
     */
    public Optional<Outcome.Unproven> verifyFromFirst(List<Step> steps) {
        Step first = steps.getFirst();
        return verify(
                new Trust(
                        Height.ZERO,
                        first.header().epoch(),
                        first.set(),
                        first.set().hash()),
                steps);
    }

    private Optional<Outcome.Unproven> verify(Trust start, List<Step> steps) {
        try {
            checkChain(steps.stream().map(Step::header).toList());
            Trust trust = start;
            for (Step step : steps) {
                checkStep(step, trust);
                trust = Trust.of(step.header(), step.set());
            }
            return Optional.empty();
        } catch (CheckFailedException refusal) {
            return Optional.of(new Outcome.Unproven(refusal.check, refusal.reason));
        }
    }

    /**
     * Whether the last header of a path follows from a trusted block.
     *
     * @param height the height of the trusted block
     * @param set the validator set that it names for the next block
     * @param link certified headers from there to the path's last one; may be empty
     * @param path verified from genesis or from its first step
     */
    public boolean links(Height height, ValidatorSet set, List<Step> link, List<Step> path) {
        Step target = path.getLast();
        Trust trust = new Trust(height, Epoch.ZERO, set, set.hash());
        for (Step step : path) {
            // An earlier step would hand the trust back to validators that may have left since.
            if ((step.equals(target) || step.header().height().isAfter(height))
                    && trust.trustedPower(step.set(), step.certificate().signers())
                            .isQuorumOf(set.total())) {
                return true;
            }
        }
        return !link.isEmpty()
                && link.getLast().header().equals(target.header())
                && verify(trust, link).isEmpty();
    }

    private void checkChain(List<BlockHeader> headers) throws CheckFailedException {
        for (BlockHeader header : headers) {
            require(
                    Check.CHAIN,
                    header.chain().equals(genesis.chain()),
                    "block " + header.height() + " is of chain "
                            + header.chain().shortHex() + ", not "
                            + genesis.chain().shortHex());
            require(
                    Check.CHAIN,
                    header.version() == BlockHeader.VERSION,
                    "block " + header.height() + " is of version " + header.version() + ", not " + BlockHeader.VERSION);
        }
    }

    private Trust start(BlockProof proof, Optional<TrustedBlock> trustedBlock) throws CheckFailedException {
        if (proof.checkpoint().isEmpty()) {
            return Trust.of(genesis);
        }
        Receipt.Checkpoint checkpoint = proof.checkpoint().get();
        BlockHeader header = checkpoint.header();
        String begins = "it begins at block " + header.height() + ":" + header.id();
        TrustedBlock anchor = requirePresent(Check.START, trustedBlock, begins + ", which was not given as trusted");
        require(
                Check.START,
                anchor.is(header),
                begins + ", not at " + anchor + ": fetch the receipt again from the trusted block");
        require(
                Check.SET,
                checkpoint.set().hash().equals(header.validators()),
                "the set of block " + header.height() + " does not match the hash in its header");
        return Trust.of(header, checkpoint.set());
    }

    private void checkStep(Step step, Trust trust) throws CheckFailedException {
        BlockHeader header = step.header();
        Certificate certificate = step.certificate();
        ValidatorSet set = step.set();
        Signers signers = certificate.signers();
        String block = "block " + header.height();
        require(
                Check.ORDER,
                trust.height().number() < header.height().number()
                        && !header.epoch().isBefore(trust.epoch()),
                block + " of epoch " + header.epoch() + " does not come after block " + trust.height() + " of epoch "
                        + trust.epoch());
        // A notarization names a block too, but does not make it final.
        require(
                Check.CERTIFICATE,
                certificate.kind() == VoteKind.FINALIZE,
                "the certificate of " + block + " is not a finalization");
        require(
                Check.CERTIFICATE,
                certificate.subject().block().equals(header.id()),
                "the certificate is for a block other than " + block);
        require(
                Check.CERTIFICATE,
                certificate.round().epoch().equals(header.epoch()),
                "the certificate of " + block + " is of epoch "
                        + certificate.round().epoch() + ", not " + header.epoch());
        require(
                Check.SET,
                set.hash().equals(header.validators()),
                "the set of " + block + " does not match the hash in its header");
        require(
                Check.QUORUM,
                signers.setSize() == set.size(),
                "the certificate of " + block + " is of a set of " + signers.setSize() + ", not " + set.size());
        require(
                Check.QUORUM,
                set.isQuorum(signers),
                "power " + set.powerOf(signers) + " of " + set.total() + " signed " + block + ": no quorum");
        require(
                Check.TRUST,
                trust.reaches(header, set, signers),
                "no chain of trust leads from the set of epoch " + trust.epoch() + " to that of " + block + " in epoch "
                        + header.epoch() + ": of power " + trust.set().total() + ", "
                        + trust.trustedPower(set, signers) + " signed it");
        VerificationResult<Certificate> verdict =
                signatures.certificate(certificate, EpochSets.of(header.epoch(), set));
        if (verdict instanceof VerificationResult.Invalid<Certificate> rejected) {
            throw new CheckFailedException(Check.SIGNATURES, "the certificate of " + block + ": " + rejected.reason());
        }
        require(Check.SIGNATURES, verdict instanceof VerificationResult.Accepted<Certificate>, "the set is not known");
    }

    /** Each header contains the hash of its parent, so the certified header proves all of them. */
    private static void checkDescent(BlockProof proof) throws CheckFailedException {
        BlockHeader below = proof.last().header();
        for (int i = proof.descent().size() - 1; i >= 0; i--) {
            BlockHeader header = proof.descent().get(i);
            require(
                    Check.DESCENT,
                    below.parent().equals(header.id()),
                    "block " + header.height() + " is not the parent of block " + below.height());
            below = header;
        }
    }

    private static void checkTrustedBlock(BlockProof proof, Optional<TrustedBlock> trustedBlock)
            throws CheckFailedException {
        if (trustedBlock.isPresent()) {
            require(
                    Check.CHECKPOINT,
                    proof.headers().stream().anyMatch(trustedBlock.get()::is),
                    "the trusted block " + trustedBlock.get()
                            + " is not in the receipt: fetch the receipt again from that block");
            // The steps then begin before the trusted block. Readers take the certified block as their next trusted
            // block.
            BlockHeader certified = proof.last().header();
            require(
                    Check.CHECKPOINT,
                    proof.descent().stream()
                            .filter(trustedBlock.get()::is)
                            .allMatch(anchor -> anchor.nextValidators().equals(certified.validators())),
                    "block " + certified.height() + " is not signed by the validators that the trusted block names");
        }
    }

    private void checkClaim(Receipt receipt) throws CheckFailedException {
        switch (receipt.claim()) {
            case Receipt.Entry entry -> check(receipt.proven(), entry);
            case Receipt.Entries several -> check(receipt.proven(), several);
            case Receipt.Execution execution -> check(receipt.proven(), execution);
            case Receipt.Unexecuted unexecuted -> check(receipt.proven(), unexecuted);
        }
    }

    private void check(BlockHeader header, Receipt.Entries several) throws CheckFailedException {
        for (Receipt.Entry entry : several.entries()) {
            checkProof(header, entry);
        }
        Receipt.Entry last = several.entries().getLast();
        Optional<byte[]> later = last.value();
        for (int i = several.predecessors().size() - 1; i >= 0; i--) {
            byte[] earlier = several.predecessors().get(i);
            require(
                    Check.LINKS,
                    later.isPresent() && names.precedes(last.kind(), earlier, later.get()),
                    "the hashes do not link the entries: one was changed, left out or moved");
            later = Optional.of(earlier);
        }
        for (Receipt.Run run : several.runs()) {
            require(
                    Check.LINKS,
                    names.commitsTo(several.entries().getFirst(), run),
                    "the hashes do not link the entries to the state: one was changed, left out or moved");
        }
        for (Receipt.Run run : several.runs()) {
            require(
                    Check.OPENING,
                    run.openings().isEmpty() || names.opens(several.entries().getFirst(), run),
                    "a disclosed key does not decrypt its entry");
        }
    }

    private void check(BlockHeader header, Receipt.Unexecuted unexecuted) throws CheckFailedException {
        check(header, unexecuted.entry());
        byte[] value = requirePresent(
                Check.PROOF,
                unexecuted.entry().value(),
                "an absent entry does not prove that the transaction was not executed");
        List<Hash> sets = requirePresent(
                Check.PROOF,
                names.executed(unexecuted.entry().kind(), value, unexecuted.expiry()),
                "the state of block " + header.height() + " is not proven to cover all transactions with this expiry");
        require(
                Check.PROOF,
                sets.size() == unexecuted.gaps().size(),
                "it names " + sets.size() + " sets of transactions, and "
                        + unexecuted.gaps().size() + " are shown");
        Hash id = unexecuted.id().hash();
        for (int i = 0; i < sets.size(); i++) {
            require(
                    Check.PROOF,
                    unexecuted.gaps().get(i).excludes(sets.get(i), id),
                    "the transaction is not proven absent from set " + (i + 1) + " of " + sets.size());
        }
    }

    private void check(BlockHeader header, Receipt.Entry entry) throws CheckFailedException {
        checkProof(header, entry);
        Deque<Reference> due = new ArrayDeque<>(references(entry));
        for (Receipt.Entry part : entry.parts()) {
            require(
                    Check.PARTS,
                    new Reference(part.kind(), part.name()).equals(due.poll()),
                    "a part is missing, out of order, or belongs to another entry");
            checkProof(header, part);
            due.addAll(references(part));
        }
        require(Check.PARTS, due.isEmpty(), "a part is missing");
    }

    private List<Reference> references(Receipt.Entry entry) {
        return entry.value()
                .map(value -> names.references(new Reference(entry.kind(), entry.name()), value))
                .orElse(List.of());
    }

    private void checkProof(BlockHeader header, Receipt.Entry entry) throws CheckFailedException {
        StateKey key = requirePresent(
                Check.NAME,
                names.key(entry.kind(), entry.name()),
                "the application has no entries of this kind and name");
        byte[] name = key.toBytes();
        // consensus.md, Blocks and execution: the state root is that of the state after the block
        Hash root = header.stateRoot();
        if (entry.value().isPresent()) {
            require(
                    Check.PROOF,
                    entry.proof().includes(root, name, entry.value().get()),
                    "the state of block " + header.height() + " is not proven to contain this value");
        } else {
            require(
                    Check.PROOF,
                    entry.proof().excludes(root, name),
                    "the state of block " + header.height() + " is not proven to lack this entry");
        }
    }

    private void check(BlockHeader header, Receipt.Execution execution) throws CheckFailedException {
        // The number of leaves is not part of the root, so it is taken from the header.
        MerkleProof path = new MerkleProof(execution.index(), header.transactionCount(), execution.siblings());
        require(
                Check.PROOF,
                path.proves(header.resultsRoot(), execution.result().toBytes()),
                "block " + header.height() + " is not proven to contain this transaction result");
        if (execution.content().isEmpty()) {
            return;
        }
        Transaction content = execution.content().get();
        require(
                Check.CONTENT,
                content.id().equals(execution.result().transaction()),
                "the sender and calls are those of another transaction than the result");
        // The id does not cover the signature. With it, not even a quorum can attribute calls to somebody else's key.
        if (signatures.transaction(content) instanceof VerificationResult.Invalid<Transaction> rejected) {
            throw new CheckFailedException(Check.CONTENT, rejected.reason());
        }
    }

    private static void require(Check check, boolean holds, String otherwise) throws CheckFailedException {
        if (!holds) {
            throw new CheckFailedException(check, otherwise);
        }
    }

    private static <T> T requirePresent(Check check, Optional<T> value, String otherwise) throws CheckFailedException {
        if (value.isEmpty()) {
            throw new CheckFailedException(check, otherwise);
        }
        return value.get();
    }

    /** Carries a failed check out of the nested methods; has no stack trace. */
    private static final class CheckFailedException extends Exception {
        private final Check check;
        private final String reason;

        CheckFailedException(Check check, String reason) {
            super(reason, null, false, false);
            this.check = check;
            this.reason = reason;
        }
    }
}
