package care

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A record that came with a case stays the word of the balai that wrote it. The balai that has the
// case now finishes it in one of two ways: it enters the end in a Lasting record, or it follows a
// record of a state (a device, a paper, a programme) with one of its own.

// Lasting is a kind of record that stays open until somebody enters its end.
type Lasting[T any] interface {
	// EndedAs returns the record with the ends that other has, and otherwise as it is.
	EndedAs(other T) T
}

// An End says that a later balai entered an end in a record that it did not write.
type End struct {
	Balai domain.BalaiCode `json:"balai"`
	At    time.Time        `json:"at"`
	Goal  ID               `json:"goal,omitempty" doc:"In a plan: the goal that got its result"`
}

// Rewrites is the version of r without the ends of later balai: how often its author wrote it.
func Rewrites[T any](r Record[T]) uint64 { return r.Version - min(r.Version, uint64(len(r.Ends))) }

// EnderOf returns the balai that entered the end of r, or the result of one of its goals.
func EnderOf[T any](r Record[T], goal ID) domain.BalaiCode {
	for _, e := range slices.Backward(r.Ends) {
		if e.Goal == goal {
			return e.Balai
		}
	}
	return r.Balai
}

// Ended returns r with data, if that only adds an end to what r says. A balai may also correct a
// result that it gave a goal itself.
func Ended[T any](r Record[T], data T, end End) (_ Record[T], onlyEnds bool) {
	was, lasts := any(r.Data).(Lasting[T])
	if !lasts || !reflect.DeepEqual(was.EndedAs(data), data) {
		return r, false
	}
	now, _ := any(data).(Lasting[T])
	replaces := !reflect.DeepEqual(now.EndedAs(r.Data), data)
	if replaces && (end.Goal == "" || EnderOf(r, end.Goal) != end.Balai) {
		return r, false
	}
	r.Data, r.Ends, r.Version = data, append(slices.Clone(r.Ends), end), r.Version+1
	return r, true
}

// Stored returns a record of this kind as it is here.
func (k Kind) Stored(tx domain.Tx, id domain.CaseID, row ID) (_ Record[Checked], found bool, err error) {
	return kindOf(k.Table).copies.stored(tx, id, row)
}

// WithEnds returns r with the ends that another copy of the same record has beyond its own.
func (k Kind) WithEnds(r, other Record[Checked]) (_ Record[Checked], gained bool) {
	return kindOf(k.Table).copies.withEnds(r, other)
}

// copies joins two copies of a record for code that does not know its type.
type copies interface {
	stored(domain.Tx, domain.CaseID, ID) (Record[Checked], bool, error)
	withEnds(r, other Record[Checked]) (Record[Checked], bool)
}

type copiesOf[T Checked] struct{ table stored.Table[Record[T]] }

func (c copiesOf[T]) stored(tx domain.Tx, id domain.CaseID, row ID) (Record[Checked], bool, error) {
	var r Record[T]
	found, err := c.table.Get(tx, id, row, &r)
	return retyped[Checked]([]Record[T]{r})[0], found, err
}

func (copiesOf[T]) withEnds(r, other Record[Checked]) (Record[Checked], bool) {
	mine, lasts := r.Data.(Lasting[T])
	theirs, alike := other.Data.(T)
	if !lasts || !alike || len(other.Ends) <= len(r.Ends) {
		return r, false
	}
	data := mine.EndedAs(theirs)
	if reflect.DeepEqual(data, r.Data) {
		return r, false
	}
	r.Data, r.Version, r.Ends = data, Rewrites(r)+uint64(len(other.Ends)), other.Ends
	return r, true
}

// MayJudge reports whether the balai here may give a goal of a plan its result.
func MayJudge(plan Record[Plan], g Goal, here domain.BalaiCode) bool {
	return plan.Balai == here || g.Outcome == "" || EnderOf(plan, g.ID) == here
}

func checkEnds(f *domain.Checker, field string, ends []End) {
	if n := len(ends); n > domain.MaxRows {
		f.Addf(field, "has %d entries; at most %d are possible", n, domain.MaxRows)
		return
	}
	for i, e := range ends {
		f.NeedBalai(domain.IndexedFieldName(field, i)+".balai", e.Balai)
		f.ID(domain.IndexedFieldName(field, i)+".goal", string(e.Goal))
	}
}

// EndedAs implements Lasting: the results of the goals.
func (p Plan) EndedAs(other Plan) Plan {
	p.Goals = slices.Clone(p.Goals)
	for i, g := range p.Goals {
		if theirs, _ := other.Goal(g.ID); theirs.Outcome != "" {
			p.Goals[i].Outcome, p.Goals[i].Result = theirs.Outcome, theirs.Result
		}
	}
	return p
}

// EndedAs implements Lasting.
func (t Task) EndedAs(other Task) Task {
	if !other.Done.IsZero() {
		t.Done, t.DoneBy, t.Result = other.Done, other.DoneBy, other.Result
	}
	return t
}

// EndedAs implements Lasting. A stay that has an end keeps it: the balai with the bed knows best.
func (s Stay) EndedAs(other Stay) Stay {
	if s.Until != "" || other.Until == "" {
		return s
	}
	s.Until, s.Left = max(other.Until, s.From), other.Left
	return s.WithoutAbsence(s.Until)
}

// EndedAs implements Lasting: what was done about it, and who was told.
func (i Incident) EndedAs(other Incident) Incident {
	i.Done, i.Told = cmp.Or(other.Done, i.Done), cmp.Or(other.Told, i.Told)
	return i
}

// EndedAs implements Lasting.
func (m HouseholdMember) EndedAs(other HouseholdMember) HouseholdMember {
	if other.Until != "" {
		m.Until = other.Until
	}
	return m
}

// The states of a DeviceOrder that matter beside the workshop.
const (
	OrderQueued    = "queued"
	OrderTaken     = "taken"
	OrderWithdrawn = "withdrawn"
)

// Continuing returns p as the next balai's record of the provision id. The order and the course
// were those of the balai before, which gave them up with the case.
func (p Provision) Continuing(id ID) Provision {
	if p.Order.State == OrderQueued || p.Order.State == OrderTaken {
		p.Order.State = OrderWithdrawn
	}
	p.Continues, p.Course = id, ""
	return p
}

// IsUnderWay reports whether p is a device that is awaited, or a training without a result.
func (p Provision) IsUnderWay() bool {
	return p.IsAwaited() || p.Kind == ProvisionTraining && p.State == provisionStates[ProvisionTraining][0]
}

// IsUnderWay reports whether the registry has yet to issue p.
func (p CivilPaper) IsUnderWay() bool { return p.State == "diajukan" || p.State == "direkam" }

// IsUnderWay reports whether p is a proposal without an answer.
func (p Programme) IsUnderWay() bool { return p.State == "diusulkan" }

// CurrentPapers returns the newest record of each paper. The list is oldest first.
func CurrentPapers(all []Record[CivilPaper]) []Record[CivilPaper] {
	return newestOfEach(all, func(p CivilPaper) string { return p.Kind })
}

// CurrentProgrammes returns the newest record of each programme. The list is oldest first.
func CurrentProgrammes(all []Record[Programme]) []Record[Programme] {
	return newestOfEach(all, func(p Programme) string { return cmp.Or(p.Name, p.Code) })
}

func newestOfEach[T any](all []Record[T], subject func(T) string) []Record[T] {
	newest := map[string]ID{}
	for _, r := range all {
		newest[subject(r.Data)] = r.ID
	}
	return slices.DeleteFunc(slices.Clone(all), func(r Record[T]) bool { return newest[subject(r.Data)] != r.ID })
}
