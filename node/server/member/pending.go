package member

import (
	"context"
	"sync"
	"sync/atomic"

	"serasi/replication"
	"serasi/replication/ledger"
)

// pendingLedger is the ledger of a node that may not be admitted yet. Until it is,
// the ledger is empty and proposals have no outcome: offers wait in the outbox, as
// they do when the network is down.
type pendingLedger struct {
	log     atomic.Pointer[replication.Replica]
	arrived chan struct{} // closed once log is set
}

func (l *pendingLedger) arrive(log *replication.Replica) {
	l.log.Store(log)
	close(l.arrived)
}

// Subscribe rings when the log arrives, and then whenever the log does.
func (l *pendingLedger) Subscribe() (<-chan struct{}, func()) {
	bell, stop := make(chan struct{}, 1), make(chan struct{})
	var relay sync.WaitGroup
	relay.Go(func() {
		select {
		case <-stop:
			return
		case <-l.arrived:
		}
		wake, cancel := l.log.Load().Subscribe()
		defer cancel()
		for open := true; open; {
			select {
			case bell <- struct{}{}:
			default: // one waiting ring is enough
			}
			select {
			case <-stop:
				return
			case _, open = <-wake:
			}
		}
	})
	return bell, sync.OnceFunc(func() { close(stop); relay.Wait() })
}

func (l *pendingLedger) Propose(ctx context.Context, p ledger.Proposal) (ledger.Result, error) {
	if log := l.log.Load(); log != nil {
		return log.Propose(ctx, p)
	}
	return ledger.Result{}, replication.ErrUnknown
}

func (l *pendingLedger) Since(n uint64, limit int) ([]ledger.Event, error) {
	if log := l.log.Load(); log != nil {
		return log.Since(n, limit)
	}
	return nil, nil
}

func (l *pendingLedger) View(f func(ledger.View) error) error {
	if log := l.log.Load(); log != nil {
		return log.View(f)
	}
	return f(ledger.On(emptyLedger{}))
}

func (l *pendingLedger) Fresh(ctx context.Context) (uint64, error) {
	if log := l.log.Load(); log != nil {
		return log.Fresh(ctx)
	}
	return 0, replication.ErrUnknown
}

func (l *pendingLedger) IsCatchingUp() bool {
	log := l.log.Load()
	return log == nil || log.IsCatchingUp()
}

// emptyLedger is a ledger without rows.
type emptyLedger struct{}

func (emptyLedger) Get([]byte) []byte { return nil }

func (emptyLedger) Scan(_, _ []byte, _ func(key, value []byte) bool) {}
