package handoff_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/referrals/handoff"
	"serasi/replication/ledger"
)

// newLiveWorld is newWorld with couriers that run as in the program: they deliver by themselves, and notice restores.
func newLiveWorld(t *testing.T, seed uint64, codes ...domain.BalaiCode) *world {
	t.Helper()
	w := newWorld(t, seed, codes...)
	for _, b := range w.balai {
		b.stop()
	}
	w.hasLiveCouriers = true
	for _, b := range w.balai {
		b.start()
	}
	idle()
	return w
}

// makeLive changes the configuration of a courier for newLiveWorld.
func (b *balai) makeLive(cfg *peerqueue.Config) {
	cfg.Life, cfg.Returned = peerqueue.Life{Incarnation: fmt.Sprint(b.restores)}, b.restores > 0
	cfg.Poll = 5 * time.Second
	cfg.Send = b.carryLive
	cfg.Incarnations = func() map[domain.BalaiCode]string {
		if service, _ := b.current(); !service.Level() {
			return nil
		}
		b.logMu.Lock()
		defer b.logMu.Unlock()
		all := map[domain.BalaiCode]string{}
		for _, m := range ledger.On(b.rows).Members() {
			all[domain.BalaiCode(m.Code)] = fmt.Sprint(m.Raft)
		}
		return all
	}
}

func (b *balai) carryLive(ctx context.Context, to domain.BalaiCode, text []byte) error {
	there := b.balai[to]
	if b.isCut() || there.isCut() {
		return errors.New("not reachable")
	}
	if answer, isSet := there.resendAnswer.Load().(domain.ErrorKind); isSet && bytes.Contains(text, []byte(`"kind":"handoff resend`)) {
		if answer != delivers {
			return answer
		}
	}
	return there.started.Load().Hear(ctx, b.code, text)
}

// The values of balai.resendAnswer, beside notYet.
const (
	delivers    = domain.ErrorKind("")
	unknownKind = domain.Invalid // as release 1.1 answers
)

// losePower stops a node so that it neither writes nor answers any more, and disconnects it.
func (b *balai) losePower() {
	b.setOnline(false)
	b.dead.Store(true)
	b.stop()
	synctest.Wait()
}

// backupFrom returns what a backup would have held when a snapshot was taken.
func backupFrom(d disk) backup {
	kept := backup{maps.Clone(d.backup.rows), d.blobs}
	maps.DeleteFunc(kept.rows, func(k rowKey, _ []byte) bool { return handoff.IsSealingKey(k.t, k.owner, k.id) })
	return kept
}

// comeBack restores a node that has lost power, and waits until it has caught up with the ledger.
func (b *balai) comeBack(from backup) {
	b.t.Helper()
	b.restore(from)
	b.setOnline(true)
	b.reconciled()
}

// revertTo starts a node that has lost power on a snapshot, which can be used again. The node stays disconnected.
func (b *balai) revertTo(d disk) {
	b.t.Helper()
	b.turnBack(disk{backup{maps.Clone(d.backup.rows), maps.Clone(d.blobs)}, maps.Clone(d.rows), d.applied}, false)
}
