package tasklist

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// Config is what an Index needs. Log and Shares may be left out.
type Config struct {
	domain.Guard
	Clock func() time.Time
	Zone  *time.Location
	Balai domain.BalaiCode
	Log   func(words string, args ...any) // nil: nobody hears of a row that does not open

	// Dues returns a function that lists the tasks of a case in a transaction.
	Dues func(domain.Tx, care.Calendar) func(domain.Case) ([]care.Due, error)
	// Shows reports whether by may know of a task in a case they may read.
	Shows func(tx domain.Tx, by domain.Actor, d care.Due) (bool, error)
	// Cards returns the cards of cases as by may see them, and records that by listed cases.
	Cards func(ctx context.Context, by domain.Actor, ids []domain.CaseID) ([]domain.Card, error)
	// Progress says what a partner may hear of a case.
	Progress func(domain.Tx, domain.CaseID, caseload.Outsider) (caseload.Progress, error)
	// Unasked lists who waits for news of a case while the person has not been asked. nil: nobody.
	Unasked func(domain.Tx, domain.Case) ([]caseload.RelatedPersonView, error)
	// Match finds the cases that protect an entry from a phone.
	Match caseload.Matcher
	// Shares runs f on several cores, each with a view and a share of the owners
	// of its own. nil: one view has all.
	Shares func(f func(tx domain.Tx, mine func(owner string) bool) error) error
}

// An Index holds what waits in the balai. All methods may be called concurrently.
type Index struct {
	cfg Config

	reading sync.Mutex // held by the one who reads the store
	likes   likeTasks

	reports     Reports // nil: no month lies before the balai began
	omitsDecree bool    // see OmitDecreeTask

	monthSigned atomic.Bool // signed must be read again

	mu     sync.Mutex // guards those below
	known  bool       // everything was read once
	dirty  map[row]struct{}
	things keptRows
	whom   audiences
	about  map[domain.CaseID]map[row]struct{} // what else waits about a case
	staff  Staff
	tally  tally

	calendar care.Calendar // a change of it makes the index stale

	unclassed map[*kept]struct{} // cases whose secrecy the head has yet to decide about
	marked    map[*kept]struct{} // open cases with a sign of danger
	cameIn    map[*kept]struct{} // what stands in the inbox
	arriving  map[*kept]struct{} // see arrivalOf

	signed    []string  // the months whose report is signed, in order
	firstCase time.Time // when the first case was opened or imported

	accessChecked time.Time // see markDelegated

	lost int // rows that could not be read
}

// row is where something that can wait is stored.
type row struct {
	table     table.Name
	owner, id string
}

// An entry is a row and what waits because of it, while it is read. The index holds it as a kept.
type entry struct {
	at     row
	isCase bool // it is the row of a case itself

	delegates   bool // see hasDelegated
	followsCase bool // it is kept while nothing waits, to be read again with its case

	followsStaff bool    // it is read again whenever an account changes
	rounds       *rounds // of an open case with medicines

	unclassed bool    // see isUnclassed
	on        subject // the case it is about
	tasks     []AssignedTask
	dues      []care.Due
	news      []AssignedTask
	watch     *watch // nil: the case has no sign of danger
	arrival   *arrival

	// Of an open case, for lists and counts.
	urgency  domain.Urgency // see listedUrgency
	bed      care.ID
	age      ageGroup
	firstDue deadline // of its own waits and tasks
}

// subject is what the authorizer asks of a case, and nothing else of it.
type subject struct {
	id              domain.CaseID // "": there is no case here
	lead            domain.UserID
	by              domain.UserID // who opened it
	unit            string
	cluster         string
	confidentiality []domain.ConfidentialityGroup
	state           domain.State
	changed         time.Time
	died            bool
}

func subjectOf(c domain.Case) subject {
	return subject{
		id:              c.ID,
		lead:            c.Lead,
		by:              c.By,
		unit:            c.Unit,
		cluster:         c.Cluster,
		confidentiality: c.Groups(),
		state:           c.State,
		changed:         c.Changed,
		died:            c.Died != "",
	}
}

// asCase is s for the authorizer; nil if it is about no case and no secret.
func (s subject) asCase() *domain.Case {
	if s.id == "" && len(s.confidentiality) == 0 {
		return nil
	}
	return &domain.Case{ID: s.id, Lead: s.lead, By: s.by, Unit: s.unit, Confidentiality: s.confidentiality, State: s.state}
}

// New returns an index that has read nothing yet.
func New(c Config) *Index {
	if c.Log == nil {
		c.Log = func(string, ...any) {}
	}
	if c.Shares == nil {
		c.Shares = func(f func(domain.Tx, func(string) bool) error) error {
			return c.Store.View(func(tx domain.Tx) error { return f(tx, func(string) bool { return true }) })
		}
	}
	return &Index{cfg: c}
}

// Over returns the index of a balai and connects its cases to it. The store has to
// tell it of every row that is written: see Wrote.
func Over(cases *caseload.Cases) *Index {
	x := &Index{}
	s := cases.UseTaskIndex(x)
	x.cfg = Config{
		Guard: domain.Guard{Store: s.Store, Authorizer: s.Authorizer, Trail: s.Trail},
		Clock: s.Clock, Zone: s.Zone, Balai: s.Balai, Log: s.Log.Error,
		Dues: s.Dues, Shows: s.Shows, Shares: s.Shares, Cards: cases.Cards, Progress: cases.ProgressFor,
		Unasked: cases.Unasked, Match: cases.Assistance().Match,
	}
	return x
}

// caseTables are the tables whose rows say what waits in the case that owns them.
var caseTables = map[table.Name]bool{
	table.Cases:        true,
	table.Steps:        true,
	table.Deaths:       true,
	table.Tasks:        true,
	table.Plans:        true,
	table.Circle:       true,
	table.Consents:     true,
	table.Limits:       true,
	table.Conferences:  true,
	table.Discharges:   true,
	table.Visits:       true,
	table.Stays:        true,
	table.CaseHandoffs: true,
	table.Prepared:     true,
	table.Outsides:     true,
	table.Letters:      true,

	table.Teams:           true,
	table.SectionRequests: true,
	table.Medicines:       true,
	table.Reviews:         true,
	table.Rounds:          true,
	table.ReturnChecks:    true,
	table.Allergies:       true,
	table.Decisions:       true,
	table.DangerReadings:  true,

	table.CareIncidents: true,
	table.CivilPapers:   true,
	table.Dangers:       true,
	table.DoseDigests:   true,
	table.FormAnswers:   true,
	table.FormSheets:    true,
	table.FormsThere:    true,
	table.Holds:         true,
	table.Members:       true,
	table.Notes:         true,
	table.Persons:       true,
	table.Programmes:    true,
	table.Protections:   true,
	table.ReportedFacts: true,
	table.Services:      true,
	table.TracingWishes: true,
}

// Wrote says that a row was written or removed.
func (x *Index) Wrote(t table.Name, owner, id string) {
	if t == table.Settings && id == letter.SettingsRow { // the letterhead is compared with the profile
		id = profileRow.id
	}
	x.markExpiries(t, id)
	if t == signedReports {
		x.monthSigned.Store(true)
		return
	}
	if t == table.Assignments || t == table.Grants {
		x.mu.Lock()
		x.mark(assignmentsRow)
		x.mu.Unlock()
	}
	_, byItself := standaloneTables[t]
	concernsAll := t == table.Houses || t == table.Courses || t == table.WorkshopPromises || t == table.Forms ||
		t == table.Settings && id == access.OneUnitRow
	isQuietSetting := t == table.Settings && id != profileRow.id && id != suspensionRow.id && id != mergersRow.id &&
		id != gapsRow.id && id != formerFoldersRow.id && !strings.HasPrefix(id, restorestate.UncheckedRow)
	if !concernsAll && (!byItself && !caseTables[t] || isQuietSetting) {
		return
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if concernsAll { // any case may wait for a bed now, have another deadline, or have a sign that needs a grant
		x.known = false
		return
	}
	if byItself {
		x.mark(row{t, owner, id})
	}
	if t == table.SiteChecks {
		x.mark(profileRow)
	}
	if caseTables[t] && owner != domain.NodeOwner {
		x.mark(rowOf(domain.CaseID(owner)))
	}
}

// Changed says that a case must be read again.
func (x *Index) Changed(id domain.CaseID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.mark(rowOf(id))
}

// Stale says that everything must be read again.
func (x *Index) Stale() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.known = false
}

func (x *Index) mark(r row) {
	if x.dirty != nil { // else nobody has asked yet, and all will be read
		x.dirty[r] = struct{}{}
	}
}

func rowOf(id domain.CaseID) row { return row{table.Cases, string(id), string(id)} }

// Refresh brings the index up to what is stored now. It reads for all who ask, so a read goes on when
// its caller leaves: otherwise each page that is closed would make the next one read all cases. Only the
// first read ends with ctx, so that a node can be stopped while it starts.
func (x *Index) Refresh(ctx context.Context) error {
	x.reading.Lock()
	defer x.reading.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	x.mu.Lock()
	if x.staff != nil {
		ctx = context.WithoutCancel(ctx)
	}
	x.markDelegated()
	all, rows := !x.known, x.dirty
	x.known, x.dirty = true, map[row]struct{}{} // what changes during the read counts for the next one
	x.mu.Unlock()
	var err error
	switch {
	case all:
		err = x.readAll(ctx)
	case len(rows) > 0 || x.monthSigned.Load():
		err = x.readSome(rows)
	}
	if err != nil {
		x.Stale()
	}
	return err
}

// put replaces what waits because of a row; nil is nothing.
func (x *Index) put(r row, k *kept) {
	if old := x.things.get(r); old != nil {
		x.things.set(r, nil)
		x.takeOff(r, old)
		old.drop()
	}
	if k != nil {
		x.things.set(r, k)
		x.list(r, k)
	}
}

// list enters k, which things holds, in all other lists. takeOff undoes it.
func (x *Index) list(r row, k *kept) {
	if k.isOpenCase() {
		k.nextDue = x.nextDueOf(k)
		x.tally.add(k)
	}
	if k.more().watch != nil {
		x.marked[k] = struct{}{}
	}
	if k.more().arrival != nil {
		x.arriving[k] = struct{}{}
	}
	if slices.ContainsFunc(k.tasks, func(w keptTask) bool { return w.like.cameIn() }) {
		x.cameIn[k] = struct{}{}
	}
	c := k.shared.Value()
	if c.unclassed {
		x.unclassed[k] = struct{}{}
	}
	x.whom.add(k)
	if !c.isCase && k.id != "" {
		if x.about[k.id] == nil {
			x.about[k.id] = map[row]struct{}{}
		}
		x.about[k.id][r] = struct{}{}
		x.reorderCase(k.id)
	}
}

func (x *Index) takeOff(r row, k *kept) {
	delete(x.unclassed, k)
	delete(x.marked, k)
	delete(x.arriving, k)
	delete(x.cameIn, k)
	if k.isOpenCase() {
		x.tally.remove(k)
	}
	x.whom.remove(k)
	if more := x.about[k.id]; more != nil {
		if delete(more, r); len(more) == 0 {
			delete(x.about, k.id)
		}
		x.reorderCase(k.id)
	}
}
