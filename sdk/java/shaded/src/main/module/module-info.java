/** The descriptor of the shaded jar. The compiler never sees it, because these packages are not in this Maven module. */
module io.quorate.sdk {
    requires java.logging;
    requires java.net.http;
    requires java.sql;
    requires org.slf4j;
    requires static micrometer.core;

    exports io.quorate.sdk;
    exports io.quorate.client;
    exports io.quorate.apps.approvals.client;
    exports io.quorate.apps.decisions.client;
    exports io.quorate.apps.log.client;
    exports io.quorate.api.application;
    exports io.quorate.api.genesis;
    exports io.quorate.api.json;
    exports io.quorate.api.rpc;
    exports io.quorate.api.settings;
    exports io.quorate.chain;
    exports io.quorate.chain.module;
    exports io.quorate.chain.proto;
    exports io.quorate.chain.staking;
    exports io.quorate.chain.store;
    exports io.quorate.crypto.hash;
    exports io.quorate.crypto.keystore;
    exports io.quorate.crypto.signature;
    exports io.quorate.modules.approvals;
    exports io.quorate.modules.ballots;
    exports io.quorate.modules.decisions;
    exports io.quorate.modules.decisions.execution;
    exports io.quorate.modules.decisions.queries;
    exports io.quorate.modules.log;
    exports io.quorate.modules.proto;
    exports io.quorate.modules.statements;
    exports io.quorate.modules.values;
    exports io.quorate.protocol.port;
    exports io.quorate.protocol.receipt;
    exports io.quorate.protocol.types;

    // The types of these libraries are in the signatures of the lower classes.
    exports io.quorate.shaded.google.protobuf;
    exports io.quorate.shaded.jackson.databind;
    exports io.quorate.shaded.jackson.databind.node;

    uses io.quorate.api.application.ApplicationLibrary;

    provides io.quorate.api.application.ApplicationLibrary with
            io.quorate.apps.log.client.LogLibrary,
            io.quorate.apps.decisions.client.DecisionsLibrary,
            io.quorate.apps.approvals.client.ApprovalsLibrary;
}
