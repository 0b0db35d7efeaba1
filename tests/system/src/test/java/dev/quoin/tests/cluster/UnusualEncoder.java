package dev.quoin.tests.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** Encodes messages in ways that protobuf decoders accept, but that no standard encoder produces. */
final class UnusualEncoder {
    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int LENGTH = 2;
    private static final int START_GROUP = 3;
    private static final int END_GROUP = 4;
    private static final int FIXED32 = 5;
    /** Field 1000 is private to Quoin. */
    private static final long[] UNKNOWN_FIELDS = {15, 63, 1000, (1 << 29) - 1};

    private final Random random;

    UnusualEncoder(Random random) {
        this.random = random;
    }

    byte[] encode(Message message) {
        List<Deque<byte[]>> fields = new ArrayList<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            fields.add(occurrences(message, field));
        }
        while (oneIn(3)) {
            fields.add(new ArrayDeque<>(List.of(unknownField(message))));
        }
        // Interleave the fields, but keep the order of the occurrences of each.
        fields.removeIf(Deque::isEmpty);
        boolean shuffles = oneIn(2);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        while (!fields.isEmpty()) {
            int next = shuffles ? random.nextInt(fields.size()) : 0;
            out.writeBytes(fields.get(next).remove());
            fields.removeIf(Deque::isEmpty);
        }
        return out.toByteArray();
    }

    private Deque<byte[]> occurrences(Message message, FieldDescriptor field) {
        Deque<byte[]> all = new ArrayDeque<>();
        if (field.isRepeated()) {
            ((List<?>) message.getField(field)).forEach(element -> all.add(field(field, element)));
        } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            if (message.hasField(field)) {
                all.addAll(parts(field, (Message) message.getField(field)));
            }
        } else if (message.hasField(field) || oneIn(field.getRealContainingOneof() == null ? 3 : 20)) {
            if (oneIn(6)) {
                all.add(field(field, overwrittenValue(field)));
            }
            all.add(field(field, message.getField(field)));
        }
        return all;
    }

    /** Returns a message field, sometimes as two occurrences that a decoder must merge. */
    private List<byte[]> parts(FieldDescriptor field, Message value) {
        if (!oneIn(8)) {
            return List.of(field(field, value));
        }
        Message.Builder first = value.toBuilder();
        Message.Builder second = value.toBuilder();
        value.getAllFields().keySet().forEach(inner -> (oneIn(2) ? first : second).clearField(inner));
        return List.of(
                delimited(field.getNumber(), first.build().toByteArray()),
                delimited(field.getNumber(), second.build().toByteArray()));
    }

    private static Object overwrittenValue(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case BYTE_STRING -> ByteString.copyFromUtf8("z");
            case STRING -> "z";
            case BOOLEAN -> true;
            default -> 1L;
        };
    }

    private byte[] field(FieldDescriptor field, Object value) {
        int number = field.getNumber();
        return switch (value) {
            case Message message -> delimited(number, encode(message));
            case ByteString bytes -> delimited(number, bytes.toByteArray());
            case String text -> delimited(number, ByteString.copyFromUtf8(text).toByteArray());
            case Boolean bool -> number(number, !bool ? 0 : oneIn(3) ? 1L << random.nextInt(64) : 1);
            // Decoders ignore the upper 32 bits of an enum.
            case EnumValueDescriptor constant -> number(number, constant.getNumber() | (oneIn(6) ? 1L << 40 : 0));
            default -> number(number, ((Number) value).longValue());
        };
    }

    private byte[] unknownField(Message message) {
        List<FieldDescriptor> known = message.getDescriptorForType().getFields();
        long knownNumber =
                known.isEmpty() ? 1 : known.get(random.nextInt(known.size())).getNumber();
        long number = UNKNOWN_FIELDS[random.nextInt(UNKNOWN_FIELDS.length)];
        return switch (random.nextInt(20)) {
            // etcd 3.5 rejects a known field with another wire type, and etcd 3.7 takes it for an unknown field.
            case 0 -> join(tag(knownNumber, FIXED32), new byte[4]);
            // etcd 3.5 accepts a tag of more than 32 bits. A decoder that truncates the tag sees a known field.
            case 1 -> delimited((1L << 29) + knownNumber, new byte[1]);
            case 2, 3, 4 -> join(tag(number, START_GROUP), delimited(knownNumber, new byte[1]), tag(number, END_GROUP));
            case 5, 6 -> join(tag(number, FIXED64), new byte[8]);
            case 7, 8 -> join(tag(number, FIXED32), new byte[4]);
            case 9, 10, 11, 12 -> delimited(number, new byte[random.nextInt(3)]);
            default -> number(number, random.nextLong());
        };
    }

    private byte[] number(long field, long value) {
        byte[] digits = varint(value);
        if (digits.length == 10 && oneIn(10)) {
            // etcd 3.5 ignores bits beyond the 64th, and etcd 3.7 rejects them.
            digits[9] |= 0x10;
        }
        return join(tag(field, VARINT), digits);
    }

    private byte[] delimited(long field, byte[] content) {
        return join(tag(field, LENGTH), varint(content.length), content);
    }

    private byte[] tag(long field, int wireType) {
        return varint(field << 3 | wireType);
    }

    /** Returns a varint, sometimes padded to as many as 10 bytes. */
    private byte[] varint(long value) {
        int minimum = oneIn(10) ? 1 + random.nextInt(10) : 1;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long rest = value;
        for (; rest >>> 7 != 0 || out.size() + 1 < minimum; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
        return out.toByteArray();
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }
}
