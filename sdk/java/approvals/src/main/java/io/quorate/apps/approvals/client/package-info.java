/**
 * Policies and attempts as people and programs see them. The node's methods and the commands all use these records and
 * sentences, so every screen says the same.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.approvals.client;
