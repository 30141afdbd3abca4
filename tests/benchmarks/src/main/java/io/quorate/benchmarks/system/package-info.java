/**
 * Measures what neither a single operation nor a manifest of the test network shows. It is run by
 * {@code scripts/benchmark}.
 *
 * <pre>
 *   ValidatorsBenchmark --runs--> BlockCost --loads--> MeasuredCluster, and reads ThreadTimes --> Figures, Plot
 *   StateBenchmark --runs--> GrowingChain --commits--> the store of a node
 *   JoinBenchmark --runs--> GrowingChain, then nodes as processes
 *   SchemeBenchmark --runs--> the simulator
 * </pre>
 *
 * <p>The test network draws its plots with {@code Plot}, {@code Metrics} and {@code ProcessUsage} too.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.benchmarks.system;
