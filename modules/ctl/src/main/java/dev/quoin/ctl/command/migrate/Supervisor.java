package dev.quoin.ctl.command.migrate;

import java.util.List;

/** The system that starts and stops members. The commands returned here match those in the migration guides. */
enum Supervisor {
    /**
     * Separate services for etcd and Quoin, each with its own data directory. The {@code member} directory that is left
     * behind is replaced by a file. Without that file, the old program could start with stale data or with none.
     *
     * <p>Quoin can also run in etcd's service. The API does not reveal a member's service, so the notes cover both
     * cases.
     */
    SYSTEMD {
        @Override
        Commands toQuoin(String importFlags) {
            return new Commands(
                    List.of(
                            "To run Quoin in the service etcd, follow \"Migrate the members\" in docs/migration.md.",
                            "To move to the service quoin instead, run the commands below.",
                            "Write /etc/quoin/member.env first, and replace /var/lib/etcd if etcd uses another directory."),
                    List.of(
                            "(cd / && set -a && . /etc/quoin/member.env && runuser -u quoin -- quoin config --check --strict)"),
                    List.of(
                            "systemctl disable --now etcd",
                            "quoinutl import --from-etcd /var/lib/etcd --data-dir /var/lib/quoin" + importFlags,
                            "mv -T --backup=numbered /var/lib/etcd/member /var/lib/etcd/member.old",
                            "echo 'This member runs Quoin.' >/var/lib/etcd/member",
                            "chown -R quoin: /var/lib/quoin",
                            "systemctl enable --now quoin"));
        }

        @Override
        Commands toEtcd(String version) {
            return new Commands(
                    List.of(
                            "If Quoin runs in the service etcd, follow \"Roll back to etcd\" in docs/migration.md.",
                            "If it runs in the service quoin, run the commands below.",
                            "Replace /var/lib/etcd if etcd uses another directory."),
                    List.of(),
                    List.of(
                            "systemctl disable --now quoin",
                            "quoinutl export --data-dir /var/lib/quoin --to-etcd /var/lib/etcd/new --etcd-version "
                                    + version,
                            "rm -f /var/lib/etcd/member",
                            "mv -T /var/lib/etcd/new/member /var/lib/etcd/member",
                            "rmdir /var/lib/etcd/new",
                            "mv -T --backup=numbered /var/lib/quoin/member /var/lib/quoin/member.old",
                            "echo 'This member runs etcd.' >/var/lib/quoin/member",
                            "chown -R etcd: /var/lib/etcd",
                            "systemctl enable --now etcd"));
        }
    },

    /** A static pod that uses the same data directory for both programs. Neither program starts on the other's data. */
    KUBEADM {
        @Override
        Commands toQuoin(String importFlags) {
            return new Commands(
                    List.of(
                            "Set the shell variable image to Quoin's image first, and name that image in kubeadm-config."),
                    List.of(
                            IMAGE_CHECK,
                            "quoin config --check --strict $(sed -n 's/^ *- --/--/p' /etc/kubernetes/manifests/etcd.yaml)"
                                    + " --data-dir=/var/lib/etcd.new"),
                    replacePod("quoinutl import --from-etcd /var/lib/etcd --data-dir /var/lib/etcd.new" + importFlags));
        }

        @Override
        Commands toEtcd(String version) {
            return new Commands(
                    List.of(
                            "Set the shell variable image to etcd's image first, and remove Quoin's image from kubeadm-config."),
                    List.of(IMAGE_CHECK),
                    replacePod("quoinutl export --data-dir /var/lib/etcd --to-etcd /var/lib/etcd.new --etcd-version "
                            + version));
        }

        private static List<String> replacePod(String conversion) {
            return List.of(
                    "mv /etc/kubernetes/manifests/etcd.yaml /root/etcd.yaml",
                    "while [ -n \"$(crictl ps -q --name '^etcd$')\" ]; do sleep 1; done",
                    conversion,
                    "mv -T --backup=numbered /var/lib/etcd/member /var/lib/etcd.old",
                    "mv -T /var/lib/etcd.new/member /var/lib/etcd/member",
                    "sync -f /var/lib/etcd",
                    "sed -i \"s|image: .*|image: $image|\" /root/etcd.yaml",
                    "mv /root/etcd.yaml /etc/kubernetes/manifests/etcd.yaml");
        }
    };

    private static final String IMAGE_CHECK =
            "{ crictl inspecti \"${image:?}\" >/dev/null || crictl pull \"$image\"; }";

    /**
     * The shell commands that switch one member to the other program.
     *
     * @param notes the comment lines that say when the commands apply, and how to prepare for them
     * @param checks commands that run while the member still serves
     * @param changes commands that stop, convert and start the member
     */
    record Commands(List<String> notes, List<String> checks, List<String> changes) {}

    /**
     * Returns the commands that switch a member to Quoin.
     *
     * @param importFlags additional flags for {@code quoinutl import}, each with a leading space
     */
    abstract Commands toQuoin(String importFlags);

    /**
     * Returns the commands that switch a member to etcd.
     *
     * @param version the target etcd version, as major.minor
     */
    abstract Commands toEtcd(String version);
}
