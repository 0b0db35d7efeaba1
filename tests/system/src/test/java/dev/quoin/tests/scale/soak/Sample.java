package dev.quoin.tests.scale.soak;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One measurement of one member.
 *
 * @param second the time since the workload started
 */
record Sample(long second, String member, Map<Resource, Double> values) {
    double value(Resource resource) {
        return values.get(resource);
    }

    /** Groups samples by member name, keeping their order. */
    static Map<String, List<Sample>> byMember(List<Sample> samples) {
        return samples.stream().collect(Collectors.groupingBy(Sample::member, TreeMap::new, Collectors.toList()));
    }
}
