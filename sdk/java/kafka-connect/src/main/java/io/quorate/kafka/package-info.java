/**
 * The plugin for Kafka Connect. The sink commits only offsets whose records are proven to be in the log, and the source emits only proven entries.
 *
 * <pre>
 *   QuorateSinkTask -> RecordMapping -> PartitionWriter -> NamedProducer
 *   LogConsumer -> LogReader -> RecordMapping -> QuorateSourceTask
 * </pre>
 *
 * <p>See docs/build/kafka.md. May depend on the Java client's public API, on that of Kafka Connect, and on SLF4J 1.7, which a worker brings.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.kafka;
