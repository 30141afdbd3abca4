package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;

/**
 * What an operator chooses for an adapter.
 *
 * @param genesis the content of the application's genesis file, which must be equal at all members. Its initial height
 *     is at least 1
 * @param appHash the app hash in that file, which counts if InitChain returns none; usually empty
 * @param idleMillis the least time without a block after which the adapter sends an empty batch; 0 for never
 */
public record AdapterSettings(InitChainRequest genesis, ByteString appHash, long idleMillis) {}
