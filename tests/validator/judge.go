package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/anishathalye/porcupine"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
)

// linearizationTimeout is the same as in etcd's suite.
const linearizationTimeout = 5 * time.Minute

// counts describes the input of the validator.
type counts struct {
	reads, historicalReads, writes, failedReads, failedWrites, events, persisted int
}

func (c counts) String() string {
	return fmt.Sprintf(
		"succeeded reads=%d,succeeded historical reads=%d,succeeded writes=%d,failed reads=%d,failed writes=%d,"+
			"watch events=%d,persisted requests=%d",
		c.reads, c.historicalReads, c.writes, c.failedReads, c.failedWrites, c.events, c.persisted)
}

func count(reports []report.ClientReport, persisted []model.EtcdRequest) counts {
	c := counts{persisted: len(persisted)}
	for _, client := range reports {
		c.events += client.WatchEventCount()
		for _, operation := range client.KeyValue {
			request := operation.Input.(model.EtcdRequest)
			response := operation.Output.(model.MaybeEtcdResponse)
			switch {
			case response.Error != "" && request.IsRead():
				c.failedReads++
			case response.Error != "" || response.ClientError != "":
				c.failedWrites++
			case request.Type == model.Range && request.Range.Revision != 0:
				c.historicalReads++
			case request.IsRead():
				c.reads++
			default:
				c.writes++
			}
		}
	}
	return c
}

// judge validates a stopped recording. Unless the history is accepted, it saves etcd's report in the directory.
func judge(r *recording, dump, directory string) (outcome response) {
	reports := r.clients.Reports()
	dataDir := filepath.Join(directory, "log.etcd")
	var result validate.RobustnessResult
	defer func() {
		// The validator panics on entries that it does not know, and on events that are newer than the log.
		if cause := recover(); cause != nil {
			r.lg.Error("The validator panicked", zap.Any("cause", cause), zap.Stack("stack"))
			outcome.status, outcome.reason = "error", fmt.Sprint("the validator panicked: ", cause)
		}
		if outcome.status != "accepted" {
			if err := save(r, reports, result.Linearization, dataDir, filepath.Join(directory, "report")); err != nil {
				outcome.reason += "; cannot save the report: " + err.Error()
			}
		}
	}()
	persisted, err := persistedRequests(r.lg, dump, dataDir)
	outcome.counts = count(reports, persisted)
	if err != nil {
		outcome.status, outcome.reason = "error", err.Error()
		return outcome
	}
	config := validate.Config{ExpectRevisionUnique: r.kind.ExpectUniqueRevision()}
	result = validate.ValidateAndReturnVisualize(r.lg, config, reports, persisted, linearizationTimeout)
	outcome.status, outcome.reason = verdict(result, validate.ResultFromError(r.hashMismatch), outcome.counts)
	return outcome
}

// verdict accepts a history only if every check had input and reported success. The Error method of the result is not
// enough, because it returns nil for a check that was skipped.
func verdict(result validate.RobustnessResult, hashes validate.Result, input counts) (status, reason string) {
	if result.Assumptions.Status != validate.Success {
		return "error", fmt.Sprintf("assumptions: %q", result.Assumptions)
	}
	checks := []struct {
		name   string
		result validate.Result
		input  int
	}{
		{"linearization", result.Linearization.Result, min(input.reads, input.writes)},
		{"watch", result.Watch, min(input.events, input.persisted)},
		{"serializable", result.Serializable, min(input.historicalReads, input.persisted)},
		{"hash", hashes, input.writes},
	}
	for _, check := range checks {
		if check.result.Status == validate.Failure {
			return "rejected", check.name + ": " + check.result.Message
		}
	}
	for _, check := range checks {
		switch {
		case check.result.Status == validate.Unknown:
			return "error", check.name + ": skipped"
		case check.result.Status != validate.Success:
			return "error", check.name + ": " + check.result.String()
		case check.input == 0:
			return "error", check.name + ": no input"
		}
	}
	return "accepted", ""
}

func save(
	r *recording, reports []report.ClientReport, result validate.LinearizationResult, dataDir, path string,
) error {
	detail := &report.TrafficDetail{ExpectUniqueRevision: r.kind.ExpectUniqueRevision()}
	saved, err := report.NewTestReport(r.lg, path, map[string]string{"quoin": dataDir}, detail)
	if err != nil {
		return err
	}
	saved.SetClientReports(reports)
	err = saved.SaveEtcdData()
	// etcd's own Visualize method skips a history that is not linearizable.
	if result.Status == validate.Success || result.Status == validate.Failure {
		err = errors.Join(err, porcupine.VisualizePath(result.Model, result.Info, filepath.Join(path, "history.html")))
	}
	return err
}
