package replication

import (
	"errors"
	"os"
	"path/filepath"
	"time"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// After a recovery there may be two groups of one federation: the one that the
// officers began, and what is left of the one before, which perhaps was only cut
// off. They do not speak raft with each other, and whoever is of the old one
// stops as soon as a member shows the command that the officers signed.

// ErrReplaced means that the balai has begun anew since this folder was current: it comes
// from an earlier day.
var ErrReplaced = errors.New("replication: this balai has begun anew elsewhere; this node returns by: serasi restore")

// ErrSuperseded means that the federation was recovered without this node. It must
// return as a new incarnation. If it knows events that the federation lacks, only a
// person may order that.
var ErrSuperseded = errors.New("replication: the federation was recovered without this node; it returns by: serasi restore")

// SuspectRecovery asks every member, and not just the first that answers, whether there
// is another group now.
func (l *learner) SuspectRecovery() {
	l.askAll.Store(true)
	l.Learn()
}

// recoveryIn returns the command in an entry if it recovers the federation.
func recoveryIn(entry []byte) (s ledger.Signed, body *ledger.RecoverBody) {
	n, err := ledger.DecodeEntry(entry)
	if err != nil {
		return s, nil
	}
	c, err := ledger.DecodeCommand(n.Bytes)
	if err != nil {
		return s, nil
	}
	body, _ = c.Body.(*ledger.RecoverBody)
	return n.Signed, body
}

// isUnknownRecovery reports whether an entry is a recovery that v does not hold.
func isUnknownRecovery(v ledger.View, entry []byte) bool {
	s, body := recoveryIn(entry)
	if body == nil {
		return false
	}
	last, _ := v.Cluster()
	e, ok := v.Event(body.Base + 1) // nothing comes between
	return last.ID != s.Hash() && (!ok || e.Signed.Hash() != s.Hash())
}

// retrace follows what a member tells from the genesis on, because it tells of a recovery
// that this node cannot judge by what it knows: the survivor had not heard of the last
// council here, or it is not the first recovery since. This incarnation is over if enough
// of the officers that it knows signed one. If other signatures were enough, keys that
// were taken from their officers long ago could stop every node.
func (l *learner) retrace(code string) error {
	l.progress.odd = false
	if time.Since(l.progress.retraced) < retraceEvery {
		return nil
	}
	now, told := l.fsm.Roster(), fsm.EmptyState()
	for upto := uint64(0); l.ctx.Err() == nil; {
		b, err := l.lesson(code, upto)
		if err != nil {
			return err
		}
		next, entries, err := decodeLesson(b)
		if err != nil {
			return err
		}
		for _, e := range entries {
			binds := l.isBindingRecovery(e, ledger.On(told), now)
			some, err := l.tryOut(told, e)
			if err != nil {
				return err
			}
			if some && binds {
				l.stopIfSuperseded(fsm.RosterOf(told, next))
				return nil
			}
		}
		if next <= upto {
			break
		}
		upto = next
	}
	l.progress.retraced = time.Now()
	return nil
}

// retraceEvery bounds how often a node fetches a whole history that turns out not to
// concern it.
const retraceEvery = time.Hour

// isBindingRecovery reports whether an entry, on the state told before it, is a recovery
// that is not in the ledger here and that enough of the current officers signed.
func (l *learner) isBindingRecovery(entry []byte, told ledger.View, now *fsm.Roster) bool {
	_, body := recoveryIn(entry)
	if body == nil {
		return false
	}
	fresh := false
	err := l.fsm.View(func(v ledger.View) error {
		fresh = isUnknownRecovery(v, entry)
		return nil
	})
	m := told.MotionFor(ledger.Recover, ledger.FederationSubject(), ledger.ContentOf(body))
	return err == nil && fresh && m.SignedBy(now.Realm.Officers, body.Approvals, l.fsm.VerifySignature) >= int(now.Realm.K)
}

// stopIfSuperseded ends this incarnation if the members, as a lesson has them, were
// recovered without it.
func (l *learner) stopIfSuperseded(later *fsm.Roster) {
	now := l.fsm.Roster()
	if later.Cluster.ID.IsZero() || later.Cluster.ID == now.Cluster.ID ||
		now.Members[l.conf.Self].Raft != l.conf.Raft || later.Members[l.conf.Self].Raft == l.conf.Raft {
		return
	}
	if err := writeMark(l.supersededPath(), later.Cluster.Base, later.Cluster.ID); err != nil {
		l.conf.Log.Warn("noting that the federation was recovered", "err", err)
	}
	l.halt(participation.Superseded, ErrSuperseded)
}

func (l *learner) supersededPath() string { return filepath.Join(l.conf.Dir, "superseded") }

// haltIfSuperseded keeps a node stopped that was passed over before it was restarted. If
// the note of it is damaged, the others say it again.
func (rep *Replica) haltIfSuperseded() {
	_, yes, err := Superseded(rep.conf.Dir)
	if err != nil {
		rep.log.Error("the note of a recovery is damaged", "err", err)
	}
	if yes && rep.fsm.Roster().Members[rep.conf.Self].Raft == rep.conf.Raft {
		rep.halt(participation.Superseded, ErrSuperseded)
	}
}

// Superseded reports whether the node in dir has seen proof that the federation
// was recovered without it, and the last event that it has in common with the
// new group at most.
func Superseded(dir string) (base uint64, yes bool, err error) {
	b, err := os.ReadFile(filepath.Join(dir, "superseded"))
	if errors.Is(err, os.ErrNotExist) {
		return 0, false, nil
	}
	if err != nil {
		return 0, false, err
	}
	at, err := parseWitness(string(b))
	return at.Event, err == nil, err
}

// noteInstanceEnded follows an entry of a lesson after which v no longer lists this machine.
//
// A leader that has just lost its majority may still append the request of a new instance. A recovery keeps that entry
// and ends the instance, whose id the ledger never takes again. Its own ledger is empty, so stopIfSuperseded cannot tell.
func noteInstanceEnded(l *learner, v ledger.View, entry []byte, at ledger.Time) {
	l.endedAt.Store(&at)
	_, recovery := recoveryIn(entry)
	endedBeforeItFollowed := recovery != nil && v.HadIncarnation(l.conf.Raft) && !l.fsm.Roster().Founded
	if endedBeforeItFollowed {
		l.halt(participation.Superseded, ErrSuperseded)
	}
}
