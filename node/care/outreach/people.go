package outreach

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// Needs are what somebody may need first. None of them points to a secrecy group.
var Needs = []string{"basic", "shelter", "health", "psychosocial", "device", "family", "papers", "other"}

const (
	maxWritten = 999 // people whom one balai writes on one list
	maxAge     = 130
	maxWhere   = 80
)

// SharedFacts are what all balai on a list know of somebody, beside the initials.
type SharedFacts struct {
	Need   string `json:"need" enum:"basic,shelter,health,psychosocial,device,family,papers,other"`
	Sex    string `json:"sex,omitempty" doc:"L or P"`
	Age    string `json:"age,omitempty" doc:"In years, roughly"`
	Where  string `json:"where,omitempty" doc:"Where to find them, such as a tent; shown only while they wait"`
	Urgent bool   `json:"urgent,omitempty" doc:"Needs help within a day"`
}

func (x SharedFacts) check() domain.Checker {
	var f domain.Checker
	f.OneOf("need", x.Need, Needs...)
	f.OneOfOrEmpty("sex", x.Sex, "L", "P")
	f.Text("where", x.Where, maxWhere)
	if age, err := strconv.ParseUint(x.Age, 10, 8); x.Age != "" && (err != nil || age > maxAge || len(x.Age) > 3) {
		f.Addf("age", "must lie between 0 and %d", maxAge)
	}
	return f
}

// A Meeting is what the team writes down of one person.
type Meeting struct {
	SharedFacts
	Name   string `json:"name,omitempty"`
	Note   string `json:"note,omitempty"`
	Helped bool   `json:"helped,omitempty" doc:"Helped on the spot: they do not wait"`
}

// A PersonMet is one line of a list.
type PersonMet struct {
	Number string `json:"number" doc:"The balai that wrote the line and its count: SRK-012. After a restore of that balai with a tag: SRK-612-3F9C"`
	SharedFacts
	Initials   string             `json:"initials"`
	Name       string             `json:"name,omitempty" doc:"Only while they wait, at the balai that wrote the line"`
	Note       string             `json:"note,omitempty"`
	At         time.Time          `json:"at"`
	TakenBy    []domain.BalaiCode `json:"takenBy,omitempty" doc:"Several, if they had not heard of each other"`
	Case       domain.CaseID      `json:"case,omitempty" doc:"Only if you may read it"`
	CaseNumber string             `json:"caseNumber,omitempty"`
}

// Waits reports whether no balai has taken the person on.
func (p PersonMet) Waits() bool { return len(p.TakenBy) == 0 }

func (p PersonMet) writer() domain.BalaiCode {
	code, _, _ := strings.Cut(p.Number, "-")
	return domain.BalaiCode(code)
}

func (p *PersonMet) setTaken(by domain.BalaiCode, taken bool) {
	p.TakenBy = slices.DeleteFunc(p.TakenBy, func(code domain.BalaiCode) bool { return code == by })
	if taken {
		p.TakenBy = append(p.TakenBy, by)
		slices.Sort(p.TakenBy)
	}
}

// personRow is a line as it is stored. It has no Need as long as only a third balai has told of it.
type personRow struct {
	PersonMet
	Change uint64 `json:"change"`          // tripRow.Changes when this balai last changed it
	First  uint64 `json:"first,omitempty"` // and when it first did; 0: the same

	Earlier []domain.CaseID `json:"earlier,omitempty"` // opened from this line before Case

	// Marked is when each balai last said whether it has taken the person on: see laterThan.
	Marked map[domain.BalaiCode]time.Time `json:"marked,omitempty"`
	// Displaced is true if its writer has lost it and given its number again. Only this balai knows
	// the number that it has now.
	Displaced bool `json:"displaced,omitempty"`

	// Helper set the mark that this balai has helped without a case: see SetHelped.
	Helper domain.UserID `json:"helper,omitempty"`
	// Bare is true once name, note and whereabouts are gone for good.
	Bare bool `json:"bare,omitempty"`
}

var tripPeopleTable = stored.Table[personRow]{Name: table.TripPeople}

// mark takes what a balai said at a time, unless it has said something since. Earlier releases
// name no time.
func (p *personRow) mark(by domain.BalaiCode, taken bool, at time.Time) {
	if !at.IsZero() && at.Before(p.Marked[by]) {
		return
	}
	if p.setTaken(by, taken); at.IsZero() {
		return
	}
	if p.Marked == nil {
		p.Marked = map[domain.BalaiCode]time.Time{}
	}
	p.Marked[by] = at
}

// laterThan returns the time of a change. Unlike a count it does not go back with a restore, so
// what a restored balai says again replaces nothing that it said later.
func (s *Service) laterThan(before time.Time) time.Time {
	if now := s.cfg.Clock().UTC().Round(0); now.After(before) {
		return now
	}
	return before.Add(time.Nanosecond)
}

func (t tripRow) people(tx domain.Tx) ([]personRow, error) {
	if t.Erased {
		return nil, nil
	}
	rows, err := tripPeopleTable.Rows(tx, domain.CaseID(t.Key))
	return slices.DeleteFunc(rows, func(p personRow) bool { return p.Need == "" }), err
}

func (t tripRow) person(tx domain.Tx, number string) (p personRow, err error) {
	if !t.Erased && listNumber.MatchString(number) {
		_, err = tripPeopleTable.Get(tx, t.Key, number, &p)
	}
	if err == nil && p.Need == "" {
		err = domain.NotFound.Because("nobody on the list has this number")
	}
	return p, err
}

func (s *Service) putPerson(tx domain.Tx, t *tripRow, p personRow, taken bool) error {
	if p.mark(s.cfg.Balai, taken, s.laterThan(p.Marked[s.cfg.Balai])); taken && t.Closed != "" {
		p.strip()
	}
	return t.putChanged(tx, p.settled(s.cfg.Balai))
}

// putChanged stores a line of which the other balai must hear.
func (t *tripRow) putChanged(tx domain.Tx, p personRow) error {
	t.noteChange()
	p.First, p.Change = cmp.Or(p.First, p.Change), t.Changes
	return tripPeopleTable.Put(tx, t.Key, p.Number, p)
}

// A ListNumber is what a person is told, so that another team finds their line.
type ListNumber struct {
	Number string `json:"number"`
}

// Meet writes somebody on the list of a trip.
func (s *Service) Meet(ctx context.Context, by domain.Actor, id string, m Meeting) (ListNumber, error) {
	f := m.check()
	f.Text("name", m.Name, domain.MaxValue)
	f.Text("note", m.Note, domain.MaxValue)
	if len(f) > 0 {
		return ListNumber{}, domain.JoinFieldErrors(f...)
	}
	named := domain.Person{Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: m.Name}}}
	p := PersonMet{SharedFacts: m.SharedFacts, Initials: named.Initials(), Name: m.Name, Note: m.Note, At: s.cfg.Clock().UTC()}
	_, err := s.change(ctx, by, id, "person met", func(tx domain.Tx, t *tripRow) (err error) {
		if t.Closed != "" {
			return errClosed
		}
		if p.Number, err = s.nextNumber(tx, t); err != nil {
			return err
		}
		row := personRow{PersonMet: p}
		if m.Helped {
			row.Helper = by.User
		}
		if err := s.countInMonth(t, 1); err != nil {
			return err
		}
		return s.putPerson(tx, t, row, m.Helped)
	})
	if err != nil {
		return ListNumber{}, err
	}
	return ListNumber{p.Number}, nil
}

var errTaken = domain.Conflict.Because("somebody has taken this person on already")

// SetHelped says that this balai has helped somebody without a case, or takes that back. A line
// with a case is treated like any other, because a refusal would reveal the case.
//
// Name, note and whereabouts come back only if whoever set the mark takes it back. For anybody
// else they are gone as if they had moved into a case, or their absence would reveal that case.
func (s *Service) SetHelped(ctx context.Context, by domain.Actor, id, number string, helped bool) error {
	_, err := s.change(ctx, by, id, "person helped", func(tx domain.Tx, t *tripRow) error {
		p, err := t.person(tx, number)
		if err != nil {
			return err
		}
		switch {
		case helped && !p.Waits():
			return errTaken
		case helped:
			p.Helper = by.User
		case p.Helper == by.User:
			p.Helper = ""
		case slices.Contains(p.TakenBy, s.cfg.Balai):
			p.Helper = ""
			p.strip()
		}
		return s.putPerson(tx, t, p, helped)
	})
	return err
}

// A TripIntake adds to what the list says of somebody who gets a case.
type TripIntake struct {
	Name     string `json:"name,omitempty" doc:"Empty: as on the list"`
	Need     string `json:"need,omitempty" doc:"Empty: as on the list"`
	Category string `json:"category,omitempty" doc:"The main category; that of a disaster is added"`
}

// OpenCase opens a case for somebody who waits, with all that the list says. Name, note and
// whereabouts move there.
func (s *Service) OpenCase(
	ctx context.Context, by domain.Actor, id, number string, in TripIntake,
) (caseload.Registered, error) {
	var f domain.Checker
	f.Text("name", in.Name, domain.MaxValue)
	f.Text("need", in.Need, domain.MaxText)
	if _, known := domain.CategoryOf(in.Category); !known && in.Category != "" {
		f.Addf("category", "is not in the list")
	}
	if len(f) > 0 {
		return caseload.Registered{}, domain.JoinFieldErrors(f...)
	}
	t, p, err := s.Person(ctx, by, id, number)
	if err != nil {
		return caseload.Registered{}, err
	}
	link := func(tx domain.Tx, opened []caseload.Registered) error {
		t, err := loadTripFor(tx, by, id)
		if err != nil {
			return err
		}
		p, err := t.person(tx, number)
		if err != nil || !p.Waits() {
			return cmp.Or(err, errTaken)
		}
		if p.Case != "" {
			p.Earlier = append(p.Earlier, p.Case)
		}
		p.Case = opened[0].Case.ID
		line := by.Did(access.Outreach, auditWords("person helped", id))
		if err := s.putPerson(tx, &t, p, true); err != nil {
			return err
		}
		if err := s.save(tx, &t); err != nil {
			return err
		}
		return s.cfg.Record(tx, line)
	}
	opened, err := s.cfg.Cases.Forms().RegisterWith(ctx, by, s.registration(t, p, in), link)
	if err != nil {
		return caseload.Registered{}, err
	}
	return opened[0], nil
}

func (s *Service) registration(t Trip, p PersonMet, in TripIntake) caseload.Registration {
	r := caseload.Registration{People: make([]caseload.Newcomer, 1)}
	r.AlreadyWaits = true
	r.Source, r.Need = "penjangkauan-TRC", cmp.Or(in.Need, strings.TrimSpace(Label(p.Need).ID+". "+p.Note))
	r.Urgency, r.Basis = domain.NotUrgent, domain.ByPublicTask
	if p.Urgent {
		r.Urgency, r.Basis = domain.Within24h, domain.ByVitalInterest
	}
	r.PPKS = slices.Compact(strings.Fields(in.Category + " " + t.VictimCategory()))
	claim := func(kind domain.DetailKind, value string, standing domain.Standing) {
		if value != "" {
			r.Claims = append(r.Claims, domain.IdentityDetail{Kind: kind, Value: value, Standing: standing})
		}
	}
	claim(domain.DetailName, cmp.Or(in.Name, p.Name), domain.Stated)
	claim(domain.DetailSex, p.Sex, domain.Stated)
	claim(domain.DetailFound, strings.TrimSuffix(fmt.Sprintf("%.400s, %s", t.Place, p.Where), ", "), domain.Stated)
	if age, err := strconv.Atoi(p.Age); err == nil {
		claim(domain.DetailBorn, strconv.Itoa(p.At.In(s.cfg.Zone).Year()-age), domain.Estimated)
	}
	return r
}
