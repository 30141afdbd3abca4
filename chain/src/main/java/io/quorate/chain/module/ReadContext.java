package io.quorate.chain.module;

import com.google.protobuf.Message;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/**
 * The state, the chain, its members and the block that a module reads: the block being executed or, in a query, the
 * latest final one.
 */
public interface ReadContext extends StateReader {
    /** The height of the block. */
    Height height();

    /** The block time: a module's only clock. It never decreases. */
    BlockTime time();

    /** The id of this chain. */
    ChainId chain();

    /** Whether genesis marks the chain as one for development. */
    boolean isDevelopment();

    /** The account that holds a member's stake, also after its expulsion; empty if there is no such member. */
    Optional<PublicKey> memberAccount(String member);

    /** The address of a member's current owner key; empty if there is no such member, or it was expelled. */
    Optional<PublicKey> ownerKey(String member);

    /**
     * Whether a proposal has expelled a member, even earlier in this block; false if there is no such member. An
     * expulsion is permanent: no key of the member sends a call again, and nobody else gets its name.
     */
    boolean isExpelled(String member);

    /**
     * The address of an instance's active key, by the full name {@code member/name}; empty if there is no such
     * instance, its key was revoked, or its member was expelled.
     */
    Optional<PublicKey> instanceKey(String instance);

    /** Whether a member has ever registered an instance of this full name. Its key may be revoked. */
    boolean isInstance(String instance);

    /** The chain whose state this one inherited by {@code quorate restart}, if any. */
    Optional<ChainId> previousChain();

    /**
     * The module's settings: those of genesis, unless a proposal has replaced them. Costs no work.
     *
     * @param type the class of the settings message
     * @throws ClassCastException if the schema has another type
     */
    <S extends Message> S settings(Class<S> type);

    /** The units of work that are left. Reading a small entry costs about 2,000, and writing one about 15,000. */
    long workLeft();
}
