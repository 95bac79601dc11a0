package report

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// caseFacts are what the report needs to know of one case.
type caseFacts struct {
	c     casework.Case
	p     casework.Person
	steps []casework.Step
	notes []casework.Note
	spans []span
	care  careRecords
	team  []access.TeamMember // also who has left it

	others      []casework.CaseID // the other episodes of the person
	one         casework.PersonID // the same in all records that were joined
	functioning []measure         // social functioning as assessed, oldest first
}

// A span is a time in which the person was a beneficiary here in this case.
type span struct {
	in, out time.Time // a zero out: still here
	how     string    // code of how the person came in
	why     string    // code of why the person left
}

// fill reads the other rows of the case.
func (f *caseFacts) fill(tx casework.Tx, keeps map[table.Name]bool, self casework.BalaiCode) error {
	all, err := casework.EpisodesWithSecret(tx, f.c)
	if err != nil {
		return err
	}
	f.p = all.PersonOf(f.c.ID)
	// An earlier episode that is more secret does not count: the list behind the figure would tell of it.
	known := func(c casework.Case) bool { return c.ID == f.c.ID || f.c.Covers(c) }
	var first casework.CaseID
	for _, e := range all {
		if e.Case.ID != f.c.ID {
			f.others = append(f.others, e.Case.ID)
		}
		if first == "" && known(e.Case) {
			first = e.Case.ID
		}
	}
	if f.steps, err = stored.Rows[casework.Step](tx, table.Steps, f.c.ID); err != nil {
		return err
	}
	if f.notes, err = stored.Rows[casework.Note](tx, table.Notes, f.c.ID); err != nil {
		return err
	}
	for _, t := range []table.Name{table.Teams, table.PastTeams} {
		members, err := stored.Rows[access.TeamMember](tx, t, f.c.ID)
		if f.team = append(f.team, members...); err != nil {
			return err
		}
	}
	corrected := casework.Corrections(f.notes)
	f.notes = slices.DeleteFunc(f.notes, func(n casework.Note) bool { return corrected[n.ID] != "" })
	slices.SortStableFunc(f.steps, func(a, b casework.Step) int { return a.At.Compare(b.At) })
	if err := f.findJoined(tx, keeps); err != nil {
		return err
	}
	again := first != f.c.ID
	if !again && keeps[table.Decisions] {
		if again, err = bornJoined(tx, all, known, f.p); err != nil {
			return err
		}
	}
	f.spans = spansOf(f.c, again, f.steps, self)
	if f.care, err = careOf(tx, keeps, f.c.ID); err != nil || !keeps[table.FormSheets] {
		return err
	}
	f.functioning, err = measures(tx, f.c.ID)
	return err
}

// findJoined lets records that were joined count as one person. A secret case counts with an ordinary
// one, and does not make two ordinary ones into one: the figure would tell of it.
func (f *caseFacts) findJoined(tx casework.Tx, keeps map[table.Name]bool) error {
	if f.one = f.p.ID; !keeps[table.Decisions] {
		return nil
	}
	all, err := casework.CasesWithSecret(tx, f.c)
	episodes := len(f.others)
	for _, c := range all {
		if c.Person != f.c.Person {
			f.others = append(f.others, c.ID)
		}
	}
	if err != nil || len(f.others) == episodes {
		return err
	}
	known, err := f.c.OwnCases(tx)
	if err != nil {
		return err
	}
	f.one = slices.MinFunc(known, func(a, b casework.Case) int {
		return cmp.Or(len(a.Groups())-len(b.Groups()), cmp.Compare(a.Person, b.Person))
	}).Person
	return nil
}

// Codes of how somebody comes in and why somebody leaves.
const (
	inNew, inAgain, inHandoff = "in.new", "in.again", "in.handoff"
	outOther                  = "out.other"
)

var endings = map[string]string{
	"tujuan tercapai": "out.goal", "reunifikasi": "out.reunified", casework.EndedReferred: "out.referred",
	"mengundurkan diri": "out.resigned", "meninggalkan balai tanpa izin": "out.left", "meninggal dunia": "out.died",
}

// bornJoined reports whether the record of a person was joined to an earlier one as it was made: a
// new episode, opened by somebody who may not read the earlier one.
func bornJoined(tx casework.Tx, all casework.Episodes, known func(casework.Case) bool, p casework.Person) (bool, error) {
	list, err := all.Decisions(tx, known)
	return slices.ContainsFunc(list, func(d casework.PairDecision) bool {
		return d.Verdict == casework.SameOne && d.At.Equal(p.Created) && slices.Contains(d.Persons[:], p.ID)
	}), err
}

// spansOf reads from the steps of a case when its person was a beneficiary of
// this balai: from the first stage that needs an agreement, or from being
// received by handover, until the case is closed or handed over. Steps that
// came with the case tell of another balai.
func spansOf(c casework.Case, again bool, steps []casework.Step, self casework.BalaiCode) []span {
	l := spanBuilder{first: inNew}
	if again {
		l.first = inAgain
	}
	for _, s := range steps {
		if s.Balai != self {
			l.agreed = l.agreed || s.What == casework.WasMoved && s.Stage.NeedsAgreement()
			continue
		}
		l.step(s)
	}
	if n := len(l.spans); n > 0 && !l.spans[n-1].out.IsZero() && (c.State == casework.Closed || c.State == casework.HandedOver) {
		l.spans[n-1].why = whyOf(c.Reason)
	}
	return l.spans
}

func whyOf(reason string) string {
	return cmp.Or(endings[reason], outOther)
}

// A spanBuilder follows one case through its steps.
type spanBuilder struct {
	spans  []span
	first  string // how a first span begins
	agreed bool   // there was an agreement once
	here   bool
}

func (l *spanBuilder) step(s casework.Step) {
	switch s.What {
	case casework.WasOpened, casework.WasMoved:
		if s.Stage.NeedsAgreement() {
			l.agreed = true
			l.enter(s.At, l.how())
		}
	case casework.WasReceived:
		l.agreed = l.agreed || s.Stage.NeedsAgreement()
		if l.agreed {
			l.enter(s.At, inHandoff)
		} else {
			l.first = inHandoff
		}
	case casework.WasReopened:
		if l.agreed {
			l.enter(s.At, inAgain)
		}
	case casework.WasClosed:
		l.leave(s.At, whyOf(s.Words))
	case casework.WentAway:
		l.leave(s.At, "out.referred")
	}
}

func (l *spanBuilder) how() string {
	if len(l.spans) > 0 {
		return inAgain
	}
	return l.first
}

func (l *spanBuilder) enter(at time.Time, how string) {
	if !l.here {
		l.here = true
		l.spans = append(l.spans, span{in: at, how: how})
	}
}

func (l *spanBuilder) leave(at time.Time, why string) {
	if l.here {
		l.here = false
		s := &l.spans[len(l.spans)-1]
		s.out, s.why = at, why
	}
}
