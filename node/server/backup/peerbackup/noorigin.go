package peerbackup

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// A replaced machine still has the key of the list, and a backup peer of an earlier release takes its lines.
// So the node itself decides which lines count. DESIGN.md has the rules.

var takeoverRow = stored.Setting[takeover]{ID: "takeover of revocations"} // in Settings

// Lines about the list itself, for the next restore. They say nothing, so an earlier release only stores them.
const (
	takeoverLine table.Name = "takeover" // its signer has replaced the incarnation in Owner, and all before
	voidLine     table.Name = "void"     // the unsigned line with the name in ID does not count
)

// A takeover is how far this incarnation has taken the list over from those before it.
type takeover struct {
	Incarnation string `json:"incarnation"` // empty between a restore and the first start
	Previous    string `json:"previous,omitempty"`
	// Witnessed is false if an earlier release began this incarnation. It may have been replaced since, so
	// it must not tell later ones what to ignore.
	Witnessed bool `json:"witnessed,omitempty"`
	// Since is when the ledger or a peer with a copy first answered, in Unix milliseconds.
	Since   int64                     `json:"since,omitempty"`
	Heard   map[domain.BalaiCode]bool `json:"heard,omitempty"`   // peers whose lines were all read once
	HadCopy bool                      `json:"hadCopy,omitempty"` // one of them had a copy, or one that the restore asked
}

// A source is the peer from which lines come. It is zero during a restore, when nothing is replaced yet.
type source struct {
	peer   domain.BalaiCode
	newest link // of its copy; zero without one
}

// isLate reports whether a line of another incarnation was written after this one took over.
func (t takeover) isLate(r revocation.Record, from source) bool {
	switch {
	case from.peer == "" || t.Since == 0:
		return false
	case t.Heard[from.peer]: // a peer's list only grows, so this needs no clock
		return true
	case r.IsSigned():
		return r.Signature.At > t.Since
	}
	return t.HadCopy && from.newest.Made > t.Since
}

// beginTakeover notes a new incarnation at its first start.
func (l *revocationList) beginTakeover(ctx context.Context) error {
	var was takeover
	var restored store.Restored
	err := errors.Join(l.folder.Setting(takeoverRow, &was), l.folder.Setting(store.RestoredRow, &restored))
	if err != nil || was.Incarnation == l.signer.Incarnation {
		return err
	}
	now := takeover{Incarnation: l.signer.Incarnation, Previous: was.Incarnation}
	if was.Incarnation == "" {
		now.Previous, now.HadCopy = was.Previous, was.HadCopy
	}
	now.Witnessed = now.Previous != "" || l.folder.ID.Renew || !restored.At.IsZero()
	return l.folder.SaveSetting(ctx, takeoverRow, now)
}

// noteRestoreHeard tells the first start of a restored folder that a peer has given its list.
func noteRestoreHeard(ctx context.Context, f *datadir.Folder) error {
	if err := notePeerAnswered(ctx, f, access.PeerAnswer{}); err != nil { // any copy is from before the restore
		return err
	}
	return f.SaveSetting(ctx, takeoverRow, takeover{Previous: f.ID.Raft.String(), HadCopy: true})
}

// currentTakeover is not found at a first incarnation, which has replaced nothing.
func (l *revocationList) currentTakeover() (t takeover, found bool, err error) {
	err = l.folder.Setting(takeoverRow, &t)
	if err != nil || l.folder.ID.Incarnation <= 1 || t.Incarnation != l.signer.Incarnation {
		return takeover{}, false, err
	}
	return t, true, nil
}

func (l *revocationList) changeTakeover(ctx context.Context, change func(*takeover)) error {
	return l.folder.DB.Update(ctx, func(tx domain.Tx) error {
		t, err := takeoverRow.Value(tx)
		if err != nil {
			return err
		}
		change(&t)
		return takeoverRow.Put(tx, t)
	})
}

// setSince dates the takeover after all known lines, even if the clock of a new machine is behind.
func (l *revocationList) setSince(t *takeover) {
	if t.Since == 0 {
		t.Since = max(l.folder.Clock().UnixMilli(), l.origins.latestTime()+1)
	}
}

// noteHeard records that all lines of a peer were read.
func (l *revocationList) noteHeard(ctx context.Context, from source) error {
	t, found, err := l.currentTakeover()
	if !found || t.Heard[from.peer] {
		return err
	}
	return l.changeTakeover(ctx, func(t *takeover) {
		heard := map[domain.BalaiCode]bool{from.peer: true}
		maps.Copy(heard, t.Heard)
		t.Heard = heard
		if from.newest.signed != nil {
			t.HadCopy = true
			l.setSince(t)
		}
	})
}

// announceTakeover puts the takeover on the list once it has a date.
func (l *revocationList) announceTakeover(ctx context.Context, inLedger func() bool) error {
	t, found, err := l.currentTakeover()
	if !found {
		return err
	}
	if t.Since == 0 && inLedger() {
		return l.changeTakeover(ctx, l.setSince)
	}
	subject := revocation.Effect{Table: takeoverLine, Owner: t.Previous, ID: t.Incarnation}
	if t.Since == 0 || !t.Witnessed || l.lastOf(subject).N > 0 {
		return nil
	}
	return l.add(ctx, []revocation.Record{l.aboutTheList(subject, t)})
}

func (l *revocationList) aboutTheList(subject revocation.Effect, t takeover) revocation.Record {
	return l.signer.Sign(revocation.Record{Effect: subject, N: 1}, time.UnixMilli(t.Since))
}

// admit returns those of a peer's lines that this list lacks and that count. It adds a void line for each
// unsigned one that came late.
func (l *revocationList) admit(lines map[name]revocation.Record, from source) (map[name]revocation.Record, error) {
	t, _, err := l.currentTakeover()
	if err != nil {
		return nil, err
	}
	admitted, late := map[name]revocation.Record{}, 0
	for n, r := range lines {
		switch {
		case l.holds(n), r.IsSigned() && !r.Verify():
		case l.signer.Made(r.Signature), !t.isLate(r, from):
			admitted[n] = r
			l.origins.observe(r)
		case l.isHeard(n): // it came in time, and is not carried out yet
		default:
			late++
			if t.Witnessed && !r.IsSigned() {
				void := l.aboutTheList(revocation.Effect{Table: voidLine, ID: n.String()}, t)
				admitted[l.nameOf(void)] = void
			}
		}
	}
	maps.DeleteFunc(admitted, func(n name, r revocation.Record) bool {
		return l.holds(n) || l.origins.isVoid(n) || l.origins.isAfterReplacement(r.Signature)
	})
	if late > 0 {
		l.folder.Log.Warn("revocations that a replaced machine wrote are ignored", "keeper", from.peer, "count", late)
	}
	return admitted, nil
}

func (l *revocationList) isHeard(n name) bool {
	var r revocation.Record
	return l.folder.Setting(heardRow.Of(n.String()), &r) == nil && r.Table != ""
}

// origins is what the lines tell of the balai's incarnations.
type origins struct {
	mu        sync.Mutex                   // guards what follows
	takeovers map[string]revocation.Record // by incarnation
	firstLine map[string]int64             // its time, by incarnation
	latest    int64
	void      map[string]bool // by the name of a line
}

func newOrigins() *origins {
	return &origins{takeovers: map[string]revocation.Record{}, firstLine: map[string]int64{}, void: map[string]bool{}}
}

func (o *origins) observe(r revocation.Record) {
	if !r.IsSigned() {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	sig := r.Signature
	o.latest = max(o.latest, sig.At)
	if first, known := o.firstLine[sig.Incarnation]; !known || sig.At < first {
		o.firstLine[sig.Incarnation] = sig.At
	}
	switch r.Table {
	case takeoverLine:
		o.takeovers[sig.Incarnation] = r
	case voidLine:
		o.void[r.ID] = true
	}
}

func (o *origins) latestTime() int64 {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.latest
}

func (o *origins) isVoid(n name) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.void[n.String()]
}

// isAfterReplacement reports whether a later incarnation had taken over when sig was made.
func (o *origins) isAfterReplacement(sig revocation.Signature) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	began, known := o.firstLine[sig.Incarnation]
	if own, found := o.takeovers[sig.Incarnation]; found {
		began = own.Signature.At
	}
	for _, other := range o.takeovers {
		isLater := other.Owner == sig.Incarnation || other.Signature.At > began
		if known && isLater && sig.At > other.Signature.At {
			return true
		}
	}
	return false
}
