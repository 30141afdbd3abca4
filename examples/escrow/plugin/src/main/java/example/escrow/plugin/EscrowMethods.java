package example.escrow.plugin;

import example.escrow.Balance;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableReader;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.protocol.port.ReadableState;
import java.util.concurrent.CompletableFuture;

/** The RPC methods of escrow. The node checks their arguments, and describes them in {@code rpc.discover}. */
record EscrowMethods(StateReads reads) {
    private static final Table<Balance> BALANCES = Table.of("escrow", "balances", Balance.getDefaultInstance());

    record Available(
            @Doc("what the account can put on hold") long amount,
            @Doc("the state that was read") AsOf asOf) {}

    @RpcFunction(value = "escrow.balance", scope = Scope.READ, errors = ErrorCode.STALE)
    @Doc("The balance of an account.")
    CompletableFuture<RpcAnswer<Available>> balance(
            @Doc("a member's name, or a key in hex") @Values(min = 1, max = 68) String account,
            ReadOptions options,
            Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> new Available(amount(state, account), asOf));
    }

    static long amount(ReadableState state, String account) {
        return new TableReader(state).getOrDefault(BALANCES, account).getAmount();
    }
}
