/**
 * Decides what a validator may sign. {@code SafetyRules} alone prevents equivocation: in a replica, and again in a
 * signer, whose decisions are {@code SigningService} and {@code KeyHistory}. See consensus.md, Persist before send. May
 * depend on {@code types}, {@code codec}, {@code port} and {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.safety;
