package dev.quoin.core.auth.token;

import java.util.random.RandomGenerator;

/**
 * Generates the secret of a login's log entry. Every token type must supply one, because any member that uses simple
 * tokens derives a valid token from the entry.
 */
final class RandomParts {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int LENGTH = 16;

    private RandomParts() {}

    static String next(RandomGenerator random) {
        StringBuilder randomPart = new StringBuilder(LENGTH);
        for (int i = 0; i < LENGTH; i++) {
            randomPart.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return randomPart.toString();
    }
}
