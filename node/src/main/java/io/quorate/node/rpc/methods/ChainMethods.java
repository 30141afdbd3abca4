package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ChainAnswers.BlockLine;
import io.quorate.api.rpc.ChainAnswers.BlockPage;
import io.quorate.api.rpc.ChainAnswers.Finalization;
import io.quorate.api.rpc.ChainAnswers.FoundBlock;
import io.quorate.api.rpc.ChainAnswers.FoundIds;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.api.rpc.ChainAnswers.Header;
import io.quorate.api.rpc.ChainAnswers.RecentBlocks;
import io.quorate.api.rpc.ChainAnswers.TransactionLine;
import io.quorate.api.rpc.ChainAnswers.WeightedValidator;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.NamedValidator;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.IdPrefix;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The methods {@code chain.*} that read final blocks and their certificates. */
final class ChainMethods {
    /** Maximum number of transactions in one response. */
    private static final int PAGE = 1_000;

    /** How many blocks above one without its own certificate are searched for a certified descendant. */
    private static final int MAX_DESCENDANTS = 256;

    private static final int MAX_RECENT = 100;
    private static final int MAX_FOUND = 10;

    private final NodeService node;
    private final SetMembers names;

    ChainMethods(NodeService node, SetMembers names) {
        this.node = node;
        this.names = names;
    }

    @RpcFunction(value = "chain.head", errors = ErrorCode.NOT_FOUND, scope = Scope.READ, forLogTokens = true)
    @Doc("The latest final header, and the height from which all blocks are stored.")
    Head head() throws RpcException {
        return new Head(Header.of(orNotFound(node.durable(), node.blocks()::header)), node.oldestKept());
    }

    @RpcFunction(value = "chain.block", errors = ErrorCode.NOT_FOUND, scope = Scope.READ)
    @Doc("A finalized block, by either height or id.")
    BlockPage block(
            @Doc("the block's height, from 0") @Values(min = 0) Optional<Height> height,
            @Doc("the block's id") Optional<BlockId> id,
            @Doc("the first transaction to list") @Values(min = 0, max = Integer.MAX_VALUE, fallback = "0") int offset,
            @Doc("how many transactions to list, at most " + PAGE) @Values(min = 0, max = PAGE, fallback = "" + PAGE)
                    int limit)
            throws RpcException {
        if (limit == 0 && height.isPresent() && id.isEmpty()) {
            // Reading only the header is much cheaper than reading the block.
            return new BlockPage(Header.of(orNotFound(height.get(), node.blocks()::header)), List.of());
        }
        Block block = requested(height, id);
        List<TransactionResult> results = node.blocks().results(block.height()).orElse(List.of());
        List<TransactionLine> listed = new ArrayList<>();
        int end = (int) Math.min(block.transactions().size(), (long) offset + limit);
        for (int i = offset; i < end; i++) {
            Transaction transaction = block.transactions().get(i);
            listed.add(new TransactionLine(
                    transaction.id(),
                    transaction.sender(),
                    transaction.size(),
                    i < results.size()
                            ? Optional.of(results.get(i) instanceof TransactionResult.Ok)
                            : Optional.empty()));
        }
        return new BlockPage(Header.of(block.header()), listed);
    }

    @RpcFunction(value = "chain.blocks", scope = Scope.READ)
    @Doc("The newest final blocks up to a height, with their leaders and signers.")
    RecentBlocks blocks(
            @Doc("how many blocks to list, at most " + MAX_RECENT + "; fewer if they are large")
                    @Values(min = 1, max = MAX_RECENT, fallback = "10")
                    int limit,
            @Doc("the highest height; by default the newest") @Values(min = 0) Optional<Height> toHeight) {
        List<BlockLine> lines = new ArrayList<>();
        long bytes = 0;
        long number =
                Math.min(node.durable().number(), toHeight.map(Height::number).orElse(Long.MAX_VALUE));
        for (; number > 0 && lines.size() < limit && bytes < TransactionScan.MAX_BYTES; number--) {
            Optional<BlockHeader> header = node.blocks().header(new Height(number));
            if (header.isEmpty()) {
                return new RecentBlocks(lines, Optional.empty());
            }
            bytes += header.get().bodySize(); // the store keeps a header in one record with its body
            lines.add(line(header.get()));
        }
        boolean hasOlder = number >= Math.max(1, node.oldestKept().number());
        return new RecentBlocks(lines, hasOlder ? Optional.of(new Height(number)) : Optional.empty());
    }

    @RpcFunction(value = "chain.find", scope = Scope.READ)
    @Doc(
            "The final blocks and transactions whose ids begin with some digits. Anybody can make another id with the same first digits.")
    FoundIds find(@Doc("the first hexadecimal digits of an id") @Values(min = 8, max = 64) String prefix)
            throws RpcException {
        IdPrefix digits = Arguments.valid("prefix", () -> IdPrefix.parse(prefix));
        return new FoundIds(
                node.blocks().blockIds(digits, MAX_FOUND).stream()
                        .flatMap(id -> node.blocks().heightOf(id).map(height -> new FoundBlock(id, height)).stream())
                        .filter(block -> !block.height().isAfter(node.durable()))
                        .toList(),
                node.blocks().transactionIds(digits, MAX_FOUND).stream()
                        .filter(id -> node.find(id).isPresent())
                        .toList());
    }

    private BlockLine line(BlockHeader header) {
        Optional<ValidatorSet> set = setOf(header.epoch());
        Function<ValidatorIndex, NamedValidator> named = index ->
                set.map(known -> names.one(known, index)).orElseGet(() -> new NamedValidator(index, Optional.empty()));
        Optional<Signers> signers = node.blocks().finalization(header.height()).map(Certificate::signers);
        return new BlockLine(
                header.height(),
                header.id(),
                header.time(),
                named.apply(header.proposer()),
                header.transactionCount(),
                signers.map(known -> known.indexes().stream().map(named).toList()),
                signers.map(Signers::setSize));
    }

    /** A node that began with a snapshot lacks the sets of earlier epochs. */
    private Optional<ValidatorSet> setOf(Epoch epoch) {
        return node.blocks().epoch(epoch).map(EpochStart::set);
    }

    private Block requested(Optional<Height> height, Optional<BlockId> id) throws RpcException {
        if (height.isPresent() == id.isPresent()) {
            throw Arguments.invalid(
                    id.isPresent() ? "id" : "height", "is invalid: specify exactly one of \"height\" and \"id\"");
        }
        if (id.isEmpty()) {
            return orNotFound(height.orElseThrow(), node.blocks()::block);
        }
        BlockId wanted = id.get();
        return node.blocks()
                .block(wanted)
                .filter(block -> !block.height().isAfter(node.durable()))
                .orElseThrow(() -> RpcException.notFound("no finalized block has the id " + wanted));
    }

    private <T> T orNotFound(Height height, Function<Height, Optional<T>> read) throws RpcException {
        return read.apply(height)
                .filter(found -> !height.isAfter(node.durable()))
                .orElseThrow(() -> noBlock(node, height));
    }

    /** The error for a block that was pruned or is not final yet. */
    static RpcException noBlock(NodeService node, Height height) {
        Height oldest = node.oldestKept();
        return RpcException.notFound(
                oldest.isAfter(height)
                        ? "block " + height + " was pruned: try an archive node; this node has all blocks from height "
                                + oldest
                        : "no finalized block at height " + height + "; the head is at " + node.durable());
    }

    @RpcFunction(value = "chain.certificate", errors = ErrorCode.NOT_FOUND, scope = Scope.READ)
    @Doc("The certificate that proves a block final: its own finalization, or else that of its next certified"
            + " descendant. Give either height or id.")
    Finalization certificate(
            @Doc("the block's height, from 1") @Values(min = 1, max = Long.MAX_VALUE - MAX_DESCENDANTS)
                    Optional<Height> height,
            @Doc("the block's id") Optional<BlockId> id)
            throws RpcException {
        Height requested = height.isPresent() && id.isEmpty()
                ? orNotFound(height.get(), node.blocks()::header).height()
                : requested(height, id).height();
        long first = requested.number();
        for (long certified = first;
                certified < first + MAX_DESCENDANTS
                        && certified <= node.durable().number();
                certified++) {
            Height at = new Height(certified);
            Optional<Certificate> found = node.blocks().finalization(at);
            if (found.isPresent()) {
                return Finalization.of(
                        requested,
                        at,
                        found.get(),
                        setOf(found.get().round().epoch()).map(this::weighted));
            }
        }
        throw RpcException.notFound(
                "no certificate is stored for height " + requested + " or the " + MAX_DESCENDANTS + " above it");
    }

    private List<WeightedValidator> weighted(ValidatorSet set) {
        return set.indexes().stream()
                .map(index -> new WeightedValidator(
                        names.one(set, index), set.get(index).power()))
                .toList();
    }
}
