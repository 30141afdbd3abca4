package io.quorate.node.rpc.plugin;

/**
 * What a member uses of one limit in a module's settings (ledger.md, Quotas).
 *
 * @param setting the name of the limit in the module's settings, such as {@code maxKeys}
 * @param unit what is counted, in the plural. It is part of a metric's label, so it is unique within the module
 * @param relief how the member can use less, in the imperative
 */
public record Quota(String setting, String unit, long used, long limit, String relief) {}
