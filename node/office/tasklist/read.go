package tasklist

import (
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
)

// reader reads the rows of one view.
type reader struct {
	*Index
	tx    domain.Tx
	staff todo.Staff
	dues  func(domain.Case) ([]care.Due, error)
}

func (x *Index) reader(tx domain.Tx, in inputs) *reader {
	return &reader{x, tx, in.staff, x.cfg.Dues(tx, in.calendar)}
}

// A foundFunc gets the entry of a row, which is nil if nothing waits, or the error of reading it.
type foundFunc func(at row, t *entry, err error)

// follow derives the entries that belong to a key, and tells the follower what that has read. See keyOfRow.
func (r *reader) follow(tx *rowcache.Tracker, key rowcache.Key, found foundFunc) {
	r.follower.Note(tx, key, tx.Run(key, func() {
		if key.Owner == domain.NodeOwner {
			r.readRowOfNode(row{key.Table, key.Owner, key.ID}, found)
			return
		}
		r.readCase(domain.CaseID(key.Owner), found)
		r.readRowsOf(key.Owner, found)
	}))
}

func (r *reader) readRowOfNode(at row, found foundFunc) {
	of := r.ofRow
	if at.table == "" {
		of = r.ofExpiries
	}
	t, err := of(at)
	found(at, t, err)
}

func (r *reader) readCase(id domain.CaseID, found foundFunc) {
	var t *entry
	c, err := domain.CaseOf(r.tx, id)
	if err == nil {
		t, err = r.ofCase(c)
	} else if errors.Is(err, domain.NotFound) {
		err = nil
	}
	found(rowOf(id), t, err)
}

// readRowsOf asks the sources about the rows of an owner other than the node.
func (r *reader) readRowsOf(owner string, found foundFunc) {
	for _, name := range r.underCases {
		ids, err := stored.IDs(r.tx, name, owner)
		if err != nil {
			found(row{table: name, owner: owner}, nil, err)
		}
		for _, id := range ids {
			at := row{name, owner, id}
			t, err := r.ofRow(at)
			found(at, t, err)
		}
	}
}

// ofCase reads all that waits in a case.
func (r *reader) ofCase(c domain.Case) (*entry, error) {
	since, err := r.knownSince(c)
	if err != nil {
		return nil, err
	}
	return r.ofCaseSince(c, since)
}

// knownSince is when a case was opened or imported. Nothing waited before that.
func (r *reader) knownSince(c domain.Case) (time.Time, error) {
	imported, err := registerimport.ImportedAt(r.tx, c, r.cfg.Balai)
	if imported.After(c.Opened) {
		return imported, err
	}
	return c.Opened, err
}

func (r *reader) ofCaseSince(c domain.Case, since time.Time) (*entry, error) {
	t, err := r.ofCasework(c, since)
	if err != nil {
		return nil, err
	}
	if t != nil {
		t.tasks = append(t.tasks, r.ofPassedTasks(c, t.dues)...)
	}
	sent, err := r.ofSentAfterWithdrawal(c)
	if err != nil || len(sent) == 0 {
		return t, err
	}
	if t == nil {
		t = &entry{isCase: true, on: subjectOf(c)}
	}
	t.tasks = append(t.tasks, sent...)
	return t, nil
}

// ofCasework reads what waits for those who work on a case.
func (r *reader) ofCasework(c domain.Case, since time.Time) (*entry, error) {
	r.noteOpening(since)
	var err error
	if c.Assessed, err = forms.AssessedGroups(r.tx, c.ID); err != nil {
		return nil, err
	}
	t := &entry{isCase: true, on: subjectOf(c), unclassed: isUnclassed(c)}
	if t.dues, err = r.dues(c); err != nil {
		return nil, err
	}
	if hasDelegated(t.dues, c.Lead) {
		t.followsStaff = true
		rowcache.Expires(r.tx, r.cfg.Clock().Truncate(recheckAccessEvery).Add(recheckAccessEvery))
	}
	if c.State == domain.HandedOver || c.State == domain.Closed {
		if err := r.watchClosed(t, c); err != nil {
			return nil, err
		}
		if t.watch == nil && len(t.dues) == 0 && !t.unclassed {
			return nil, nil
		}
		t.tasks = r.ofLeftOver(c, t.dues)
		return t, nil
	}
	if c.Died != "" {
		t.tasks = r.ofDeath(c)
		t.firstDue = firstDeadline(noDeadline, r.listedTasks(t.tasks, t.dues), r.cfg.Clock())
		return t, nil
	}
	f := caseFile{Case: c, Since: since, Balai: r.cfg.Balai, InBacklog: slices.ContainsFunc(t.dues, isBacklog)}
	if d, doubted := domain.First(t.dues, isDoubt); doubted {
		f.Doubted = d.Due.In(r.cfg.Zone)
	}
	if f.Plans, err = care.PlansTable.Rows(r.tx, c.ID); err != nil {
		return nil, err
	}
	if err := r.addHandoffs(&f); err != nil {
		return nil, err
	}
	if f.Stays, err = care.StaysTable.Rows(r.tx, c.ID); err != nil {
		return nil, err
	}
	if _, f.OldBed, err = caseload.MergerArrival(r.tx, c, r.cfg.Balai); err != nil {
		return nil, err
	}
	house, err := r.tx.Last(table.Houses, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	f.Houses = house != ""
	t.tasks, t.urgency, t.bed = ofCase(f, r.staff), listedUrgency(c), f.bed()
	if t.age, err = r.ageGroupOf(c); err != nil {
		return nil, err
	}
	if err := r.addWithdrawal(t, c); err != nil {
		return nil, err
	}
	if err := r.addTeamWork(t, c, f.Since); err != nil {
		return nil, err
	}
	t.arrival = arrivalOf(f, t.rounds, r.Now())
	if err := r.addCaseExpiries(t, c); err != nil {
		return nil, err
	}
	if err := r.addHiddenFromStaff(t, c); err != nil {
		return nil, err
	}
	if err := r.addReview(t, c); err != nil {
		return nil, err
	}
	if err := r.readDanger(t, c); err != nil {
		return nil, err
	}
	unasked, err := r.ofUnasked(c)
	if err != nil {
		return nil, err
	}
	renewals, err := r.ofConsents(c, t.age)
	if err != nil {
		return nil, err
	}
	t.tasks = append(append(t.tasks, unasked...), renewals...)
	t.firstDue = firstDeadline(noDeadline, r.listedTasks(t.tasks, t.dues), r.cfg.Clock())
	t.news, err = r.newsOfCase(f)
	return t, err
}

func (r *reader) addHandoffs(f *caseFile) error {
	c := f.Case
	links, err := caseload.CaseHandoffsTable.Rows(r.tx, c.ID)
	if err != nil {
		return err
	}
	for _, l := range links {
		h, found, err := readHandoff(r.tx, l.Handoff)
		if err != nil {
			return err
		}
		if found {
			f.Handoffs = append(f.Handoffs, h)
		}
		if c.From != "" && l.At.After(f.Since) {
			f.Since = l.At
		}
	}
	if c.Arrived.After(f.Since) {
		f.Since = c.Arrived
	}
	if len(f.Handoffs) > 0 {
		if f.Underway, err = r.underway(c.ID); err != nil {
			return err
		}
	}
	return nil
}

// underway is when somebody last prepared to refer the person of a case elsewhere, or
// wrote to a partner about them.
func (r *reader) underway(id domain.CaseID) (at time.Time, err error) {
	prepared, err := referral.PreparedTable.Rows(r.tx, id)
	if err != nil {
		return at, err
	}
	outsides, err := referral.OutsidesTable.Rows(r.tx, id)
	for _, p := range prepared {
		if p.Open() && p.What.Handoff == "" && p.Changed.After(at) {
			at = p.Changed
		}
	}
	for _, o := range outsides {
		if o.State != referral.OutsideRecalled && o.At.After(at) {
			at = o.At
		}
	}
	return at, err
}

// readHandoff reads a handoff with whom it is about.
func readHandoff(tx domain.Tx, id domain.HandoffID) (h referral.Handoff, found bool, err error) {
	var rec referral.Stored
	if found, err = referral.StoredHandoffsTable.Get(tx, domain.NodeOwner, id, &rec); err != nil || !found {
		return h, found, err
	}
	var p referral.Told
	_, err = referral.ToldTable.Get(tx, rec.Held, id, &p)
	rec.Summary, rec.Talk = p.Current(), p.Talk
	return rec.Shown(), true, err
}

func ofHandoffRow(r *todo.Reader, h referral.Handoff) (_ []todo.Task, err error) {
	needsHead := !h.Unreconciled.IsZero() || h.Trouble != ""
	if !h.Ended.IsZero() && !needsHead {
		r.News, err = newsOfHandoff(r, h)
		return nil, err
	}
	if h, _, err = readHandoff(r.Tx, h.ID); err != nil {
		return nil, err
	}
	if r.News, err = newsOfHandoff(r, h); err != nil {
		return nil, err
	}
	c, err := r.About(h.Case)
	if c == nil && h.Summary != nil {
		r.Groups = h.Summary.Groups()
	}
	if c != nil && err == nil {
		h, err = journey.WithCase(r.Tx, h, *c)
	}
	return ofHandoff(h, c, r.Staff), err
}

// applyHandoffConfidentiality lets the secrecy groups of a handoff narrow who is told, as long as there is
// no case.
func applyHandoffConfidentiality(r *todo.Reader, id domain.HandoffID) error {
	c, err := referral.StandIn(r.Tx, id)
	if c != nil {
		r.Groups = c.Groups()
	}
	return err
}
