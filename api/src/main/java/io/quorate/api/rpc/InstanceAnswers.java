package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Optional;

/** The results of the methods about instances and their keys, such as {@code system.register}. */
public final class InstanceAnswers {
    /** The maximum number of instances in one answer. */
    public static final int PAGE = 100;

    private InstanceAnswers() {}

    /** Whose a key is. */
    public record Identity(
            @Doc("whether this is a development chain, where a topic without a slash is not completed")
            boolean development,

            @Doc("the key, or its address if it is long") PublicKey publicKey,

            @Doc("the member that it belongs to; omitted if there is none")
            Optional<String> member,

            @Doc("that member's owner key, which a proof of possession names")
            Optional<PublicKey> ownerKey,

            @Doc("whether it is an operator key") boolean operator,
            @Doc("the instance that it votes for") Optional<String> instanceId,

            @Doc("the prefixes, within the namespace, under which that instance may write")
            List<String> prefixes,

            @Doc("whether it is revoked") boolean revoked) {}

    public record Revoked(
            @Doc("the instance's full name") String instanceId,

            @Doc("height of the block with the transaction") Height height,
            @Doc("id of the transaction") TransactionId txId) {}

    public record Registered(
            @Doc("true") boolean registered,
            @Doc("the instance's full name") String instanceId,
            @Doc("the key that votes for the instance") PublicKey publicKey,

            @Doc("height of the block with the transaction; omitted if the instance was registered before")
            Optional<Height> height,

            @Doc("id of the transaction; omitted with height")
            Optional<TransactionId> txId,

            @Doc("what the new prefixes allow that may not be intended; omitted if there is nothing")
            Optional<List<String>> warnings) {}

    public record Instance(
            @Doc("its id") String instanceId,
            @Doc("the address of the key that votes for it") PublicKey publicKey,

            @Doc("the prefixes under which it may write") List<String> prefixes,
            @Doc("whether its key is revoked") boolean revoked) {}

    public record Instances(
            @Doc("this page of instances") @Values(max = PAGE)
            List<Instance> instances,

            @Doc("pass it as after to get the next page; omitted on the last")
            Optional<String> next,

            @Doc(AsOf.DOC) AsOf asOf) {}
}
