package io.quorate.api.application;

import com.google.protobuf.Message;
import io.quorate.api.rpc.CallMeaning;
import io.quorate.api.rpc.MethodKind;
import io.quorate.chain.module.ChainModule;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What nodes, commands and clients all need of an application, to read genesis files, blocks and receipts.
 * Implementations are thread-safe, and are found by {@link Applications}.
 */
public interface ApplicationLibrary {
    /**
     * Every version of the application's modules that was ever released, newest first, because every release must
     * replay every chain (compatibility.md).
     */
    List<ChainModule<?, ?, ?, ?>> modules();

    /**
     * Gives one of the application's modules the settings of a new development chain, which must be valid. Returns any
     * other module unchanged.
     *
     * @param module with its default settings
     * @param members the names of the chain's founders
     */
    default ModuleSpec forDevelopment(ModuleSpec module, List<String> members) {
        return module;
    }

    /** Like {@link #forDevelopment}, for the built-in chains, whose genesis must never change. Their first block upgrades the module. */
    default ModuleSpec forBuiltInChains(ModuleSpec module, List<String> members) {
        return forDevelopment(module, members);
    }

    /** The application's own kinds of entries in receipts. Every table is a kind already, as {@code module/table}. */
    default Optional<EntryKinds> entryKinds() {
        return Optional.empty();
    }

    /**
     * The accounts in the settings of a genesis file, in hex, by their paths in the settings. The reader of the file
     * checks them, because a module knows neither the chain's signature scheme nor the public development keys.
     *
     * @param settings of any module
     */
    default Map<String, String> accounts(Message settings) {
        return Map.of();
    }

    /**
     * Tells the Java client whether it may repeat a call of one of the application's RPC methods at another node. For
     * any other name it returns {@link MethodKind#OTHER}, which is never repeated.
     */
    default MethodKind methodKind(String method) {
        return MethodKind.OTHER;
    }

    /**
     * Whether the chain executes this call of a {@link MethodKind#SIGNED_WRITE} at most once for each member. The Java client then
     * repeats it at the same member's other nodes, even if it may have taken effect.
     */
    default boolean isOncePerMember(String method, JsonNode parameters) {
        return false;
    }

    /**
     * Says what the result of a call of one of the application's modules means; empty for any other module. Without an
     * answer, the call counts as a success. A module that can refuse a call without failing its transaction needs this.
     *
     * @param call absent if only the outcome is needed, or the call is unknown
     */
    default Optional<CallMeaning> meaning(Message result, Optional<Message> call) {
        return Optional.empty();
    }

    /** Says what a change of its module's settings means, where the names of the fields do not. */
    default Optional<String> describe(SettingsDifference difference) {
        return Optional.empty();
    }

    /** The prefix that an instance of a member needs to append to a log with this full name, if logs are this application's. */
    default Optional<String> prefixToAppend(String member, String log) {
        return Optional.empty();
    }

    /**
     * A sentence for whoever gives an instance this prefix, if it allows more than its text suggests.
     *
     * @param otherMembers the names of the chain's members, except for the instance's own
     */
    default Optional<String> warnOfPrefix(String prefix, List<String> otherMembers) {
        return Optional.empty();
    }

    /** What the Java client asks a node before it sends a call whose parameters only some nodes may see. */
    default Optional<Screening> screening(String method, JsonNode parameters) {
        return Optional.empty();
    }

    /** The log that a row of a table, given as {@code module/table}, belongs to. A token for that log may have the row proven. */
    default Optional<String> logOfRow(String table, String key) {
        return Optional.empty();
    }

    /** The log that an encoded operation writes. A token for that log may have its transaction proven. */
    default Optional<String> logOfOperation(byte[] operation) {
        return Optional.empty();
    }
}
