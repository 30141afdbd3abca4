/**
 * Measures what no single operation shows, run by {@code scripts/benchmark}: whole networks, and a state that grows.
 *
 * <pre>
 *   ClusterBenchmark --runs--> Row --loads--> MeasuredCluster --Load--> Figures
 *   CompareBenchmark, ValidatorsBenchmark, LinksBenchmark --ClusterPlan--> MeasuredCluster --Load, ProcessUsage--> Figures, Plot
 *   StateBenchmark --commits--> the store of a node
 * </pre>
 *
 * <p>Each validator of a cluster is a process of the build that is measured, and so is the load generator, {@code quorate
 * bench}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.benchmarks.system;
