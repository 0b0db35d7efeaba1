package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"go.etcd.io/etcd/server/v3/storage/datadir"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
)

func init() {
	// The default preallocates 64 MB for each history.
	wal.SegmentSizeBytes = 1 << 20
}

// persistedRequests returns the requests in the output of "quoinutl log dump". etcd exports its translation of entries
// only for WAL files, so the entries are first written, unchanged, to the WAL of a new etcd data directory.
func persistedRequests(lg *zap.Logger, dump, dataDir string) ([]model.EtcdRequest, error) {
	state, entries, err := readDump(dump)
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", dump, err)
	}
	log, err := wal.Create(lg, datadir.ToWALDir(dataDir), nil)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(log.Save(state, entries), log.Close()); err != nil {
		return nil, err
	}
	// This fails unless the entries begin at index 1 and have no gap.
	return report.PersistedRequests(lg, []string{dataDir})
}

func readDump(path string) (*raftpb.HardState, []*raftpb.Entry, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, nil, err
	}
	defer file.Close()
	// The names in the dump match the fields of etcd's messages, except for their case.
	lines := json.NewDecoder(file)
	lines.DisallowUnknownFields()
	state := &raftpb.HardState{}
	if err := lines.Decode(state); err != nil {
		return nil, nil, err
	}
	var entries []*raftpb.Entry
	for lines.More() {
		entry := &raftpb.Entry{}
		if err := lines.Decode(entry); err != nil {
			return nil, nil, err
		}
		entries = append(entries, entry)
	}
	return state, entries, nil
}
