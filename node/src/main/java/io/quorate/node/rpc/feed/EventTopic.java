package io.quorate.node.rpc.feed;

import io.quorate.api.json.Parameter;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A topic of {@code subscribe} that an application adds: the events of its module, each as one flat object.
 *
 * @param label the topic's name
 * @param numbers the fields that are sent as JSON numbers; the events have them as strings
 * @param filter an optional text parameter of {@code subscribe}, which selects events by their field of the same name
 * @param fullName completes the value of that parameter; thread-safe
 */
public record EventTopic(
        String label, String module, Set<String> numbers, Parameter filter, UnaryOperator<String> fullName) {}
