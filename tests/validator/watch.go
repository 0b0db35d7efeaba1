package main

import (
	"context"
	"time"

	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.uber.org/zap"
)

// memberWatch records the events of all keys on one member, and resumes after each interruption.
type memberWatch struct {
	lastRevision chan int64
	done         chan error
	cancel       context.CancelFunc
}

func watchMember(lg *zap.Logger, clients *client.ClientSet, endpoint string) *memberWatch {
	ctx, cancel := context.WithCancel(context.Background())
	w := &memberWatch{lastRevision: make(chan int64, 1), done: make(chan error, 1), cancel: cancel}
	go func() {
		defer cancel()
		w.done <- client.CollectClusterWatchEvents(ctx, client.CollectClusterWatchEventsParam{
			Lg:              lg,
			Endpoints:       []string{endpoint},
			MaxRevisionChan: w.lastRevision,
			ClientSet:       clients,
		})
	}()
	return w
}

// await ends the watch when it has reached the revision.
func (w *memberWatch) await(revision int64) error {
	w.lastRevision <- revision
	select {
	case err := <-w.done:
		return err
	case <-time.After(*timeout):
		return context.DeadlineExceeded
	}
}

// abandon ends the watch of a removed member. The events so far remain in the history.
func (w *memberWatch) abandon() {
	// etcd's loop ends only at its last revision, even if it is canceled. Every watch has reached revision 1.
	w.lastRevision <- 1
	w.cancel()
	<-w.done
}
