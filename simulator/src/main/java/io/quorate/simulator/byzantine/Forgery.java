package io.quorate.simulator.byzantine;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.plan.Field;
import io.quorate.simulator.plan.Rule.Change;
import io.quorate.simulator.plan.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Changes one field of a message, and then brings everything that depends on it up to date, as far as the attacker's keys allow. */
final class Forgery {
    /** They lie on both sides of the window of views, and of the tolerance for clocks. */
    private static final List<Long> STEPS = List.of(2L, 10L, 63L, 64L, 65L, 1_000L, 3_000L);

    private static final long FAR = 1_000_000_000;

    private final AdversaryContext self;
    private final Observations seen;
    private final TransactionLoads loads;

    Forgery(AdversaryContext self, Observations seen) {
        this.self = self;
        this.seen = seen;
        this.loads = new TransactionLoads(self);
    }

    /** The id of a block that does not exist. */
    static BlockId unknownBlock(BlockId id) {
        return new BlockId(Sha256.hash(id.hash().toBytes()));
    }

    /** Returns the changed message, or nothing if no such message can be encoded, such as one with a negative height. */
    Optional<Message> apply(Message message, Change change) {
        try {
            return Optional.of((Message) changed(message, change.field().path(), change));
        } catch (RecordParts.Refused e) {
            return Optional.empty();
        }
    }

    private Object changed(Object whole, List<String> path, Change change) {
        if (path.isEmpty()) {
            return replacement(whole, change);
        }
        String name = path.getFirst();
        List<String> rest = path.subList(1, path.size());
        if (whole instanceof Block block) {
            return name.equals("header")
                    ? Block.of((BlockHeader) changed(block.header(), rest, change), block.transactions())
                    : changedBlock(block, name, change.value());
        }
        return with(whole, name, changed(RecordParts.get(whole, name), rest, change));
    }

    // ---- what depends on a field

    private Object with(Object whole, String name, Object part) {
        if (whole instanceof VoteSubject subject) {
            return subjectWith(subject, name, part);
        } else if (whole instanceof Vote vote && !name.equals("signature")) {
            Vote own = self.sign(part instanceof VoteSubject subject ? subject : vote.subject());
            return part instanceof ValidatorIndex framed ? new Vote(own.subject(), framed, own.signature()) : own;
        } else if (whole instanceof BlockProposal proposal && part instanceof Block block) {
            // A vote covers only the header, so another leader's vote stays valid beside a wrong body.
            boolean isCovered = block.id().equals(proposal.block().id());
            return new BlockProposal(block, isCovered ? proposal.vote() : voteFor(block.header(), proposal.vote()));
        } else if (whole instanceof Message.CompactProposal proposal && part instanceof BlockHeader header) {
            return new Message.CompactProposal(
                    header, proposal.names(), voteFor(header, proposal.vote()), proposal.entry());
        } else if (whole instanceof Certificate certificate && part instanceof Signers signers) {
            Signature own = self.sign(certificate.subject()).signature();
            return new Certificate(certificate.subject(), signers, Collections.nCopies(signers.count(), own));
        } else if (whole instanceof Certificate certificate && part instanceof List<?> signatures) {
            BitSet first = new BitSet();
            first.set(0, signatures.size());
            Signers signers = signatures.size() == certificate.signers().count()
                    ? certificate.signers()
                    : Signers.of(
                            Math.max(signatures.size(), certificate.signers().setSize()), first);
            return new Certificate(
                    certificate.subject(),
                    signers,
                    signatures.stream().map(Signature.class::cast).toList());
        } else if (whole instanceof Message && part instanceof HistoryQuery query) {
            return self.sign(query);
        } else if (part instanceof HistoryAnswer answer) {
            return self.sign(answer);
        }
        return RecordParts.with(whole, name, part);
    }

    private VoteSubject subjectWith(VoteSubject subject, String name, Object part) {
        if (part == VoteKind.NULLIFY) {
            return VoteSubject.nullify(subject.round());
        } else if (part instanceof VoteKind kind && subject.kind() == VoteKind.NULLIFY) {
            return new VoteSubject(
                    kind,
                    subject.round(),
                    subject.view().plus(-1),
                    blockId(unknownBlock(subject.block()), Value.NEWEST));
        } else if (part instanceof Round round && !subject.parentView().isBefore(round.view())) {
            return RecordParts.with(RecordParts.with(subject, "parentView", View.ZERO), name, part);
        }
        return RecordParts.with(subject, name, part);
    }

    private Vote voteFor(BlockHeader header, Vote instead) {
        VoteSubject earlier = instead.subject();
        return self.sign(
                VoteSubject.notarize(new Round(header.epoch(), earlier.view()), earlier.parentView(), header.id()));
    }

    // ---- blocks

    private Block changedBlock(Block block, String name, Value value) {
        if (name.equals(Field.BASE)) {
            Optional<Block> base = value == Value.NEWEST
                    ? seen.newestBlock()
                    : seen.block(block.header().parent())
                            .flatMap(parent -> seen.block(parent.header().parent()));
            return base.map(parent -> emptyChild(block, parent.header())).orElse(block);
        }
        if (name.equals(Field.BODY) && self.execute(block.header(), List.of()).isEmpty()) {
            return block;
        }
        List<Transaction> body =
                list(block.transactions(), value, name.equals(Field.BODY) ? loads::forBlock : loads::forInvalidBlock);
        if (name.equals("transactions")) {
            return Block.of(block.header(), body);
        }
        Optional<Execution> execution = name.equals(Field.BODY) ? self.execute(block.header(), body) : Optional.empty();
        return name.equals(Field.BODY) && execution.isEmpty() ? block : withBody(block.header(), body, execution);
    }

    private Block emptyChild(Block instead, BlockHeader parent) {
        BlockHeader header =
                RecordParts.with(instead.header(), "height", parent.height().next());
        header = RecordParts.with(header, "parent", parent.id());
        header = RecordParts.with(header, "time", parent.time());
        return withBody(header, List.of(), self.execute(header, List.of()));
    }

    /** Returns a block whose header commits to a body, and to the outcome of its execution if there is one. */
    private static Block withBody(BlockHeader earlier, List<Transaction> body, Optional<Execution> execution) {
        return Block.of(
                new BlockHeader(
                        earlier.version(),
                        earlier.chain(),
                        earlier.epoch(),
                        earlier.height(),
                        earlier.parent(),
                        earlier.proposer(),
                        earlier.time(),
                        body.size(),
                        Block.operationCount(body),
                        Block.bodySize(body),
                        Block.transactionsRoot(body),
                        execution
                                .map(done -> TransactionResult.root(done.results()))
                                .orElse(earlier.resultsRoot()),
                        execution.map(Execution::stateRoot).orElse(earlier.stateRoot()),
                        earlier.validators(),
                        execution.map(done -> done.next().hash()).orElse(earlier.nextValidators())),
                body);
    }

    // ---- new values, by the type of the field

    private Object replacement(Object old, Change change) {
        Value value = change.value();
        return switch (old) {
            case Long number -> number(number, value);
            case Integer number -> (int) number(number, value);
            case Boolean flag -> !flag;
            case VoteKind _ -> VoteKind.valueOf(value.name());
            case Hash hash -> {
                // Each copy of a message becomes another.
                yield Sha256.hash(hash.toBytes(), self.randomSignature().toBytes());
            }
            case PublicKey key ->
                PublicKey.of(Arrays.copyOf(Sha256.hash(key.toBytes()).toBytes(), key.length()));
            case BlockId id -> blockId(id, value);
            case Signature _ -> self.randomSignature();
            case Evidence evidence -> framing(evidence);
            case Signers signers -> {
                BitSet bits = new BitSet();
                bits.set(0, signers.setSize(), value == Value.ALL);
                yield Signers.of(signers.setSize(), bits);
            }
            case Bytes _ -> Bytes.of(value == Value.ALL ? new byte[] {-1, -1, -1, -1} : new byte[0]);
            case byte[] bytes -> Arrays.copyOf(bytes, value == Value.HALVED ? bytes.length / 2 : 2 * bytes.length);
            case List<?> elements ->
                list(new ArrayList<Object>(elements), value, other -> otherElements(elements, change));
            default -> optional((Optional<?>) old, value);
        };
    }

    private long number(long old, Value value) {
        return switch (value) {
            case NEXT -> old + 1;
            case PREVIOUS -> old - 1;
            case AHEAD -> old + self.random().pick(STEPS);
            case FAR -> old + FAR;
            default -> 0;
        };
    }

    private BlockId blockId(BlockId old, Value value) {
        Optional<BlockId> known = switch (value) {
            case NEWEST -> seen.newestBlock().map(Block::id);
            case OLD ->
                seen.old(MessageKind.VOTE)
                        .flatMap(Message::carriedVote)
                        .map(vote -> vote.subject().block());
            default -> Optional.empty();
        };
        return known.filter(id -> !id.equals(VoteSubject.NO_BLOCK)).orElseGet(() -> unknownBlock(old));
    }

    private static <T> List<T> list(List<T> old, Value value, Function<Value, List<T>> otherwise) {
        return switch (value) {
            case NONE -> List.of();
            case REVERSED -> old.reversed();
            case HALVED -> old.subList(0, old.size() / 2);
            case DOUBLED ->
                old.stream()
                        .flatMap(element -> Collections.nCopies(2, element).stream())
                        .toList();
            default -> otherwise.apply(value);
        };
    }

    private List<Object> otherElements(List<?> old, Change change) {
        if (change.field().values().contains(Value.SHORT)) {
            return List.copyOf(
                    change.value() == Value.NEWEST
                            ? seen.newestBlock().map(Block::transactions).orElse(List.of())
                            : loads.forGossip(change.value()));
        }
        List<Object> elements = new ArrayList<>(old);
        if (!elements.isEmpty()) {
            elements.set(0, replacement(elements.getFirst(), change));
        }
        return elements;
    }

    /** The field is the round of a message of transactions, or a certificate. */
    private Optional<?> optional(Optional<?> old, Value value) {
        Optional<Certificate> earlier = seen.old(MessageKind.CERTIFICATE)
                .map(message -> ((Message.CertificateMessage) message).certificate())
                .or(() -> seen.old(MessageKind.PROPOSAL).flatMap(Message::entry));
        return switch (value) {
            case CURRENT -> Optional.of(self.round());
            case NEXT ->
                Optional.of(new Round(self.round().epoch(), self.round().view().next()));
            case OLD -> earlier;
            case FORGED ->
                old.map(Certificate.class::cast).or(() -> earlier).map(real -> with(real, "signers", real.signers()));
            default -> Optional.empty();
        };
    }

    /** Returns evidence against the next validator, with the attacker's own signatures. */
    private Evidence framing(Evidence like) {
        ValidatorIndex victim = new ValidatorIndex((self.self() + 1) % self.nodes());
        VoteSubject nullify = VoteSubject.nullify(like.round());
        return Evidence.of(new Vote(nullify, victim, self.sign(nullify).signature()), (Vote)
                        with(self.sign(subjectWith(nullify, "kind", VoteKind.FINALIZE)), "validator", victim))
                .orElseThrow();
    }
}
