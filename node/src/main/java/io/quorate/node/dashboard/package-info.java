/**
 * The dashboard (monitor.md, Dashboard): live data of a node, and the pages and panels that applications add. Its
 * static files are on the class path and need no build step. Only paths of a fixed list are served, so path traversal
 * is impossible. The page gets its data from the JSON-RPC, under the same access rules as any other client. May depend
 * on {@code network.http}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.dashboard;
