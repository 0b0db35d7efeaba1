package dev.quoin.benchmarks.cluster;

import java.util.List;

/** A key or value that an API server has stored, and the places of the fields that differ between its instances. */
record RecordedBytes(byte[] bytes, List<Place> places) {
    private static final String NAME_CHARACTERS = "bcdfghjklmnpqrstvwxz2456789";

    /** Not a multiple of 3, so that multiplying by it permutes the numbers below any power of 27. */
    private static final long SUFFIX_STRIDE = 7_654_321;

    private static final long FIRST_SECOND = 1_790_000_000;
    private static final long SECONDS_PER_MONTH = 30L * 24 * 3600;

    /** The objects that share a field's text. The recording stores the ordinal. */
    enum Scope {
        NAMESPACE,
        DEPLOYMENT,
        NODE,
        INSTANCE,
        WRITE
    }

    /** The encoding of a field. The recording stores the ordinal. */
    enum Alphabet {
        HEX,
        DIGITS,
        LOWER,
        UPPER,
        /** The characters of names that Kubernetes generates. */
        NAME,
        /** The last 5 characters of a pod's name. They are unique among 27^5 consecutive instances. */
        SUFFIX,
        /** The seconds of a timestamp, as a varint. The field ID is the time since the recording began. */
        SECONDS,
        /** The nanoseconds of a timestamp with microsecond precision, as a varint. */
        NANOS
    }

    /** One occurrence of a field. Places with the same scope and field ID get the same text. */
    record Place(int offset, int length, Scope scope, Alphabet alphabet, int field) {}

    /** Returns a copy in which every place has the text of the given instance. The length does not change. */
    byte[] stamp(Identity identity) {
        byte[] out = bytes.clone();
        for (Place place : places) {
            long owner = switch (place.scope()) {
                case NAMESPACE -> identity.namespace();
                case DEPLOYMENT -> identity.deployment();
                case NODE -> identity.node();
                case INSTANCE -> identity.instance();
                case WRITE -> identity.write();
            };
            long ownerSeed = Identity.hash(Identity.hash(owner) + place.scope().ordinal()) >>> 1;
            long seed = ownerSeed + place.field();
            switch (place.alphabet()) {
                case HEX -> text(out, place, "0123456789abcdef", seed);
                case DIGITS -> text(out, place, "0123456789", seed);
                case LOWER -> text(out, place, "abcdefghijklmnopqrstuvwxyz", seed);
                case UPPER -> text(out, place, "ABCDEFGHIJKLMNOPQRSTUVWXYZ", seed);
                case NAME -> text(out, place, NAME_CHARACTERS, seed);
                case SUFFIX -> suffix(out, place, owner * SUFFIX_STRIDE + (Identity.hash(identity.deployment()) >>> 8));
                case SECONDS -> varint(out, place, FIRST_SECOND + ownerSeed % SECONDS_PER_MONTH + place.field());
                // Smaller numbers would have a shorter varint.
                case NANOS -> varint(out, place, (270_000 + ownerSeed % 730_000) * 1000);
            }
        }
        return out;
    }

    /** Writes random characters, and keeps the separators of UIDs and IP addresses. */
    private static void text(byte[] out, Place place, String characters, long seed) {
        long random = seed;
        for (int i = place.offset(); i < place.offset() + place.length(); i++) {
            random = Identity.hash(random);
            if (out[i] != '-' && out[i] != '.') {
                out[i] = (byte) characters.charAt((int) (((random >>> 32) * characters.length()) >>> 32));
            }
        }
    }

    private static void suffix(byte[] out, Place place, long number) {
        long rest = number;
        for (int i = 0; i < place.length(); i++) {
            out[place.offset() + i] = (byte) NAME_CHARACTERS.charAt((int) (rest % NAME_CHARACTERS.length()));
            rest /= NAME_CHARACTERS.length();
        }
    }

    private static void varint(byte[] out, Place place, long number) {
        for (int i = 0; i < place.length(); i++) {
            long more = i < place.length() - 1 ? 0x80 : 0;
            out[place.offset() + i] = (byte) (((number >>> (7 * i)) & 0x7F) | more);
        }
    }
}
