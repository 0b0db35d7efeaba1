/** Checks that the flags, files and anchors mentioned in documents and comments exist. */
package dev.quoin.tests.documents;
