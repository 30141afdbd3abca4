/**
 * Measures what no single operation shows, run by {@code scripts/benchmark}: whole networks, and a state that grows.
 *
 * <pre>
 *   ClusterBenchmark --runs--> Row --loads--> MeasuredCluster --Load--> Figures
 *   CompareBenchmark, LinksBenchmark, StartBenchmark --ClusterPlan--> MeasuredCluster --Load, ProcessUsage--> Figures
 *   ValidatorsBenchmark --runs--> BlockCost --loads--> MeasuredCluster, and reads ThreadTimes --> Figures, Plot
 *   StateBenchmark --commits--> the store of a node
 * </pre>
 *
 * <p>Every network is a {@code MeasuredCluster}, and every load is a process of {@code quorate bench}. A
 * {@code ClusterChain} fills a {@code ValidatorHome} for each validator. From there it runs as a
 * {@code ChildValidator}, a process of the build that is measured, or as an {@code EmbeddedValidator} in the
 * benchmark's own process.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.benchmarks.system;
