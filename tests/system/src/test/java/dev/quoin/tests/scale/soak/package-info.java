/** A long run of three members under a varied workload, which checks that their resource use does not grow. */
package dev.quoin.tests.scale.soak;
