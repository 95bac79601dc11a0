package caseload

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// Responsibility brings the right to finish: the balai that has a case ends the records that came
// with it, and changes no word that another balai wrote. care.Lasting says how.

// endRecord is changeRecord for a change that ends r, or the goal of a plan, whoever wrote r.
func endRecord[T any](
	f *caseTx, kind ChangeKind, t stored.Table[care.Record[T]], r *care.Record[T], version uint64, data T, goal care.ID,
) error {
	if r.Balai == f.cfg.Balai {
		return changeRecord(f, kind, t, r, version, data)
	}
	ended, onlyEnds := care.Ended(*r, data, care.End{Balai: f.cfg.Balai, At: f.now, Goal: goal})
	switch {
	case r.Version != version:
		return domain.Stale(r.Data, data)
	case !onlyEnds:
		return domain.Conflict.Because("this was written at %s; only that balai changes it", r.Balai)
	}
	*r = ended
	r.Handoff = cmp.Or(f.OutgoingTransfer(), r.Handoff)
	return f.keepRecord(kind, t.Name, r.ID, func() error { return saveRecord(f, t, *r) })
}

// changeInherited writes data for r, which another balai wrote.
func (s *recordSheet[T]) changeInherited(f *caseTx, r *care.Record[T], version uint64, data T) error {
	_, onlyEnds := care.Ended(*r, data, care.End{})
	switch {
	case care.KindOf(s.table.Name).FollowsCustody && !onlyEnds:
		r.Balai = f.cfg.Balai
		return updateRecord(f, s.table, r, version, data)
	case s.current == nil:
		return endRecord(f, ChangeEdit, s.table, r, version, data, "")
	case r.Version != version:
		return domain.Stale(r.Data, data)
	}
	all, err := care.RecordsOf(f.tx, s.table, f.c.ID)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(s.current(all), func(x care.Record[T]) bool { return x.ID == r.ID }) {
		return domain.Conflict.Because("someone else changed this meanwhile")
	}
	if p, is := any(&data).(*care.Provision); is {
		*p = p.Continuing(r.ID)
	}
	next := newRecord(f, data)
	if !next.Written.After(r.Written) { // the newest counts, and the clock there may have been ahead
		next.Written = r.Written.Add(time.Second)
	}
	*r = next
	return saveRecord(f, s.table, next)
}

// endStaysElsewhere ends the stays at other balai once no transfer is under way: whoever is in the
// care of this balai has left the bed of another. Until then both ends keep a bed.
func (f *caseTx) endStaysElsewhere() error {
	if f.c.Lapsed != "" {
		return nil
	}
	transferEnds := f.was.State == domain.Arriving || f.was.State == domain.OnOffer
	if f.c.From == "" && !transferEnds || f.c.State != domain.Open && f.c.State != domain.Closed {
		return nil
	}
	all, err := care.RecordsOf(f.tx, care.StaysTable, f.c.ID)
	if err != nil {
		return err
	}
	left := care.Stay{Until: f.day(f.c.Opened), Left: "pindah balai"}
	if transferEnds {
		left.Until = f.day(f.EventTime())
	}
	for _, r := range all {
		if r.Balai == f.cfg.Balai || r.Data.Until != "" {
			continue
		}
		r, _ = care.Ended(r, r.Data.EndedAs(left), care.End{Balai: f.cfg.Balai, At: f.now})
		if err := put(f.tx, care.StaysTable, f.c.ID, string(r.ID), r); err != nil {
			return err
		}
	}
	return nil
}

// comesBack reports whether what is merged comes from the balai that answers for the case.
func (m *merger) comesBack() bool {
	return m.was.State == domain.HandedOver || m.was.State == domain.Arriving
}

// joinCopies returns what is kept of a record that is here and came again. An end holds wherever
// it was entered, but nobody ends a record of this balai while it has the case.
func (m *merger) joinCopies(kind care.Kind, have, came care.Record[care.Checked]) (_ care.Record[care.Checked], changed bool) {
	switch {
	case m.isBedInUse(kind, have):
		return have, false
	case care.Rewrites(have) < care.Rewrites(came) && m.mayChange(kind, have, came):
		came, _ = kind.WithEnds(came, have)
		return came, true
	case have.Balai == m.cfg.Balai && !m.comesBack():
		return have, false
	}
	if ended, isNews := m.withAuthorsEnd(have, came); isNews {
		return ended, true
	}
	return kind.WithEnds(have, came)
}

// withAuthorsEnd ends a stay at a third balai on the day that this third balai has entered. The copy here is still open if it
// dates from when the person went there. It would otherwise last until they come back here.
func (m *merger) withAuthorsEnd(have, came care.Record[care.Checked]) (_ care.Record[care.Checked], isNews bool) {
	ours, isStay := have.Data.(care.Stay)
	theirs, _ := came.Data.(care.Stay)
	isOpenElsewhere := isStay && ours.Until == "" && have.Balai != m.cfg.Balai
	isEndedByAuthor := theirs.Until != "" && care.Rewrites(came) > care.Rewrites(have)
	if !isOpenElsewhere || !isEndedByAuthor || !m.comesBack() {
		return have, false
	}
	have.Data, have.Version, have.Ends = ours.EndedAs(theirs), came.Version, came.Ends
	return have, true
}
