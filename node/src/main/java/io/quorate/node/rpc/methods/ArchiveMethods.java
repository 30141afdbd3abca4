package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ChainAnswers.Certificates;
import io.quorate.api.rpc.ChainAnswers.FirstBlock;
import io.quorate.api.rpc.ChainAnswers.StoredCertificate;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import java.util.ArrayList;
import java.util.List;

/** The methods that {@code quorate forensics} calls: the start of each epoch, and the archived certificates. */
final class ArchiveMethods {
    private static final int MAX_CERTIFICATES = 128;
    /** Maximum total length of the certificates in one response: with a thousand validators each is long. */
    private static final int MAX_BYTES = 1 << 19;
    /**
     * Maximum number of certificates of one round. Each response has at least as many, so that paging always advances.
     */
    private static final int MAX_PER_ROUND = 4;

    private final NodeService node;

    ArchiveMethods(NodeService node) {
        this.node = node;
    }

    @RpcFunction(value = "chain.epoch", errors = ErrorCode.NOT_FOUND, scope = Scope.READ)
    @Doc("The start of an epoch: the block it follows, and its validator set.")
    FirstBlock epoch(@Doc("the epoch, from 1") @Values(min = 1) Epoch epoch) throws RpcException {
        EpochStart start = node.blocks()
                .epoch(epoch)
                .orElseThrow(() -> RpcException.notFound("epoch " + epoch + " has not begun"));
        return new FirstBlock(
                epoch,
                start.height(),
                start.block(),
                start.time(),
                start.set().hash(),
                Bytes.of(StoredForms.encode(start.set())),
                node.blocks().header(start.height()).map(header -> Bytes.of(header.toBytes())),
                node.blocks()
                        .finalization(start.height())
                        .map(finalization -> Bytes.of(StoredForms.encode(finalization))));
    }

    @RpcFunction(value = "consensus.certificates", scope = Scope.READ)
    @Doc("This node's certificates of the last 24 hours, from a given round.")
    Certificates certificates(
            @Doc("epoch of the first round") @Values(min = 0, fallback = "0") long epoch,
            @Doc("view of the first round") @Values(min = 0, fallback = "0") long view,
            @Doc("maximum number of certificates, up to " + MAX_CERTIFICATES + "; fewer if they are long")
                    @Values(min = 1, max = MAX_CERTIFICATES, fallback = "" + MAX_CERTIFICATES)
                    int limit) {
        List<StoredCertificate> list = new ArrayList<>();
        int bytes = 0;
        for (Certificate certificate : node.blocks().certificates(Round.of(epoch, view), limit)) {
            byte[] encoded = StoredForms.encode(certificate);
            bytes += encoded.length;
            if (bytes > MAX_BYTES && list.size() >= MAX_PER_ROUND) {
                break;
            }
            list.add(new StoredCertificate(
                    certificate.round().epoch(),
                    certificate.view(),
                    certificate.kind().verb(),
                    Bytes.of(encoded)));
        }
        return new Certificates(list);
    }
}
