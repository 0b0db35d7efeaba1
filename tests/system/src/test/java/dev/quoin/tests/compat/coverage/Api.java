package dev.quoin.tests.compat.coverage;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dev.quoin.protocol.method.ApiSchema;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Lists the protocol's RPCs and fields, each with a predicate that detects its use in test source code. */
final class Api {
    private final List<MethodDescriptor> methods = new ApiSchema()
            .services().stream()
                    .flatMap(service -> service.getMethods().stream())
                    .toList();

    /** Maps each RPC, such as {@code KV/Range}, to a predicate for source code that calls it. */
    Map<String, Predicate<String>> methods() {
        Map<String, Predicate<String>> all = new LinkedHashMap<>();
        for (MethodDescriptor method : methods) {
            String service = method.getService().getFullName();
            all.put(service.replace("etcdserverpb.", "") + "/" + method.getName(), calls(method));
        }
        return all;
    }

    /** Maps each request field, such as {@code RangeRequest.key}, to a predicate for source code that sets it. */
    Map<String, Predicate<String>> requestFields() {
        Map<String, Predicate<String>> all = new LinkedHashMap<>();
        for (Descriptor message : reached(MethodDescriptor::getInputType)) {
            for (FieldDescriptor field : message.getFields()) {
                Predicate<String> sets = Pattern.compile("\\.(set|add|addAll|put|mutable)" + camel(field.getName())
                                + "(Value|Builder|Bytes)?\\(")
                        .asPredicate();
                all.put(
                        message.getName() + "." + field.getName(),
                        text -> text.contains(message.getName()) && sets.test(text));
            }
        }
        return all;
    }

    /**
     * Maps each response field to a predicate on source code. The predicate is true if the code calls an RPC whose
     * response contains the field. Such a call is enough to cover the field, because tests compare whole responses.
     */
    Map<String, Predicate<String>> responseFields() {
        Map<String, Predicate<String>> all = new LinkedHashMap<>();
        for (MethodDescriptor method : methods) {
            Predicate<String> calls = calls(method);
            Set<Descriptor> answers = new LinkedHashSet<>();
            reach(method.getOutputType(), answers);
            for (Descriptor message : answers) {
                message.getFields()
                        .forEach(field -> all.merge(message.getName() + "." + field.getName(), calls, Predicate::or));
            }
        }
        return all;
    }

    private static Predicate<String> calls(MethodDescriptor method) {
        String path = "/" + method.getService().getFullName() + "/" + method.getName();
        String constant = Objects.requireNonNull(EtcdMethods.find(path), path).name();
        Predicate<String> named = Pattern.compile("\\b" + constant + "\\b").asPredicate();
        return text -> text.contains(constant) && named.test(text);
    }

    private Set<Descriptor> reached(Function<MethodDescriptor, Descriptor> from) {
        Set<Descriptor> reached = new LinkedHashSet<>();
        methods.forEach(method -> reach(from.apply(method), reached));
        return reached;
    }

    private static void reach(Descriptor message, Set<Descriptor> reached) {
        if (reached.add(message)) {
            for (FieldDescriptor field : message.getFields()) {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField()) {
                    reach(field.getMessageType(), reached);
                }
            }
        }
    }

    private static String camel(String name) {
        StringBuilder camel = new StringBuilder();
        for (String word : name.split("_")) {
            camel.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
        }
        return camel.toString();
    }
}
