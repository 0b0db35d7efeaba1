// Records and validates histories with the traffic generator and the validator of etcd's robustness suite. The torture
// test starts this program, runs the cluster and injects the faults. It sends these commands for each history, one per
// line of standard input:
//
//	start DIRECTORY PROFILE ENDPOINTS   starts the traffic on an empty cluster
//	reconnect ENDPOINTS                 replaces the clients, after a fault that may have changed the members
//	stop                                ends the traffic
//	validate FILE                       validates the history with the output of "quoinutl log dump"
//
// Each response is one line of standard output with three tab-separated fields: a status, a reason, and counts in the
// form NAME=N,NAME=N. The status is ok or error, or for validate accepted, rejected or error.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
)

var (
	requestRate = flag.Int("rate", 200, "maximum requests per second")
	timeout     = flag.Duration("timeout", time.Minute, "time within which a healthy cluster must respond")
	plantedBug  = flag.String("plant", "", "bug of a proxy in front of each member: stale-read or lost-event")
)

type response struct {
	status string
	reason string
	counts counts
}

// session holds the state that commands share.
type session struct {
	proxies   *proxies
	directory string
	log       *os.File
	recording *recording
}

func main() {
	flag.Parse()
	responses := os.Stdout
	s := session{proxies: newProxies(*plantedBug)}
	for commands := bufio.NewScanner(os.Stdin); commands.Scan(); {
		r := s.execute(strings.Fields(commands.Text()))
		fmt.Fprintf(responses, "%s\t%s\t%s\n", r.status, strings.Join(strings.Fields(r.reason), " "), r.counts)
	}
}

func (s *session) execute(words []string) response {
	var err error
	switch {
	case len(words) == 4 && words[0] == "start":
		err = s.start(words[1], words[2], words[3])
	case len(words) == 2 && words[0] == "reconnect" && s.recording != nil:
		err = s.reconnect(words[1])
	case len(words) == 1 && words[0] == "stop" && s.recording != nil:
		err = s.recording.stop()
	case len(words) == 2 && words[0] == "validate" && s.recording != nil:
		return judge(s.recording, words[1], s.directory)
	default:
		err = fmt.Errorf("unexpected command %q", words)
	}
	if err != nil {
		return response{status: "error", reason: err.Error()}
	}
	return response{status: "ok"}
}

func (s *session) start(directory, profile, members string) error {
	kind, found := profiles[profile]
	if !found {
		return fmt.Errorf("unknown profile %q", profile)
	}
	endpoints, err := s.proxies.endpoints(members)
	if err != nil {
		return err
	}
	lg, err := s.openLog(directory)
	if err != nil {
		return err
	}
	s.directory = directory
	s.recording, err = startRecording(lg, kind, endpoints)
	return err
}

func (s *session) reconnect(members string) error {
	endpoints, err := s.proxies.endpoints(members)
	if err != nil {
		return err
	}
	return s.recording.reconnect(endpoints)
}

// openLog replaces the previous history's log. It also redirects os.Stdout, where the validator prints differences.
func (s *session) openLog(directory string) (*zap.Logger, error) {
	file, err := os.Create(filepath.Join(directory, "validator.log"))
	if err != nil {
		return nil, err
	}
	if s.log != nil {
		s.log.Close()
	}
	s.log, os.Stdout = file, file
	encoder := zapcore.NewConsoleEncoder(zap.NewDevelopmentEncoderConfig())
	return zap.New(zapcore.NewCore(encoder, zapcore.Lock(file), zap.InfoLevel)), nil
}
