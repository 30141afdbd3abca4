package io.quorate.api.module;

import com.google.protobuf.Message;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.proto.ChainProto;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.quorum.QuorumModule;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.stream.Stream;

/**
 * The classes that a node shares with the modules in jars. The list is part of the rules of execution, because a call
 * that needs any other class of the node fails: see ledger.md, Modules in jars.
 */
final class SharedClasses {
    /** Protobuf, the module interface and the built-in modules. Subpackages are not included. */
    private static final List<String> PACKAGES = Stream.of(
                    Message.class,
                    ChainModule.class,
                    ChainProto.class,
                    StatementText.class,
                    ApprovalsModule.class,
                    Ballot.class,
                    Decisions.class,
                    QuorumModule.class,
                    KvModule.class,
                    QuorumProto.class)
            .map(Class::getPackageName)
            .toList();

    /** The value types that the methods of those packages take and return. Their nested classes are included. */
    private static final List<String> TYPES = Stream.of(
                    BlockTime.class,
                    Bytes.class,
                    ChainId.class,
                    Hash.class,
                    Height.class,
                    ModuleSpec.class,
                    PublicKey.class,
                    Signature.class,
                    SshPublicKey.class,
                    SshSignature.class,
                    TransactionId.class,
                    TransactionResult.class)
            .map(Class::getName)
            .toList();

    private SharedClasses() {}

    /** Whether the class with this binary name comes from the node. */
    static boolean contains(String name) {
        return PACKAGES.contains(name.substring(0, Math.max(0, name.lastIndexOf('.'))))
                || TYPES.stream().anyMatch(type -> name.equals(type) || name.startsWith(type + "$"));
    }
}
