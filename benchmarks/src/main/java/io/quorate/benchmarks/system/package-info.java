/**
 * Measures what no single operation shows, run by {@code scripts/benchmark}: whole networks, and a state that grows.
 *
 * <pre>
 *   ClusterBenchmark --runs--> Row --loads--> MeasuredCluster --Load--> Figures
 *   CompareBenchmark, LinksBenchmark --ClusterPlan--> MeasuredCluster --Load, ProcessUsage--> Figures
 *   ValidatorsBenchmark --runs--> BlockCost --loads--> InProcessNetwork, and reads ThreadTimes --> Figures, Plot
 *   StateBenchmark --commits--> the store of a node
 * </pre>
 *
 * <p>Each validator of a {@code MeasuredCluster} is a process of the build that is measured, and so is the load generator,
 * {@code quorate bench}. The validators of an {@code InProcessNetwork} run in the benchmark's own process.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.benchmarks.system;
