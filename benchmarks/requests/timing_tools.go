package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// toolScenarios runs etcdctl and etcdutl with etcd, and quoinctl and quoinutl with Quoin.
func toolScenarios(store string) []timedScenario {
	ctl := func(c *crowd, output, command string, arguments ...string) {
		c.runTool("ctl", output, command, append(arguments, "--endpoints="+c.member.address, "--command-timeout=1m"))
	}
	backUp := timedScenario{"backup", 1, func(c *crowd) {
		file, restored := filepath.Join(c.member.directory, "backup.db"), filepath.Join(c.member.directory, "restored")
		ctl(c, "Snapshot saved", "snapshot save", file)
		c.runTool("utl", `^[0-9a-f]+, \d+, \d+, `, "snapshot status", []string{file})
		c.runTool("utl", "", "snapshot restore", []string{file, "--data-dir=" + restored})
		// This comes last, because etcdutl writes to the file, and so invalidates its checksum.
		c.runTool("utl", `^\d+, \d+, `, "hashkv", []string{file})
		_, err := os.Stat(restored + "/member")
		c.fail(err)
		c.fail(os.RemoveAll(restored))
	}}
	if store == "large" {
		return []timedScenario{backUp, {"list", 1, func(c *crowd) {
			pods := shape{}.query(c.member.datasets[podsName], listedPods)
			last := pods.records[len(pods.records)-1].key
			ctl(c.with("pods"), regexp.QuoteMeta(last), "get", string(pods.Key), last+"0")
			ctl(c.with("pods as JSON"), fmt.Sprintf(`"count":%d`, len(pods.records)), "get", string(pods.Key), last+"0", "-w=json")
			ctl(c.with("small keys"), `/099999\n`, "get", "/data/", "--prefix", "--keys-only")
			ctl(c, fmt.Sprint("found ", otherLeases), "lease list")
		}}}
	}
	return []timedScenario{backUp, {"keys", 1, func(c *crowd) {
		key := string(c.key(0))
		ctl(c, "^OK", "put", key, "value")
		ctl(c, "\nvalue\n", "get", key)
		ctl(c, "^1\n", "del", key)
		ctl(c, "^held\n", "lock", key, "echo", "held")
		ctl(c, "granted with TTL", "lease grant", "2")
	}}, {"upkeep", 1, func(c *crowd) {
		ctl(c, "is healthy", "endpoint health")
		ctl(c, "RAFT TERM", "endpoint status", "-w=table")
		ctl(c, "started, m, ", "member list")
		ctl(c, "^$", "alarm list")
		put := &pb.PutResponse{}
		c.admin("Put", &pb.PutRequest{Key: c.key(0)}, put)
		ctl(c, "compacted revision", "compact", fmt.Sprint(put.Header.GetRevision()))
		ctl(c, "Finished defragmenting", "defrag")
	}}}
}

// runTool runs the ctl or utl that is installed beside the member's program. Its output must match a regexp.
func (c *crowd) runTool(suffix, output, command string, arguments []string) {
	// The options have checked that the program exists.
	program, _ := exec.LookPath(c.member.program)
	var printed, logged bytes.Buffer
	c.burst(suffix+" "+command, func(_ int, own *client) error {
		defer own.addWait(time.Now())
		tool := exec.CommandContext(c.ctx, program+suffix, append(strings.Fields(command), arguments...)...)
		tool.Stdout, tool.Stderr = &printed, &logged
		if err := tool.Run(); err != nil {
			return fmt.Errorf("%w: %s", err, bytes.TrimSpace(logged.Bytes()))
		}
		c.meter.toolCPU += tool.ProcessState.UserTime() + tool.ProcessState.SystemTime()
		return nil
	})
	// Some commands print their result to stderr.
	c.fail(expect(regexp.MustCompile(output).Match(append(printed.Bytes(), logged.Bytes()...)),
		"the output of %s %s does not match %q", program+suffix, command, output))
}
