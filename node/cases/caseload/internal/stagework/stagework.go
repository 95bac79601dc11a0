// Package stagework finds the milestones that the work on a case has reached, and the stages that this work ends.
package stagework

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
)

// A Deed is one piece of work that reaches a milestone. A time that is not known is zero.
type Deed struct {
	At      time.Time // when it happened
	Written time.Time
}

// Work holds the deeds of a case by the milestone that they reach.
type Work map[domain.Milestone][]Deed

// ServedByPlan is reached by a service under an approved plan. Help in an emergency and the notes
// of the first days reach domain.Served too, and say nothing of the plan.
const ServedByPlan domain.Milestone = "service by the plan"

// reviewedBriefly is reached by the short entry of a review.
const reviewedBriefly domain.Milestone = "short review"

// otherProfessions are those roles at a conference with which a social worker has heard the team.
var otherProfessions = []string{"psikolog", "perawat", "terapis", "instruktur", "pengasuh"}

func (w Work) add(m domain.Milestone, at, written time.Time) {
	w[m] = append(w[m], Deed{at, written})
}

// Has reports whether a milestone is reached.
func (w Work) Has(m domain.Milestone) bool { return len(w[m]) > 0 }

// First is the earliest deed that reaches one of the milestones and was written after since.
func (w Work) First(since time.Time, milestones ...domain.Milestone) (first Deed, found bool) {
	for _, m := range milestones {
		for _, d := range w[m] {
			if (since.IsZero() || d.Written.After(since)) && (!found || d.At.Before(first.At)) {
				first, found = d, true
			}
		}
	}
	return first, found
}

// stageEnds says what ends each stage. Every line must be reached, by any one of its milestones:
// later work stands in for what can be impossible. The first milestone of a line is the one that is
// asked for. The first line is what must be done anew after the case went back.
var stageEnds = map[domain.Stage][][]domain.Milestone{
	domain.Access:    {{domain.RapidAssessed, domain.Assessed}, {domain.ToBeServed}},
	domain.Agreement: {{domain.Agreed}},
	domain.Assessment: {
		{domain.Assessed}, {domain.FourDomains},
		{domain.Conferred, domain.PlanApproved}, {domain.TeamHeard, domain.PlanApproved}, {domain.Agreed},
	},
	domain.Planning:       {{domain.PlanApproved}, {domain.Agreed}},
	domain.Implementation: {{forms.Reviewed}, {domain.Agreed}},
}

// Ending returns the last of the deeds that end a stage, or else what the stage lacks.
func (w Work) Ending(stage domain.Stage, since time.Time) (last Deed, lacks domain.Milestone) {
	for _, line := range stageEnds[stage] {
		d, found := w.First(since, line...)
		if !found {
			return last, w.wayTo(line[0])
		}
		last = Deed{casewrite.Later(last.At, d.At), casewrite.Later(last.Written, d.Written)}
		since = time.Time{}
	}
	return last, ""
}

// wayTo is m, or the work that has to come before it.
func (w Work) wayTo(m domain.Milestone) domain.Milestone {
	switch {
	case m == domain.PlanApproved && !w.Has(domain.Planned):
		return domain.Planned
	case m == forms.Reviewed && !w.Has(ServedByPlan):
		return domain.Served
	}
	return m
}

// A Reader finds the work in the file of one case.
type Reader struct {
	casewrite.File
	NewConsent domain.ConsentID // written in this transaction: its row has only the time when it was given

	// OtherBasis returns when staff decided to go on without the consent that was withdrawn.
	OtherBasis func() (decided time.Time, found bool, err error)
	// FilledDomains counts the domains that an assessment covers, as a reader without any grant may know them.
	FilledDomains func(s forms.FormInstance, latest map[string]forms.SavedSection) (int, error)
}

// All reads what was done in the case.
func (rd Reader) All() (Work, error) {
	w := Work{domain.ToBeServed: {{}}} // until somebody decides otherwise
	for _, read := range []func(Work) error{rd.readConsentWork, rd.readNoteWork, rd.readFormWork, rd.readCareWork} {
		if err := read(w); err != nil {
			return nil, err
		}
	}
	return w, nil
}

// Ahead reads the work that stageEnds asks for from the stage of the case on, or returns nil if the case
// cannot move. Judging the forms costs more than the rest of a write, and only the first three stages need them.
func (rd Reader) Ahead() (Work, error) {
	if rd.Case().Stage <= domain.Access {
		return rd.All()
	}
	w := Work{}
	if err := rd.readConsentWork(w); err != nil || !w.Has(domain.Agreed) {
		return nil, err
	}
	if rd.Case().Stage == domain.Assessment {
		sheets, err := forms.FormSheetsTable.Rows(rd.Tx(), rd.Case().ID)
		isSigned := func(s forms.FormInstance) bool { return len(s.Signatures) > 0 }
		if err != nil || !slices.ContainsFunc(sheets, isSigned) {
			return nil, err
		}
	}
	if rd.Case().Stage <= domain.Assessment {
		return rd.All()
	}
	if err := rd.readNoteWork(w); err != nil {
		return nil, err
	}
	return w, rd.readCareWork(w)
}

// StagesAhead returns the deed that ends each stage from that of the case on, as far as the work
// goes, and what is lacking there. Where the case has been before, only new work counts: else a
// case that somebody took back would run forward again with the next note.
func (rd Reader) StagesAhead(w Work) (ends []Deed, lacks domain.Milestone, err error) {
	steps, err := domain.StepsTable.Rows(rd.Tx(), rd.Case().ID)
	var furthest domain.Stage
	var entered time.Time
	for _, s := range steps {
		if s.Dated() {
			furthest = max(furthest, s.Stage)
		}
		if s.What == domain.WasMoved && s.Stage == rd.Case().Stage {
			entered = casewrite.Later(entered, cmp.Or(s.Written, s.At))
		}
	}
	for stage := rd.Case().Stage; stage < domain.Monitoring; stage++ {
		since := entered
		if stage >= furthest || stage == domain.Agreement && stage != rd.Case().Stage { // a consent holds on
			since = time.Time{}
		}
		end, lacks := w.Ending(stage, since)
		if lacks != "" {
			return ends, lacks, err
		}
		ends = append(ends, end)
	}
	return ends, "", err
}

// Agreed reports whether a consent to processing holds.
func Agreed(tx domain.Tx, c domain.Case, at time.Time) (bool, error) {
	list, err := disclosure.Consents(tx, c)
	return slices.ContainsFunc(list, func(c domain.Consent) bool { return agreesToService(c, at) }), err
}

func agreesToService(c domain.Consent, at time.Time) bool {
	return c.Scope == domain.ForProcessing && c.Valid(at)
}

func (rd Reader) readConsentWork(w Work) error {
	list, err := disclosure.Consents(rd.Tx(), *rd.Case())
	for _, c := range list {
		written := c.At
		if c.ID == rd.NewConsent {
			written = rd.Now()
		}
		if agreesToService(c, rd.Now()) {
			w.add(domain.Agreed, c.At, written)
		}
	}
	if err != nil || len(list) == 0 || w.Has(domain.Agreed) {
		return err
	}
	decided, found, err := rd.OtherBasis()
	if found {
		w.add(domain.Agreed, decided, decided)
	}
	return err
}

func (rd Reader) readNoteWork(w Work) error {
	notes, err := noteindex.Of(rd.Tx(), rd.Case().ID)
	if err != nil {
		return err
	}
	w[domain.Served] = slices.Grow(w[domain.Served], len(notes.All))
	for _, n := range notes.All {
		switch n.Kind {
		case "rapid assessment":
			w.add(domain.RapidAssessed, n.At, n.Written)
		case "conference":
			w.add(domain.Conferred, n.At, n.Written)
		case "progress", "visit":
			w.add(domain.Served, n.At, n.Written)
		}
		if n.Profession != "" && n.Profession != forms.SocialWorker {
			w.add(domain.TeamHeard, n.At, n.Written)
		}
	}
	return nil
}

func (rd Reader) readFormWork(w Work) error {
	sheets, err := forms.FormSheetsTable.Rows(rd.Tx(), rd.Case().ID)
	if err != nil || len(sheets) == 0 {
		return err
	}
	answers, err := forms.FormAnswersTable.Rows(rd.Tx(), rd.Case().ID)
	if err != nil {
		return err
	}
	slices.SortFunc(sheets, func(a, b forms.FormInstance) int { return forms.CompareInstances(b, a) })
	for _, s := range sheets { // oldest first: what comes later decides
		code, _, _, _ := s.Form.Split()
		latest := forms.Latest(answers, s.ID)
		if serve, decided := forms.DecidedToServe(code, latest); serve {
			w[domain.ToBeServed] = []Deed{{}}
		} else if decided {
			delete(w, domain.ToBeServed)
		}
		if signed := s.Ended(); code == forms.Rapid && !signed.IsZero() {
			w.add(domain.RapidAssessed, signed, signed)
		}
		if code == forms.Assessment {
			if err := rd.readAssessmentWork(w, s, latest); err != nil {
				return err
			}
		}
	}
	return nil
}

func (rd Reader) readAssessmentWork(w Work, s forms.FormInstance, latest map[string]forms.SavedSection) error {
	domains, err := rd.FilledDomains(s, latest)
	if err != nil {
		return err
	}
	if domains >= 4 {
		w.add(domain.FourDomains, time.Time{}, time.Time{})
	}
	for _, g := range s.Signatures {
		if g.Profession == forms.SocialWorker {
			w.add(domain.Assessed, g.At, g.At)
		} else {
			w.add(domain.TeamHeard, g.At, g.At)
		}
	}
	return nil
}

func (rd Reader) readCareWork(w Work) error {
	all, err := care.Read(rd.Tx(), rd.Case().ID, table.Conferences, table.Plans, table.Services, table.Tasks)
	if err != nil {
		return err
	}
	for _, r := range all.Conferences {
		at := rd.timeOfDay(r.Data.Day, r.Written)
		w.add(domain.Conferred, at, r.Written)
		if slices.ContainsFunc(r.Data.People, func(p care.Participant) bool { return slices.Contains(otherProfessions, p.Role) }) {
			w.add(domain.TeamHeard, at, r.Written)
		}
	}
	for _, r := range all.Services {
		w.add(domain.Served, rd.timeOfDay(r.Data.Day, r.Written), r.Written)
	}
	for _, r := range all.Tasks {
		if r.Data.IsReview() {
			w.add(reviewedBriefly, r.Data.Done, r.Data.Done)
		}
	}
	for _, r := range all.Plans {
		if approved := r.Data.Approved; !approved.IsZero() {
			w.add(domain.PlanApproved, approved, approved)
		}
	}
	plan := care.PlanOf(all.Plans)
	if best := plan.Best(); best != nil && len(best.Goals) > 0 {
		w.add(domain.Planned, time.Time{}, time.Time{})
	}
	if plan.Current != nil {
		w.addReviews(plan.Current.Data)
	}
	return nil
}

// addReviews notes the services under a plan, and how the plan was looked at afterwards: by a
// conference, a short entry, or the result of a goal.
func (w Work) addReviews(inForce care.Plan) {
	approval, _ := w.First(time.Time{}, domain.PlanApproved)
	w[ServedByPlan] = slices.DeleteFunc(slices.Clone(w[domain.Served]), func(d Deed) bool { return d.Written.Before(approval.At) })
	served, found := w.First(time.Time{}, ServedByPlan)
	if !found {
		return
	}
	for _, d := range slices.Concat(w[domain.Conferred], w[reviewedBriefly]) {
		if d.At.After(served.At) && d.Written.After(approval.At) {
			w.add(forms.Reviewed, d.At, d.Written)
		}
	}
	if slices.ContainsFunc(inForce.Goals, func(g care.Goal) bool { return g.Outcome != "" }) {
		w.add(forms.Reviewed, time.Time{}, time.Time{})
	}
}

// timeOfDay is when something happened of which only the day is recorded.
func (rd Reader) timeOfDay(day domain.Day, written time.Time) time.Time {
	if day == rd.Day(written) {
		return written
	}
	return rd.OnDay(day, time.Time{})
}
