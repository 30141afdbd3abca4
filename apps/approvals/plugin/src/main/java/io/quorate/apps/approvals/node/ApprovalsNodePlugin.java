package io.quorate.apps.approvals.node;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.apps.approvals.node.notify.WebhooksFile;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.approvals.ApprovalTables;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingTypes;
import io.quorate.node.config.Settings;
import io.quorate.node.dashboard.DashboardPart;
import io.quorate.node.errors.Problems;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.plugin.Quota;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.ModuleSpec;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Adds approvals to a node. */
public final class ApprovalsNodePlugin implements NodePlugin {
    private static final Setting<List<String>> POLICIES = new Setting<>(
            "policies",
            "PIN[,PIN...]",
            SettingTypes.LIST,
            Optional.of(""),
            "Policies whose waiting requests the log, the metrics and the dashboard show: by a pin, or as MEMBER/NAME.");
    private static final Setting<Path> WEBHOOKS_FILE = new Setting<>(
            "webhooks-file",
            "FILE",
            SettingTypes.PATH,
            Optional.empty(),
            "A private file with the webhooks that are told of requests and proposals. Needs --dashboard-url.");
    private static final Setting<URI> DASHBOARD_URL = new Setting<>(
            "dashboard-url",
            "URL",
            SettingTypes.PAGE_URL,
            Optional.empty(),
            "The URL at which people open this node's dashboard, for the links in notifications.");

    private volatile WebhookReports webhooks = new WebhookReports(List::of);

    /** Empty before the first start. A restart from a snapshot keeps them, whatever the files hold by then. */
    private volatile Optional<ApprovalSettings> inForce = Optional.empty();

    /** Each has a background thread look at the settings, which it otherwise does only after a block. */
    private volatile List<Runnable> refreshes = List.of();

    @Override
    public List<Setting<?>> settings() {
        return List.of(POLICIES, WEBHOOKS_FILE, DASHBOARD_URL);
    }

    @Override
    public void checkSettings(Settings settings, Problems problems) {
        for (String text : settings.get(POLICIES)) {
            try {
                var _ = new PolicyReference(text);
            } catch (IllegalArgumentException e) {
                problems.add("--policies " + Quoted.of(text) + ": " + e.getMessage());
            }
        }
        if (settings.find(WEBHOOKS_FILE).isPresent()
                && settings.find(DASHBOARD_URL).isEmpty()) {
            problems.add(settings.origin(WEBHOOKS_FILE)
                    + ": notifications link to the dashboard: give its URL with --dashboard-url");
        }
    }

    static List<PolicyReference> pinned(Settings settings) {
        return settings.get(POLICIES).stream().map(PolicyReference::new).toList();
    }

    private static ApprovalSettings read(Settings settings) {
        return new ApprovalSettings(
                pinned(settings),
                settings.find(WEBHOOKS_FILE)
                        .map(file ->
                                new ApprovalSettings.Webhooks(WebhooksFile.read(file), settings.get(DASHBOARD_URL))));
    }

    @Override
    public void checkStart(NodeConfig config) {
        if (inForce.isEmpty() && config.settings().find(DASHBOARD_URL).isPresent()) {
            config.settings().find(WEBHOOKS_FILE).ifPresent(WebhooksFile::read);
        }
    }

    @Override
    public Runnable prepareReload(NodeConfig config) {
        ApprovalSettings fresh = read(config.settings());
        return () -> {
            inForce = Optional.of(fresh);
            refreshes.forEach(Runnable::run);
        };
    }

    @Override
    public void addRpc(RpcRegistry rpc) {
        if (inForce.isEmpty()) {
            inForce = Optional.of(read(rpc.settings()));
        }
        Supplier<List<PolicyReference>> pinned = () -> inForce.orElseThrow().pinned();
        ApprovalRelay relay = new ApprovalRelay(
                rpc.node(), rpc.reads(), rpc.calls(), rpc.keys().operator(), pinned);
        rpc.addMethods(new PolicyMethods(rpc.reads(), pinned), new StatementMethods(rpc.node(), rpc.reads(), relay));
        rpc.addClaimKind(PolicyReceiptParameters.KIND);
        rpc.addHealthFields(() -> webhooks.health());
    }

    @Override
    public void start(Node node, NodeConfig config) {
        refreshes = List.of(
                reportWaiting(node), sendNotifications(node, config.storage().basePath()));
    }

    private Runnable sendNotifications(Node node, Path basePath) {
        NodeNotifications notifications = new NodeNotifications(node, basePath);
        node.closeOnStop(notifications);
        notifications.apply(inForce.orElseThrow());
        webhooks = new WebhookReports(notifications::statuses);
        node.reportWarnings(WebhookReports.FINDING, webhooks::findings);
        return node.followState("notifications", () -> {
            notifications.apply(inForce.orElseThrow());
            if (isCurrent(node)) {
                notifications.announce();
            }
        });
    }

    private Runnable reportWaiting(Node node) {
        PublicKey operator = node.keys().operator().publicKey();
        RequestLog log = new RequestLog(System::nanoTime);
        RequestGauges gauges = new RequestGauges(node.metrics());
        return node.followState("requests", () -> {
            WaitingRequests waiting =
                    new PinnedRequests(node, operator, inForce.orElseThrow().pinned()).read();
            gauges.report(waiting);
            if (isCurrent(node)) {
                log.report(waiting);
            }
        });
    }

    /** A node that catches up passes requests that were closed long ago. */
    private static boolean isCurrent(Node node) {
        return !node.isOutdated(node.consensus().head());
    }

    @Override
    public List<Quota> quotas(StateReader state, ModuleSpec module, String member) {
        if (!module.name().equals(ApprovalsModule.NAME)) {
            return List.of();
        }
        ApprovalsProto.Settings limits = ApprovalsModule.SCHEMA.decodeSettings(module.settings());
        long used = state.getOrDefault(ApprovalTables.USAGE, member).getBytes();
        return List.of(new Quota("maxBytes", "bytes", used, limits.getMaxBytes(), "run quorate approval prune"));
    }

    @Override
    public Optional<DashboardPart> dashboard() {
        return Optional.of(ApprovalPages.part());
    }
}
