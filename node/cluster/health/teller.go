package health

import (
	"maps"
	"reflect"
	"slices"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

const (
	// statedEvery is how often a node repeats itself. Each statement goes to every member, so this decides the cost.
	statedEvery = 6 * time.Hour
	// StatementHolds is how old a statement may be, by the clock of its node, and still speak for it.
	StatementHolds = 2*statedEvery + time.Hour
	// A node may state so many changes in a row. After that it earns one for each restPerPeer and member: one an hour among 41.
	changesInARow = 12
	restPerPeer   = 90 * time.Second
	// recoveriesInARow is the same for the ends of critical faults, which no other change uses up.
	recoveriesInARow = 48
)

// A Teller decides when a node states how it is: at once if something is newly wrong or a critical fault has ended, soon if
// anything else has changed that somebody would act on, and four times a day in any case. A fault that keeps coming and
// going is stated as lasting. The zero value has stated nothing.
type Teller struct {
	last Statement
	owed time.Duration // rest that the statements up to the last have cost

	owedForRecoveries time.Duration // the same, for those that ended a critical fault
}

// Due reports whether s should be stated now.
func (t *Teller) Due(f Facts, s Statement) bool {
	rested := domain.Elapsed(s.At, t.last.At)
	switch {
	case t.last.At.IsZero() || rested >= statedEvery || s.worse(t.last):
		return true
	case s.recovers(t.last) && t.owedForRecoveries-rested < recoveriesInARow*rest(f):
		return true
	case !s.Watches.equal(t.last.Watches), s.FixedAddress != t.last.FixedAddress: // another balai's readiness rests on it
		return true
	case !reflect.DeepEqual(s.Plan, t.last.Plan), !slices.Equal(s.Admins, t.last.Admins):
		return true
	case !slices.EqualFunc(s.NextVoters, t.last.NextVoters, samePromotion):
		return true
	case len(s.Events) > 0 && !slices.Contains(t.last.Events, s.Events[0]) && (f.Local || t.owed-rested < changesInARow*rest(f)):
		return true
	case isTrue(t.last.Ready) && !isTrue(s.Ready):
		return true
	case !t.last.worse(s) && s.Vitals.like(t.last.Vitals) && isTrue(s.Ready) == isTrue(t.last.Ready):
		return false
	}
	return f.Local || t.owed-rested < changesInARow*rest(f)
}

// Told notes that s was stated.
func (t *Teller) Told(f Facts, s Statement) {
	rested := domain.Elapsed(s.At, t.last.At)
	t.owed = min(max(0, t.owed-rested), changesInARow*rest(f)) + rest(f)
	t.owedForRecoveries = max(0, t.owedForRecoveries-rested)
	if s.recovers(t.last) {
		t.owedForRecoveries = min(t.owedForRecoveries, recoveriesInARow*rest(f)) + rest(f)
	}
	t.last = s
}

// samePromotion allows for the rounding of times.
func samePromotion(a, b membership.NextVoter) bool {
	return a.Balai == b.Balai && domain.Left(a.At, b.At).Abs() <= 5*time.Second
}

func isTrue(b *bool) bool { return b != nil && *b }

func rest(f Facts) time.Duration { return time.Duration(max(1, len(f.Peers))) * restPerPeer }

// added reports whether now has a finding that before lacks.
func added(now, before []StatedFinding) bool {
	return slices.ContainsFunc(now, func(x StatedFinding) bool { return !slices.ContainsFunc(before, x.same) })
}

// recovers reports whether a critical fault of last has ended.
func (s Statement) recovers(last Statement) bool { return added(last.Grave, s.Grave) }

// worse reports whether s tells of a fault that was not in last.
func (s Statement) worse(last Statement) bool {
	// Who is astray is about others, which must not stay so for this node's sake.
	sameMissed := maps.EqualFunc(s.Missed, last.Missed, func(time.Time, time.Time) bool { return true })
	sameOthers := s.Term == last.Term && slices.Equal(s.Astray, last.Astray) && sameMissed
	return added(s.Grave, last.Grave) || added(s.Mild, slices.Concat(last.Mild, last.Grave)) || !sameOthers
}

// like reports whether v differs so little from the figures w before it that it can wait for the next statement.
func (v *Vitals) like(w *Vitals) bool {
	if v == nil || w == nil {
		return v == w
	}
	near := func(a, b time.Time) bool { return domain.Left(a, b).Abs() < 24*time.Hour }
	sameRelease := v.Release == w.Release || v.Release != nil && w.Release != nil && *v.Release == *w.Release
	return v.Version == w.Version && sameRelease && v.Closed == w.Closed && slices.Equal(v.Relays, w.Relays) && v.Backup.like(w.Backup) &&
		max(v.Disk-w.Disk, w.Disk-v.Disk) < 5 && (v.Clock == nil || w.Clock != nil) && (v.ahead()-w.ahead()).Abs() < 30*time.Second &&
		near(v.Certificate, w.Certificate) && near(v.PublicCertificate, w.PublicCertificate) && near(v.Authority, w.Authority)
}

func (b *StatedBackup) like(c *StatedBackup) bool {
	if b == nil || c == nil {
		return b == c
	}
	near := func(a, b time.Time) bool { return domain.Left(a, b).Abs() < time.Hour }
	sameOwn := near(b.Made, c.Made) && near(b.Proven, c.Proven) && b.NoKey == c.NoKey
	return sameOwn && slices.EqualFunc(b.BackupPeers, c.BackupPeers, func(k, l StatedBackupPeer) bool {
		return k.Balai == l.Balai && k.Whole == l.Whole && k.Lacks.IsZero() == l.Lacks.IsZero()
	})
}
