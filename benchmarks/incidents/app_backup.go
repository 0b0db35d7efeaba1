package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"strings"
	"time"
)

const backupInterval = 10 * time.Second

// backUp downloads a snapshot as a new client. A current snapshot has all values that are not compacted.
func (i *instance) backUp(ctx context.Context) error {
	// The client outlives the deadline. Otherwise its closing could hide the timeout behind a lost connection.
	download, cancel := context.WithTimeout(ctx, backupInterval)
	defer cancel()
	timeout := i.trial.cluster.opts.progressTimeout
	recent, old := i.feed.retainedOlderThan(maxLag), i.feed.retainedOlderThan(timeout)
	etcd, err := i.dial(ctx, administrator, i.endpoints)
	if err != nil {
		return err
	}
	response, err := etcd.SnapshotWithVersion(download)
	if err != nil {
		return err
	}
	defer response.Snapshot.Close()
	file, err := io.ReadAll(response.Snapshot)
	if err != nil {
		return err
	}
	size := max(0, len(file)-sha256.Size)
	if sum := sha256.Sum256(file[:size]); !bytes.Equal(sum[:], file[size:]) {
		i.progress.violatef("a snapshot has a wrong checksum")
	}
	if bytes.Contains(file, []byte(recent.value)) {
		i.progress.report(nil)
		return nil
	}
	// A member without peers may hold the last copy of the data, so it must serve snapshots. A member that is catching
	// up may not know yet that it is behind, so one old snapshot is accepted.
	if !bytes.Contains(file, []byte(old.value)) && !strings.HasSuffix(i.trial.incident.name, "-isolated") {
		if i.oldSnapshots++; i.oldSnapshots == 2 {
			i.progress.violatef("snapshots succeed, but lack writes that are older than %v", timeout)
		}
	}
	return errors.New("the snapshot is not current")
}
