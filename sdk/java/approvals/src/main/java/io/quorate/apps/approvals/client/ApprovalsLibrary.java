package io.quorate.apps.approvals.client;

import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.rpc.MethodKind;
import io.quorate.chain.module.ChainModule;
import io.quorate.modules.approvals.ApprovalsModule;
import java.util.List;

/** Makes approvals known to a node, command or client. */
public final class ApprovalsLibrary implements ApplicationLibrary {
    @Override
    public List<ChainModule<?, ?, ?, ?>> modules() {
        return List.of(new ApprovalsModule());
    }

    @Override
    public MethodKind methodKind(String method) {
        return ApprovalsMethodKinds.of(method);
    }
}
