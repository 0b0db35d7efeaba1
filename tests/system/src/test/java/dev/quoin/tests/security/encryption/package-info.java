/** Tests of encryption at rest, on the built distribution. */
package dev.quoin.tests.security.encryption;
