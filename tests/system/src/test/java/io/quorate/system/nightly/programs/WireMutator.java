package io.quorate.system.nightly.programs;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.quorate.protocol.codec.wire.Wire;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Random changes of bytes and of Protobuf messages. A method that changes a builder returns what it changed. */
final class WireMutator {
    private final Random random;
    private final ValueMutator values;

    WireMutator(Random random) {
        this.random = random;
        this.values = new ValueMutator(random);
    }

    /** Truncates, inserts or removes a byte, or flips a bit. */
    byte[] damage(byte[] bytes) {
        if (bytes.length == 0) {
            return new byte[1];
        }
        ByteString all = ByteString.copyFrom(bytes);
        int at = random.nextInt(bytes.length);
        ByteString flipped = ByteString.copyFrom(new byte[] {(byte) (bytes[at] ^ (1 << random.nextInt(8)))});
        ByteString tail = switch (random.nextInt(10)) {
            case 0 -> ByteString.EMPTY;
            case 1 -> flipped.concat(all.substring(at));
            case 2 -> all.substring(at + 1);
            default -> flipped.concat(all.substring(at + 1));
        };
        return all.substring(0, at).concat(tail).toByteArray();
    }

    /** Changes one field, at any depth. */
    String edit(Message.Builder message) {
        if (random.nextInt(100) == 0) {
            message.setUnknownFields(UnknownFieldSet.newBuilder()
                    .addField(
                            15, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                    .build());
            return "unknown field";
        }
        List<FieldDescriptor> fields = message.getAllFields().isEmpty() || random.nextInt(12) == 0
                ? message.getDescriptorForType().getFields()
                : List.copyOf(message.getAllFields().keySet());
        FieldDescriptor field = fields.get(random.nextInt(fields.size()));
        StringBuilder path = new StringBuilder(field.getName());
        if (random.nextInt(20) == 0) {
            message.clearField(field);
            path.append(" cleared");
        } else if (field.isRepeated()) {
            List<Object> items = new ArrayList<>((List<?>) message.getField(field));
            if (items.isEmpty()) {
                items.add(
                        switch (field.getJavaType()) {
                            case MESSAGE -> message.newBuilderForField(field).build();
                            case STRING -> "";
                            case ENUM -> field.getEnumType().getValues().get(0);
                            default -> ByteString.copyFrom(new byte[32]);
                        });
            } else {
                int at = random.nextInt(items.size());
                switch (random.nextInt(10)) {
                    case 0 -> items.remove(at);
                    case 1 -> items.add(items.get(at));
                    default -> {
                        if (at > 0 && random.nextInt(4) == 0) {
                            Collections.swap(items, at, at - 1);
                        } else {
                            items.set(at, changed(items.get(at), path));
                        }
                    }
                }
            }
            message.setField(field, items);
        } else {
            message.setField(field, changed(message.getField(field), path));
        }
        return path.toString();
    }

    private Object changed(Object value, StringBuilder path) {
        if (value instanceof Message nested) {
            Message.Builder builder = nested.toBuilder();
            path.append('.').append(edit(builder));
            return builder.build();
        }
        if (value instanceof ByteString bytes) {
            return ByteString.copyFrom(damage(bytes.toByteArray()));
        }
        if (value instanceof Long number) {
            return values.number(number).longValue();
        }
        if (value instanceof Integer number) {
            return values.number(number).intValue();
        }
        if (value instanceof Boolean flag) {
            return !flag;
        }
        if (value instanceof EnumValueDescriptor constant) {
            return constant.getType().findValueByNumberCreatingIfUnknown(random.nextInt(9) - 1);
        }
        return values.text((String) value);
    }

    /** Removes the first signer of a step, whose set has at most eight validators. A quorum may remain. */
    String dropSigner(Wire.Receipt.Builder receipt) {
        Wire.Certificate.Builder certificate =
                receipt.getStepsBuilder(random.nextInt(receipt.getStepsCount())).getCertificateBuilder();
        List<ByteString> rest = certificate.getSignaturesList().stream().skip(1).toList();
        int bitmap = certificate.getSigners().getBitmap().byteAt(0);
        certificate
                .clearSignatures()
                .addAllSignatures(rest)
                .getSignersBuilder()
                .setBitmap(ByteString.copyFrom(new byte[] {(byte) (bitmap & (bitmap - 1))}));
        return "a signer dropped";
    }

    /** Takes a correctly signed step, or its header, from another receipt. */
    String splice(Wire.Receipt.Builder receipt, Wire.Receipt donor) {
        Wire.Step step = donor.getSteps(random.nextInt(donor.getStepsCount()));
        switch (random.nextInt(4)) {
            case 0 -> receipt.setSteps(random.nextInt(receipt.getStepsCount()), step);
            case 1 -> receipt.addDescent(step.getHeader());
            default -> receipt.addSteps(random.nextInt(receipt.getStepsCount() + 1), step);
        }
        return "a step of another receipt";
    }
}
