package report

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// caseFacts are what the report needs to know of one case.
type caseFacts struct {
	c     domain.Case
	p     domain.Person
	steps []domain.HistoryEntry
	notes []domain.Note
	spans []span
	care  careRecords
	team  []access.TeamMember // also who has left it

	own    ownWork
	claims []domain.IdentityDetail // those of p that this balai wrote
	nik    domain.IdentityDetail   // the first whole NIK; zero: there is none
	inCare []span                  // see timesInCare

	firstAssessed time.Time
	created       time.Time // of the person's record in this case
	entered       time.Time // see enteredAt

	closedElsewhere bool      // by a balai that has since merged into this one
	fileArrived     time.Time // zero: the case never came from another balai

	others      []domain.CaseID // the other episodes of the person
	one         domain.PersonID // the same in all records that were joined
	functioning []measure       // social functioning as assessed, oldest first
}

// A span is a time in which the person was a beneficiary here in this case.
type span struct {
	in, out time.Time // a zero out: still here
	how     string    // code of how the person came in
	why     string    // code of why the person left
}

// fill reads the other rows of the case, and keeps those that are this balai's work.
func (k *marker) fill(tx domain.Tx, self domain.BalaiCode) error {
	if err := k.readHistory(tx, self); err != nil {
		return err
	}
	k.inCare = k.timesInCare()
	err := cmp.Or(k.readNotes(tx), k.readTeam(tx), k.readFirstNIK(tx), k.readCare(tx, nil))
	if err != nil {
		return err
	}
	k.functioning, err = measures(tx, k.c.ID, k.own, k.assessment)
	return err
}

// readHistory finds out who the person is, and when they were a beneficiary here.
func (k *marker) readHistory(tx domain.Tx, self domain.BalaiCode) error {
	rows, err := readSteps(tx, k.c.ID)
	if err != nil {
		return err
	}
	k.own = ownWorkOf(self, k.c, rows)
	k.steps = k.eventsOf(rows)
	for _, s := range rows {
		if s.What == domain.Came && s.Balai == self && s.At.After(k.fileArrived) {
			k.fileArrived = s.At
		}
	}
	k.firstAssessed = firstAssessment(rows, k.own)
	again, err := k.readPerson(tx)
	if err != nil {
		return err
	}
	k.entered = k.enteredAt(rows)
	k.spans = k.untilDeath(k.withoutLateArrival(spansOf(again, k.steps, self), rows))
	return nil
}

// readPerson also reports whether the person was here under an earlier case.
func (f *caseFacts) readPerson(tx domain.Tx) (again bool, _ error) {
	all, err := domain.EpisodesIncludingConfidential(tx, f.c)
	if err != nil {
		return false, err
	}
	f.p = all.PersonOf(f.c.ID)
	f.claims = slices.DeleteFunc(slices.Clone(f.p.Claims), func(c domain.IdentityDetail) bool { return !f.own.counts(c.Balai, "") })
	var unread error
	// An earlier episode that is more secret does not count: the list behind the figure would tell of it.
	known := func(c domain.Case) bool {
		if c.ID == f.c.ID {
			return true
		}
		came, err := cameHere(tx, c, f.own.balai)
		unread = cmp.Or(unread, err)
		return came && f.c.Covers(c)
	}
	var first domain.CaseID
	for _, e := range all {
		if e.Case.ID != f.c.ID {
			f.others = append(f.others, e.Case.ID)
		} else {
			f.created = e.Own.Created
		}
		if first == "" && known(e.Case) {
			first = e.Case.ID
		}
	}
	again = first != f.c.ID
	f.one = f.p.ID
	if decisions, err := all.Decisions(tx, nil); len(decisions) == 0 { // no record was joined, as for most people
		return again, cmp.Or(err, unread)
	}
	if !again {
		again, err = bornJoined(tx, all, known, f.p)
	}
	return again, cmp.Or(err, unread, f.findJoined(tx))
}

func (f *caseFacts) readNotes(tx domain.Tx) error {
	all, err := domain.NotesTable.Rows(tx, f.c.ID)
	corrected := domain.Corrections(all)
	f.notes = slices.DeleteFunc(all, func(n domain.Note) bool { return corrected[n.ID] != "" || !f.own.counts(n.Balai, n.Handoff) })
	return err
}

func (f *caseFacts) readTeam(tx domain.Tx) error {
	present, err1 := access.TeamsTable.Rows(tx, f.c.ID)
	past, err2 := access.PastTeamsTable.Rows(tx, f.c.ID)
	f.team = slices.Concat(present, past)
	return cmp.Or(err1, err2)
}

// findJoined lets records that were joined count as one person. A secret case counts with an ordinary
// one, and does not make two ordinary ones into one: the figure would tell of it.
func (f *caseFacts) findJoined(tx domain.Tx) error {
	all, err := domain.CasesIncludingConfidential(tx, f.c)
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
	f.one = slices.MinFunc(known, func(a, b domain.Case) int {
		return cmp.Or(len(a.Groups())-len(b.Groups()), cmp.Compare(a.Person, b.Person))
	}).Person
	return nil
}

// Codes of how somebody comes in and why somebody leaves.
const (
	inNew, inAgain, inHandoff = "in.new", "in.again", "in.handoff"
	outOther, outDied         = "out.other", "out.died"
)

var endings = map[string]string{
	"tujuan tercapai": "out.goal", "reunifikasi": "out.reunified", domain.EndedReferred: "out.referred",
	"mengundurkan diri": "out.resigned", "meninggalkan balai tanpa izin": "out.left", "meninggal dunia": outDied,
}

// bornJoined reports whether the record of a person was joined to an earlier one as it was made: a
// new episode, opened by somebody who may not read the earlier one.
func bornJoined(tx domain.Tx, all domain.Episodes, known func(domain.Case) bool, p domain.Person) (bool, error) {
	list, err := all.Decisions(tx, known)
	return slices.ContainsFunc(list, func(d domain.PairDecision) bool {
		return d.Verdict == domain.SameOne && d.At.Equal(p.Created) && slices.Contains(d.Persons[:], p.ID)
	}), err
}

// spansOf reads from the steps of a case when its person was a beneficiary of
// this balai: from the first stage that needs an agreement, or from being
// received by handover, until the case is closed or handed over. Steps that
// came with the case tell of another balai.
func spansOf(again bool, steps []domain.HistoryEntry, self domain.BalaiCode) []span {
	l := spanBuilder{first: inNew}
	if again {
		l.first = inAgain
	}
	for _, s := range steps {
		if s.Balai != self {
			l.agreed = l.agreed || s.Stage.NeedsAgreement()
			continue
		}
		l.step(s)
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

func (l *spanBuilder) step(s domain.HistoryEntry) {
	switch s.What {
	case domain.WasOpened, domain.WasMoved:
		if s.Stage.NeedsAgreement() {
			l.agreed = true
			l.enter(s.At, l.how())
		}
	case domain.WasReceived:
		l.agreed = l.agreed || s.Stage.NeedsAgreement()
		if l.agreed {
			l.enter(s.At, inHandoff)
		} else {
			l.first = inHandoff
		}
	case domain.WasReopened:
		if l.agreed {
			l.enter(s.At, inAgain)
		}
	case domain.WasClosed:
		l.leave(s.At, whyOf(s.Words))
	case domain.WentAway:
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
