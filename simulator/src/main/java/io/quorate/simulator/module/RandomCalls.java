package io.quorate.simulator.module;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.util.ArrayList;
import java.util.List;

/**
 * A workload that needs no code: calls with random fields. Values come from small pools, so that calls meet each other.
 */
public record RandomCalls(List<ModuleSchema<?, ?, ?, ?>> modules) implements ModuleWorkload {
    private static final List<String> SENDERS = List.of("alice", "bob", "charlie");
    private static final List<Long> NUMBERS = List.of(0L, 1L, 1L, 2L, 3L, 10L, 100L, 1_000L, -1L, Long.MAX_VALUE);
    private static final int MAX_DEPTH = 4;

    @Override
    public void step(Step step) {
        if (!modules.isEmpty()) {
            ModuleSchema<?, ?, ?, ?> module = step.pick(modules);
            step.submit(
                    step.pick(SENDERS),
                    Operation.of(module.name(), fill(module.call().newBuilderForType(), step, 0)));
        }
    }

    private static Message fill(Message.Builder message, Step step, int depth) {
        List<FieldDescriptor> fields = new ArrayList<>();
        if (depth < MAX_DEPTH) {
            for (OneofDescriptor choice : message.getDescriptorForType().getRealOneofs()) {
                fields.add(step.pick(choice.getFields()));
            }
            message.getDescriptorForType().getFields().stream()
                    .filter(field -> field.getRealContainingOneof() == null && step.random(10) > 0)
                    .forEach(fields::add);
        }
        for (FieldDescriptor field : fields) {
            if (field.isRepeated()) {
                for (int left = 1 + step.random(3); left > 0; left--) {
                    message.addRepeatedField(field, value(message, field, step, depth));
                }
            } else {
                message.setField(field, value(message, field, step, depth));
            }
        }
        return message.buildPartial();
    }

    private static Object value(Message.Builder parent, FieldDescriptor field, Step step, int depth) {
        PublicKey account = SimulatedScheme.account(step.pick(SENDERS));
        return switch (field.getJavaType()) {
            case INT -> step.pick(NUMBERS).intValue();
            case LONG -> step.random(5) == 0 ? step.time().millis() + step.random(3_000) : step.pick(NUMBERS);
            case FLOAT -> step.pick(NUMBERS).floatValue();
            case DOUBLE -> step.pick(NUMBERS).doubleValue();
            case BOOLEAN -> step.random(2) == 0;
            case STRING -> step.pick(List.of("a", "b", "c", account.toHex()));
            case BYTE_STRING -> ByteString.copyFrom(account.toBytes());
            case ENUM -> step.pick(field.getEnumType().getValues());
            case MESSAGE -> fill(parent.newBuilderForField(field), step, depth + 1);
        };
    }
}
