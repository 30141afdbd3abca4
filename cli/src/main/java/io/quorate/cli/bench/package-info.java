/**
 * Implements {@code quorate bench}, which puts load on a network through its RPC and measures latency and throughput.
 *
 * <pre>
 *   BenchCommand --options--> BenchRun --starts--> LoadGenerator (ClosedLoop | OpenLoop)
 *                                                   |
 *                                                   v
 *      BenchReport <--Measurement-- Recorder <--outcomes-- NodeLink (RpcLink over QuorateClient, one a node)
 * </pre>
 *
 * <p>Invariants: links, load generators and the recorder run on one thread, which never blocks; signing has its own.
 * The number of threads does not depend on the load. Load generators use a {@link io.quorate.cli.bench.Timeline},
 * so that tests run them in virtual time.
 * Latency counts from the scheduled time of sending, so it includes the wait for a free connection.
 *
 * <p>May depend on the ledger's operations, protocol's types, crypto, the client, {@code node.config} for the
 * errors of the operator and {@code node.rpc} for its error codes; shares no state with a running node.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.bench;
