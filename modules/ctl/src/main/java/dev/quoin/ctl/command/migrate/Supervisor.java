package dev.quoin.ctl.command.migrate;

import java.util.ArrayList;
import java.util.List;

/** The system that starts and stops members. Its commands are those of docs/migration.md. */
enum Supervisor {
    /** Separate services for etcd and Quoin, each with its own data directory. */
    SYSTEMD {
        @Override
        String settingsCheck() {
            return "(set -a; . /etc/quoin/member.env; quoin config --check)";
        }

        @Override
        List<String> commands(Program wanted, String version) {
            return wanted == Program.QUOIN
                    ? List.of(
                            "systemctl stop etcd",
                            "quoinutl import --from-etcd /var/lib/etcd --data-dir /var/lib/quoin",
                            "systemctl start quoin")
                    : List.of(
                            "systemctl stop quoin",
                            "mv /var/lib/etcd /var/lib/etcd.old",
                            "quoinutl export --data-dir /var/lib/quoin --to-etcd /var/lib/etcd --etcd-version "
                                    + version,
                            "chown -R etcd: /var/lib/etcd",
                            "systemctl start etcd");
        }
    },
    /** A static pod that uses the same data directory path for both programs. */
    KUBEADM {
        @Override
        String settingsCheck() {
            return "quoin config --check $(sed -n 's/^ *- --/--/p' /etc/kubernetes/manifests/etcd.yaml) --data-dir=/var/lib/quoin";
        }

        @Override
        List<String> commands(Program wanted, String version) {
            List<String> commands = new ArrayList<>(List.of(
                    "mv /etc/kubernetes/manifests/etcd.yaml /root/etcd.yaml",
                    "while [ -n \"$(crictl ps -q --name '^etcd$')\" ]; do sleep 1; done"));
            if (wanted == Program.QUOIN) {
                commands.add("mv -T /var/lib/etcd /var/lib/etcd.old");
                commands.add("quoinutl import --from-etcd /var/lib/etcd.old --data-dir /var/lib/etcd");
                commands.add("sed -i.old 's|image: .*|image: quoin:TAG|' /root/etcd.yaml");
            } else {
                commands.add("mv -T /var/lib/etcd /var/lib/quoin.old");
                commands.add("quoinutl export --data-dir /var/lib/quoin.old --to-etcd /var/lib/etcd --etcd-version "
                        + version);
                commands.add("sed -i \"s|image: .*|$(grep -o 'image: .*' /root/etcd.yaml.old)|\" /root/etcd.yaml");
            }
            commands.add("mv /root/etcd.yaml /etc/kubernetes/manifests/etcd.yaml");
            return commands;
        }
    };

    /** Returns the command that checks the member's flags and certificates with Quoin while etcd still runs. */
    abstract String settingsCheck();

    /**
     * Returns the commands that switch a member to the wanted program.
     *
     * @param version the target etcd version, as major.minor
     */
    abstract List<String> commands(Program wanted, String version);
}
