package dev.quoin.server.metrics;

import java.math.BigDecimal;

/**
 * Rewrites the numbers on a metrics page in the format of the Go Prometheus client: {@code 1} instead of {@code 1.0},
 * and {@code 2.5e+06} instead of {@code 2500000.0}. The exact format matters because scripts that were written for etcd
 * match whole lines.
 */
final class GoNumbers {
    /** Values of at least 1e6 or below 1e-4 are written with an exponent. */
    private static final int MAX_PLACES = 6;

    private static final String FIRST_BOUND = "{le=\"";
    private static final String LAST_BOUND = ",le=\"";

    private GoNumbers() {}

    /** Rewrites a page in the Prometheus text format, whose samples must not have timestamps. */
    static String in(String page) {
        StringBuilder text = new StringBuilder(page.length());
        int begin = 0;
        while (begin < page.length()) {
            int end = page.indexOf('\n', begin);
            end = end < 0 ? page.length() : end;
            if (page.charAt(begin) == '#') {
                text.append(page, begin, end);
            } else {
                sample(page, begin, end, text);
            }
            text.append('\n');
            begin = end + 1;
        }
        return text.toString();
    }

    /**
     * Rewrites a sample's value. If the sample is a histogram bucket, also rewrites the bucket's bound, which the
     * Prometheus library writes as the last label.
     */
    private static void sample(String page, int begin, int end, StringBuilder text) {
        int value = page.lastIndexOf(' ', end - 1) + 1;
        int bound = Math.max(page.indexOf(LAST_BOUND, begin, value), page.indexOf(FIRST_BOUND, begin, value));
        int copied = begin;
        if (bound >= 0) {
            int number = bound + LAST_BOUND.length();
            copied = page.indexOf('"', number);
            text.append(page, begin, number).append(number(page.substring(number, copied)));
        }
        text.append(page, copied, value).append(number(page.substring(value, end)));
    }

    /** Converts a number from Java's format to Go's. */
    static String number(String java) {
        if (java.endsWith(".0") && java.length() <= MAX_PLACES + 2 && java.charAt(0) != '-') {
            return java.substring(0, java.length() - 2);
        }
        if (java.indexOf('.') < 0) {
            return java;
        }
        BigDecimal number = new BigDecimal(java).stripTrailingZeros();
        int exponent = number.precision() - number.scale() - 1;
        if (number.signum() == 0 || exponent >= -4 && exponent < MAX_PLACES) {
            return number.toPlainString();
        }
        String digits = number.unscaledValue().abs().toString();
        return (number.signum() < 0 ? "-" : "")
                + digits.charAt(0)
                + (digits.length() > 1 ? "." : "")
                + digits.substring(1)
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }
}
