/**
 * The Java client for services. Begin with {@link io.quorate.sdk.Quorate}. Entries, values and the outcomes of writes are proven against
 * the chain's genesis before a method returns them.
 *
 * <pre>
 *   Log.append -> Producer -> Appender (signed by SigningByNode or KeySigning) -> Retries -> RpcConnection
 *                 Producer -> Callbacks -> the futures
 *   Log.follow -> LogConsumer -> WakeablePoll -> LogCursor -> Retries -> VerifyingReader
 * </pre>
 *
 * <p>See docs/build/java.md. May depend on the client libraries of the platform and of all applications, and on SLF4J's interface.
 * Only {@code QuorateMetrics} may use Micrometer, which a program need not have.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.sdk;
