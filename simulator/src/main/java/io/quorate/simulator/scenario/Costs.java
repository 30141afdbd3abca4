package io.quorate.simulator.scenario;

/**
 * What signatures cost a simulated node. It has one core for them, and one link for all that it sends.
 *
 * @param signatureBytes length of a vote's signature, at least 64
 * @param signMicros time to sign a vote
 * @param checkMicros time to check one
 * @param megabits what the link carries in a second
 */
public record Costs(int signatureBytes, long signMicros, long checkMicros, long megabits) {}
