package dev.quoin.ctl.command.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EtcdReleasesTest {
    @Test
    void recommendsFirstPatchReleaseWithAllTransactionChecks() {
        assertThat(EtcdReleases.upgradeFor("3.5.9")).contains("3.5.33");
        assertThat(EtcdReleases.upgradeFor("3.7.0-rc.0")).contains("3.7.1");
        assertThat(EtcdReleases.upgradeFor("3.6.14")).isEmpty();
        assertThat(EtcdReleases.upgradeFor("")).isEmpty();
    }
}
