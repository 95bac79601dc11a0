package tasklist

import (
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// reader reads the rows of one view.
type reader struct {
	*Index
	tx    domain.Tx
	staff Staff
	dues  func(domain.Case) ([]care.Due, error)
}

func (x *Index) reader(tx domain.Tx, staff Staff) (*reader, error) {
	calendar, err := caseload.CalendarOf(tx)
	return x.readerWith(tx, staff, calendar), err
}

func (x *Index) readerWith(tx domain.Tx, staff Staff, calendar care.Calendar) *reader {
	return &reader{x, tx, staff, x.cfg.Dues(tx, calendar)}
}

// readSome reads rows again that were written, and those that rest on them.
func (x *Index) readSome(rows map[row]struct{}) error {
	x.withAssignedCases(rows)
	staff := maps.Clone(x.staff)
	moved, err := x.readMoved(rows, staff)
	if err != nil {
		return err
	}
	fresh := map[row]*kept{}
	signed, monthSigned := x.signed, x.monthSigned.Swap(false)
	err = x.cfg.Store.View(func(tx domain.Tx) error {
		read, err := x.reader(tx, staff)
		if err == nil && monthSigned {
			signed, err = signedMonths(tx)
		}
		if err != nil {
			return err
		}
		for todo := slices.AppendSeq(moved, maps.Keys(rows)); len(todo) > 0; todo = todo[1:] {
			r := todo[0]
			if _, done := fresh[r]; done {
				continue
			}
			t, on, err := read.reread(r)
			if err != nil {
				return err
			}
			fresh[r] = x.likes.keep(r, t)
			if r.table == table.Cases {
				kin, err := read.kinOf(domain.CaseID(r.id))
				if err != nil {
					return err
				}
				todo = slices.AppendSeq(append(todo, kin...), maps.Keys(x.about[domain.CaseID(r.id)]))
			} else if on != "" {
				todo = append(todo, rowOf(on))
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for r, k := range fresh {
		x.put(r, k)
	}
	x.staff, x.signed = staff, signed
	return nil
}

// readMoved takes in what changed about those who work here, and returns the rows that
// may wait for somebody else because of it.
func (x *Index) readMoved(rows map[row]struct{}, staff Staff) (moved []row, err error) {
	if !slices.ContainsFunc(slices.Collect(maps.Keys(rows)), func(r row) bool { return r.table == table.Users }) {
		return nil, nil
	}
	was := maps.Clone(staff)
	clear(staff)
	if err := x.cfg.Store.View(func(tx domain.Tx) error { return readStaff(tx, staff) }); err != nil {
		return nil, err
	}
	same := func(a, b account) bool {
		return a.Disabled == b.Disabled && a.SignsIn == b.SignsIn && a.Unit == b.Unit && slices.Equal(a.Roles, b.Roles)
	}
	if maps.EqualFunc(was, staff, same) {
		return nil, nil
	}
	for k := range x.things.all {
		c := k.shared.Value()
		if !c.isCase || c.delegates || c.followsStaff || c.lead != "" && !same(was[c.lead], staff[c.lead]) {
			moved = append(moved, k.more().at)
		}
	}
	return moved, nil
}

func readStaff(tx domain.Tx, into Staff) error {
	users, err := access.StaffOf(tx)
	for _, u := range users {
		into[u.ID] = account{
			Name:     u.Name,
			Roles:    u.Roles,
			Unit:     u.Unit,
			Disabled: u.Disabled,
			SignsIn:  u.SignsIn,
			Left:     u.Left,

			FormerNames: u.FormerNames,
		}
	}
	return err
}

// reread reads a row that may be gone, and says which case depends on it.
func (r *reader) reread(at row) (t *entry, on domain.CaseID, err error) {
	if at.owner == expiryOwner {
		t, err = r.ofExpiries(at)
		return t, "", err
	}
	if at.table == table.Cases {
		c, err := domain.CaseOf(r.tx, domain.CaseID(at.id))
		if errors.Is(err, domain.NotFound) {
			return nil, "", nil
		}
		if err == nil {
			t, err = r.ofCase(c)
		}
		return t, "", err
	}
	err = r.tx.Each(at.table, at.owner, at.id, func(id string, decode func(any) error) (bool, error) {
		if id != at.id {
			return false, nil
		}
		if at.table == table.Handoffs { // an offer that ended is a matter of its case
			var h referral.Handoff
			if err := decode(&h); err != nil {
				return false, err
			}
			on = h.Case
		}
		t, err = r.ofRow(at, decode)
		return false, err
	})
	return t, on, err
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
	t.delegates = hasDelegated(t.dues, c.Lead)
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
	if f.Plans, err = stored.Rows[care.Record[care.Plan]](r.tx, table.Plans, c.ID); err != nil {
		return nil, err
	}
	if err := r.addHandoffs(&f); err != nil {
		return nil, err
	}
	if f.Stays, err = stored.Rows[care.Record[care.Stay]](r.tx, table.Stays, c.ID); err != nil {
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
	links, err := stored.Rows[caseload.HandoffLink](r.tx, table.CaseHandoffs, c.ID)
	if err != nil {
		return err
	}
	for _, l := range links {
		h, found, err := r.handoff(l.Handoff)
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
	prepared, err := stored.Rows[referral.Draft](r.tx, table.Prepared, id)
	if err != nil {
		return at, err
	}
	outsides, err := stored.Rows[referral.PartnerReferral](r.tx, table.Outsides, id)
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

// handoff reads a handoff with whom it is about.
func (r *reader) handoff(id domain.HandoffID) (h referral.Handoff, found bool, err error) {
	var rec referral.Stored
	if found, err = r.tx.Get(table.Handoffs, domain.NodeOwner, string(id), &rec); err != nil || !found {
		return h, found, err
	}
	var p referral.Told
	_, err = r.tx.Get(table.Correspondence, rec.Held, string(id), &p)
	rec.Summary, rec.Talk = p.Current(), p.Talk
	return rec.Shown(), true, err
}

// about returns the case that something is about, or nil if it is not here.
func (r *reader) about(t *entry, id domain.CaseID) (*domain.Case, error) {
	if id == "" {
		return nil, nil
	}
	c, err := domain.CaseOf(r.tx, id)
	if errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	t.on = subjectOf(c)
	return &c, err
}

func (r *reader) ofHandoff(t *entry, h referral.Handoff) (_ []AssignedTask, err error) {
	needsHead := !h.Unreconciled.IsZero() || h.Trouble != ""
	if !h.Ended.IsZero() && !needsHead {
		t.news, err = r.newsOfHandoff(t, h)
		return nil, err
	}
	if h, _, err = r.handoff(h.ID); err != nil {
		return nil, err
	}
	if t.news, err = r.newsOfHandoff(t, h); err != nil {
		return nil, err
	}
	c, err := r.about(t, h.Case)
	if c == nil && h.Summary != nil {
		t.on.confidentiality = h.Summary.Groups()
	}
	if c != nil && err == nil {
		h, err = journey.WithCase(r.tx, h, *c)
	}
	return ofHandoff(h, c, r.staff), err
}

// applyHandoffConfidentiality lets the secrecy groups of a handoff narrow who is told, as long as there is
// no case.
func (r *reader) applyHandoffConfidentiality(t *entry, id domain.HandoffID) error {
	c, err := referral.StandIn(r.tx, id)
	if c != nil {
		t.on.confidentiality = c.Groups()
	}
	return err
}
