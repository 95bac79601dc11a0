package tasklist

import (
	"context"
	"slices"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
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
	// Unasked lists who waits for news of a case while the person has not been asked. nil: nobody.
	Unasked func(domain.Tx, domain.Case) ([]caseload.RelatedPersonView, error)
	// Shares runs f on several cores, each with a view and a share of the owners
	// of its own. nil: one view has all.
	Shares func(f func(tx domain.Tx, mine func(owner string) bool) error) error
}

// An Index holds what waits in the balai. All methods may be called concurrently.
type Index struct {
	cfg Config

	reading sync.Mutex // held by the one who reads the store
	likes   likeTasks

	providers  []todo.Provider
	sources    map[table.Name][]todo.Source
	underCases []table.Name          // the tables of sources whose rows have other owners than the node
	traits     map[string]*todo.Kind // of the providers' kinds

	isBefore    func(tx domain.Tx, month string) (bool, error) // see UseReports; may be nil
	omitsDecree bool                                           // see OmitDecreeTask

	follower rowcache.Follower // knows what each entry has read

	mu     sync.Mutex // guards those below
	things keptRows
	whom   audiences
	about  map[domain.CaseID]map[row]struct{} // what else waits about a case
	owned  map[string][]row                   // the rows with an entry, by owner; without those of the node and of the cases themselves
	tally  tally

	unclassed map[*kept]struct{} // cases whose secrecy the head has yet to decide about
	marked    map[*kept]struct{} // open cases with a sign of danger
	cameIn    map[*kept]struct{} // what stands in the inbox
	arriving  map[*kept]struct{} // see arrivalOf

	inputs
	firstCase time.Time // when the first case was opened or imported

	lost int // rows that could not be read
}

// row is where something that can wait is stored.
type row struct {
	table     table.Name
	owner, id string
}

// An entry is a row and what waits because of it, while it is read. The index holds it as a kept.
type entry struct {
	isCase bool // it is the row of a case itself

	followsStaff bool    // it is read again whenever an account changes
	rounds       *rounds // of an open case with medicines

	unclassed bool    // see isUnclassed
	on        subject // the case it is about
	tasks     []todo.Task
	dues      []care.Due
	news      []todo.Task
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
	x := &Index{cfg: c, sources: map[table.Name][]todo.Source{}, traits: map[string]*todo.Kind{}}
	x.follower.Owners = table.Cases
	x.Use(todo.Provider{Sources: ownSources})
	return x
}

// Over returns the index of a balai and connects its cases to it.
func Over(cases *caseload.Cases) *Index {
	x := New(Config{})
	s := cases.UseTaskIndex(x)
	x.cfg = Config{
		Guard: domain.Guard{Store: s.Store, Authorizer: s.Authorizer, Trail: s.Trail},
		Clock: s.Clock, Zone: s.Zone, Balai: s.Balai, Log: s.Log.Error,
		Dues: s.Dues, Shows: s.Shows, Shares: s.Shares, Cards: cases.Cards,
		Unasked: cases.Unasked,
	}
	return x
}

func rowOf(id domain.CaseID) row { return row{table.Cases, string(id), string(id)} }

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
	if slices.ContainsFunc(k.tasks, func(w keptTask) bool { return cameIn(w.like) }) {
		x.cameIn[k] = struct{}{}
	}
	c := k.shared.Value()
	if c.unclassed {
		x.unclassed[k] = struct{}{}
	}
	x.whom.add(k)
	if !c.isCase && r.owner != domain.NodeOwner {
		x.owned[r.owner] = append(x.owned[r.owner], r)
	}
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
	if rows := slices.DeleteFunc(x.owned[r.owner], func(other row) bool { return other == r }); len(rows) > 0 {
		x.owned[r.owner] = rows
	} else {
		delete(x.owned, r.owner)
	}
	if more := x.about[k.id]; more != nil {
		if delete(more, r); len(more) == 0 {
			delete(x.about, k.id)
		}
		x.reorderCase(k.id)
	}
}
