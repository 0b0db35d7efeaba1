/**
 * Reads and writes bbolt's file format: pages, B+ trees and buckets. Independent of the data that Quoin or etcd store
 * in it. {@code docs/internals/formats.md} describes the format.
 */
@NullMarked
package dev.quoin.etcd.files.bbolt;

import org.jspecify.annotations.NullMarked;
