package care

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The kinds of what must be done by a day. The node derives all but the first from the file of the
// case.
const (
	DueTask      = "task"      // somebody wrote it down
	DueStage     = "stage"     // the time of a stage runs out
	DueConsent   = "consent"   // the consent that was to follow ("persetujuan menyusul")
	DueReview    = "review"    // the next look at the plan (stage 5 and 6)
	DueGoal      = "goal"      // a line of the plan has come to its end without a result
	DueFeedback  = "feedback"  // to the balai the case came from
	DueDouble    = "double"    // the person from another balai is likely known here already
	DueAftercare = "aftercare" // visit after the end of the service

	DueAssessment = "assessment" // an imported file has none
	DuePlan       = "plan"       // somebody is served without one
)

// DueKinds are all of them.
var DueKinds = []string{DueTask, DueStage, DueConsent, DueReview, DueGoal, DueFeedback, DueDouble, DueAftercare, DueAssessment, DuePlan}

// EndsByRecord reports whether the work of a kind of task is a record in the case, so that nobody can mark it as done.
// Visits, meetings and phone calls happen outside the node, which has to believe whoever reports them.
func EndsByRecord(kind string) bool {
	return kind == DueStage || kind == DueConsent || kind == DueGoal || kind == DueDouble || kind == DueAssessment || kind == DuePlan
}

// The days after arrival on which the balai a case came from is told how it
// goes, and the months after the end in which the person is visited.
var (
	feedbackDays    = []int{14, 60}
	AftercareMonths = []int{3, 6}
)

// A Task is something to be done for a case by a day.
type Task struct {
	What   string        `json:"what,omitempty"` // in words; empty for a derived task
	Kind   string        `json:"kind,omitempty"` // one of DueKinds; "": DueTask
	Due    domain.Day    `json:"due"`
	At     string        `json:"at,omitempty"`                  // time of day at the balai, as 15:04; "": any time
	Place  string        `json:"place,omitempty"`               // where it happens, in words
	For    domain.UserID `json:"for,omitempty" account:"local"` // who does it; "": the lead of the case
	Done   time.Time     `json:"done,omitzero"`
	DoneBy domain.UserID `json:"doneBy,omitempty" account:"author"`
	Result string        `json:"result,omitempty"`
}

var TasksTable = stored.Table[Record[Task]]{Name: table.Tasks}

// Check returns what is wrong with t.
func (t Task) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOfOrEmpty("kind", t.Kind, DueKinds...)
	if t.Kind == "" || t.Kind == DueTask {
		f.Need("what", t.What, domain.MaxValue)
	} else {
		f.Text("what", t.What, domain.MaxValue)
	}
	f.NeedDay("due", t.Due)
	if t.At != "" && !isTimeOfDay(t.At) {
		f.Addf("at", "must be a time of day such as 09:30")
	}
	f.Text("place", t.Place, domain.MaxValue)
	f.ID("for", string(t.For))
	f.Text("result", t.Result, domain.MaxText)
	return f
}

// isTimeOfDay demands two digits for the hour, so that times sort as text.
func isTimeOfDay(s string) bool {
	const layout = "15:04"
	t, err := time.Parse(layout, s)
	return err == nil && t.Format(layout) == s
}

// A Due is one thing that waits for somebody, as a list shows it.
type Due struct {
	ID      ID             `json:"id"`
	Case    domain.CaseID  `json:"case"`
	Number  string         `json:"number"`
	Name    string         `json:"name"`
	Kind    string         `json:"kind"`
	What    string         `json:"what,omitempty"` // words of the task, or of the goal
	Step    int            `json:"step,omitempty"` // stage, day or month, after its kind
	Due     domain.Day     `json:"due"`
	At      string         `json:"at,omitempty"`    // see Task
	Place   string         `json:"place,omitempty"` // see Task
	Late    int            `json:"late,omitempty"`  // days it is overdue
	For     domain.UserID  `json:"for,omitempty"`
	Unit    string         `json:"unit,omitempty"`
	Urgency domain.Urgency `json:"urgency"`
	Backlog bool           `json:"backlog,omitempty" doc:"It completes an imported file"`
	AtRisk  bool           `json:"atRisk,omitempty" doc:"In a list of many cases: the person has a risk mark that you may see"`

	PassedFrom domain.UserID `json:"-"` // it is the lead's because this colleague can no longer open the case

	bed *bedNeed // see BedReason
}

// A Dossier holds what is needed to work out what is due in one case.
type Dossier struct {
	Case     domain.Case
	Steps    []domain.HistoryEntry
	Consents []domain.Consent
	Care     Care
	Double   bool             // somebody known here is likely the same person, and nobody has decided
	Balai    domain.BalaiCode // this balai
	Zone     *time.Location   // of this balai
	Imported Imported
	Assessed bool // the social worker has signed the comprehensive assessment; read only for the backlog

	AtRiskSince time.Time // of the oldest standing sign that every reader of the case may see; zero: none

	Merged bool   // the case came with a merged balai
	OldBed string // where the person slept there, until they have a bed here
}

// Dues returns what is open in the case of d, without its name and without Late:
// those depend on who looks and when.
func (d Dossier) Dues(c Calendar) []Due {
	b := dueCollector{d: d, c: c, done: map[ID]bool{}}
	for _, r := range d.Care.Tasks {
		if !r.Data.Done.IsZero() && !EndsByRecord(r.Data.Kind) { // earlier releases let people mark any kind
			b.done[r.ID] = true
		}
	}
	for _, r := range d.Care.Tasks {
		if r.Data.Done.IsZero() {
			b.put(Due{
				ID:    r.ID,
				Kind:  cmp.Or(r.Data.Kind, DueTask),
				What:  r.Data.What,
				Due:   r.Data.Due,
				At:    r.Data.At,
				Place: r.Data.Place,
				For:   r.Data.For,
			})
		}
	}
	if d.Case.Died != "" { // the tasks that are still open were written since
		return b.list
	}
	switch d.Case.State {
	case domain.Open, domain.OnOffer:
		b.stage()
		b.consent()
		b.plan()
		b.missingWork()
		b.feedback()
		b.double()
	case domain.Closed:
		b.aftercare()
	}
	return b.list
}

type dueCollector struct {
	d    Dossier
	c    Calendar
	done map[ID]bool
	list []Due
}

func (b *dueCollector) put(x Due) {
	c := b.d.Case
	if b.done[x.ID] || !x.Due.Valid() {
		return
	}
	x.Case, x.Number, x.Unit, x.Urgency = c.ID, c.Number, c.Unit, c.Urgency
	x.For = cmp.Or(x.For, c.Lead)
	x.bed = b.bedNeed(x)
	b.list = append(b.list, x)
}

// bedNeed returns the need for a bed that x points to. The task of a residential goal brings its own.
func (b *dueCollector) bedNeed(x Due) *bedNeed {
	switch {
	case b.d.OldBed != "": // on every task, so that a resident stays listed until they have a bed
		return &bedNeed{BedOnArrival, "", "9999-12-31"}
	case x.Kind == DueFeedback && !b.d.Merged:
		from := b.received()
		return &bedNeed{BedOnArrival, from, from.Plus(newcomerDays)}
	case x.Kind == DueStage && x.Urgency == domain.Within24h:
		from := b.dayOf(b.registered())
		return &bedNeed{BedForEmergency, from, from.Plus(newcomerDays)}
	}
	return x.bed
}

// registered is when the person came. A merger opens their case anew, but brings nobody to the door.
func (b *dueCollector) registered() time.Time {
	at := b.d.Case.Opened
	for _, s := range b.d.Steps {
		if b.d.Merged && s.At.Before(at) {
			at = s.At
		}
	}
	return at
}

// addDerived adds a derived task. Its id follows from what it is about, so that marking it as done
// affects no other task.
func (b *dueCollector) addDerived(kind string, step int, anchor string, due domain.Day, what string, who domain.UserID) {
	b.put(Due{ID: dueID(b.d.Case, kind, anchor), Kind: kind, Step: step, What: what, Due: due, For: who})
}

// GoalDueID returns the id of the task to record the result of a goal.
func GoalDueID(c domain.Case, g Goal) ID { return dueID(c, DueGoal, string(g.ID)+string(g.Until)) }

func dueID(c domain.Case, kind, anchor string) ID {
	sum := sha256.Sum256([]byte(c.Handle + "\x00" + kind + "\x00" + anchor))
	return ID(hex.EncodeToString(sum[:16]))
}

func (b *dueCollector) dayOf(t time.Time) domain.Day { return domain.DayOf(t.In(b.d.Zone)) }

// entered is when the case came to the stage it stands at, here.
func (b *dueCollector) entered() domain.Day {
	at := b.d.Case.Opened
	for _, s := range b.d.Steps {
		begins := s.What == domain.WasMoved || s.What == domain.WasReceived || s.What == domain.WasReopened || s.What == domain.WasOpened
		if begins && s.Balai == b.d.Balai && s.At.After(at) {
			at = s.At
		}
	}
	return max(b.dayOf(at), b.knownSince())
}

// knownSince is the day on which the case was opened or imported. No deadline runs before it.
func (b *dueCollector) knownSince() domain.Day {
	if b.d.Imported.At.After(b.d.Case.Opened) {
		return b.dayOf(b.d.Imported.At)
	}
	return b.dayOf(b.d.Case.Opened)
}

func (b *dueCollector) stage() {
	c, from, t := b.d.Case, b.entered(), b.c.Deadlines
	days := 0
	switch c.Stage {
	case domain.Access:
		due := b.c.After(from, t.Access)
		switch c.Urgency { // calendar days: an urgent case does not wait for a weekend, nor longer than others
		case domain.Within24h:
			due = min(due, from.Plus(1))
		case domain.Within3d:
			due = min(due, from.Plus(3))
		}
		b.addDerived(DueStage, int(c.Stage), string(from), due, "", "")
		return
	case domain.Agreement:
		days = t.Agreement
	case domain.Assessment:
		days = t.Assessment
	case domain.Planning:
		days = t.Planning
	default:
		return
	}
	due, turn := b.c.After(from, days), b.backlogFrom()
	b.put(Due{ID: dueID(c, DueStage, string(from)), Kind: DueStage, Step: int(c.Stage), Due: max(due, turn), Backlog: turn > due})
}

// consent is due where the work began on another ground and nobody has agreed
// since. A withdrawn consent has a task of its own.
func (b *dueCollector) consent() {
	c := b.d.Case
	if c.Basis != domain.ByVitalInterest || b.d.Imported.Backlog != "" && c.Stage >= domain.Implementation {
		return
	}
	if !b.hasConsent() {
		from := b.knownSince()
		b.addDerived(DueConsent, 0, string(from), b.c.After(from, b.c.Deadlines.Consent), "", "")
	}
}

// plan looks after the approved plan: its reviews, and the goals whose time is
// over.
func (b *dueCollector) plan() {
	c := b.d.Case
	cur := PlanOf(b.d.Care.Plans).Current
	if cur == nil || c.Stage != domain.Implementation && c.Stage != domain.Monitoring {
		return
	}
	b.review(cur.Data)
	for _, g := range cur.Data.Goals {
		if g.Outcome != "" {
			continue
		}
		due := Due{ID: GoalDueID(c, g), Kind: DueGoal, What: g.Activity, Due: g.Until, For: g.Lead}
		if g.Base == "residensial" {
			due.bed = &bedNeed{BedByPlan, g.From, g.Until}
		}
		b.put(due)
	}
}

// received is the day on which the case last came from another balai, or "".
func (b *dueCollector) received() domain.Day {
	var received time.Time
	for _, s := range b.d.Steps {
		if s.What == domain.WasReceived && s.Balai == b.d.Balai && s.At.After(received) {
			received = s.At
		}
	}
	if received.IsZero() {
		return ""
	}
	return b.dayOf(received)
}

// double asks to look, within three days, whether the person who came is known here. A case on
// offer takes no decision, so it is not asked then.
func (b *dueCollector) double() {
	if from := b.received(); b.d.Double && from != "" && b.d.Case.State == domain.Open {
		b.addDerived(DueDouble, 0, string(from), from.Plus(3), "", "")
	}
}

// feedback is owed to the balai that the case came from.
func (b *dueCollector) feedback() {
	from := b.received()
	if from == "" {
		return
	}
	for _, n := range feedbackDays {
		b.addDerived(DueFeedback, n, string(from)+string(rune('a'+n)), from.Plus(n), string(b.d.Case.From), "")
	}
}

// aftercare is due three and six months after the end, unless such a visit is
// in the file.
func (b *dueCollector) aftercare() {
	c := b.d.Case
	if !NeedsAftercare(c.Reason) || c.Stage != domain.Termination || !b.served() {
		return
	}
	from := b.dayOf(c.Ended)
	for _, n := range AftercareMonths {
		visited := slices.ContainsFunc(b.d.Care.Visits, func(r Record[Visit]) bool { return r.Data.Month == n && r.Data.Day >= from })
		if !visited {
			b.addDerived(DueAftercare, n, string(from)+string(rune('a'+n)), from.Months(n), "", "")
		}
	}
}

// served reports whether the case ended after a service, and not at intake.
func (b *dueCollector) served() bool {
	return len(b.d.Care.Discharges) > 0 || PlanOf(b.d.Care.Plans).Current != nil
}

// SortKey orders by day, urgency and time of day.
func (d Due) SortKey() paging.Key {
	byDeadline := paging.By.First(d.AtRisk).Text(string(d.Due)).Least(int64(d.Urgency.Rank()))
	return byDeadline.Text(d.At).Text(d.Number).Text(string(d.ID)).Text(string(d.Case))
}

// SortDues sorts by SortKey, which puts people at risk first, and then what is late.
func SortDues(list []Due) { paging.Sort(list, (*Due).SortKey) }

// Whose tasks a list shows.
const (
	TasksMine = "mine"
	TasksUnit = "unit"
	TasksAll  = "balai"
)

// A TaskQuery asks for a page of what is due.
type TaskQuery struct {
	Whose  string        // TasksMine, TasksUnit or TasksAll; "": TasksMine
	For    domain.UserID // only the tasks of this user, in place of Whose
	Late   bool          // only what is overdue
	Within int           // only what is due within so many days; 0: all
	Kind   string        // "": all
	Cursor string
	Limit  int // 1 to 100; 0: 50
}

// Check returns what is wrong with q.
func (q TaskQuery) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOfOrEmpty("whose", q.Whose, TasksMine, TasksUnit, TasksAll)
	f.ID("for", string(q.For))
	f.OneOfOrEmpty("kind", q.Kind, DueKinds...)
	if q.Within < 0 || q.Within > 365 {
		f.Addf("within", "must be 0 to 365 days")
	}
	return f
}
