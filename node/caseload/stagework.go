package caseload

import (
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// A deed is one piece of work that reaches a milestone. A time that is not known is zero.
type deed struct {
	at      time.Time // when it happened
	written time.Time
}

// work holds the deeds of a case by the milestone that they reach.
type work map[casework.Milestone][]deed

// servedByPlan is reached by a service under an approved plan. Help in an emergency and the notes
// of the first days reach casework.Served too, and say nothing of the plan.
const servedByPlan casework.Milestone = "service by the plan"

// reviewedBriefly is reached by the short entry of a review.
const reviewedBriefly casework.Milestone = "short review"

// otherProfessions are those roles at a conference with which a social worker has heard the team.
var otherProfessions = []string{"psikolog", "perawat", "terapis", "instruktur", "pengasuh"}

func (w work) add(m casework.Milestone, at, written time.Time) {
	w[m] = append(w[m], deed{at, written})
}

func (w work) has(m casework.Milestone) bool { return len(w[m]) > 0 }

// first is the earliest deed that reaches one of the milestones and was written after since.
func (w work) first(since time.Time, milestones ...casework.Milestone) (first deed, found bool) {
	for _, m := range milestones {
		for _, d := range w[m] {
			if (since.IsZero() || d.written.After(since)) && (!found || d.at.Before(first.at)) {
				first, found = d, true
			}
		}
	}
	return first, found
}

// work reads what was done in the case.
func (f *caseTx) work() (work, error) {
	w := work{casework.ToBeServed: {{}}} // until somebody decides otherwise
	for _, read := range []func(work) error{f.readConsentWork, f.readNoteWork, f.readFormWork, f.readCareWork} {
		if err := read(w); err != nil {
			return nil, err
		}
	}
	return w, nil
}

// agreed reports whether a consent to processing holds.
func agreed(tx casework.Tx, c casework.Case, at time.Time) (bool, error) {
	list, err := standing.Consents(tx, c)
	return slices.ContainsFunc(list, func(c casework.Consent) bool { return agreesToService(c, at) }), err
}

func agreesToService(c casework.Consent, at time.Time) bool {
	return c.Scope == casework.ForProcessing && c.Valid(at)
}

func (f *caseTx) readConsentWork(w work) error {
	list, err := standing.Consents(f.tx, f.c)
	for _, c := range list {
		written := c.At
		if c.ID == f.newConsent {
			written = f.now
		}
		if agreesToService(c, f.now) {
			w.add(casework.Agreed, c.At, written)
		}
	}
	if err != nil || len(list) == 0 || w.has(casework.Agreed) {
		return err
	}
	decision, found, err := f.otherBasis()
	if found {
		w.add(casework.Agreed, decision.At, decision.At)
	}
	return err
}

func (f *caseTx) readNoteWork(w work) error {
	notes, err := stored.Rows[casework.Note](f.tx, table.Notes, f.c.ID)
	for _, n := range notes {
		switch n.Kind {
		case "rapid assessment":
			w.add(casework.RapidAssessed, n.At, n.Written)
		case "conference":
			w.add(casework.Conferred, n.At, n.Written)
		case "progress", "visit":
			w.add(casework.Served, n.At, n.Written)
		}
		if n.Profession != "" && n.Profession != forms.SocialWorker {
			w.add(casework.TeamHeard, n.At, n.Written)
		}
	}
	return err
}

func (f *caseTx) readFormWork(w work) error {
	sheets, err := stored.Rows[forms.Sheet](f.tx, table.FormSheets, f.c.ID)
	if err != nil || len(sheets) == 0 {
		return err
	}
	answers, err := stored.Rows[forms.Answer](f.tx, table.FormAnswers, f.c.ID)
	if err != nil {
		return err
	}
	slices.SortFunc(sheets, func(a, b forms.Sheet) int { return forms.CompareSheets(b, a) })
	for _, s := range sheets { // oldest first: what comes later decides
		code, _, _, _ := s.Form.Split()
		latest := forms.Latest(answers, s.ID)
		if serve, decided := forms.DecidedToServe(code, latest); serve {
			w[casework.ToBeServed] = []deed{{}}
		} else if decided {
			delete(w, casework.ToBeServed)
		}
		if signed := s.Ended(); code == forms.Rapid && !signed.IsZero() {
			w.add(casework.RapidAssessed, signed, signed)
		}
		if code == forms.Assessment {
			if err := f.readAssessmentWork(w, s, latest); err != nil {
				return err
			}
		}
	}
	return nil
}

func (f *caseTx) readAssessmentWork(w work, s forms.Sheet, latest map[string]forms.Answer) error {
	form, err := forms.ClassifiedOfCase(f.tx, f.c.ID, s.Form)
	if err != nil {
		return err
	}
	p, err := casework.PersonOf(f.tx, f.c)
	if err != nil {
		return err
	}
	domains := map[string]bool{}
	for _, section := range sectionsFor(form, f.c, p, f.now.In(f.cfg.Zone), latest, forms.WithoutGrants) {
		// Readers without a grant see the milestone, so the signature stands in for confidential answers.
		signedFor := section.hidesAny && !s.Ended().IsZero()
		if section.Domain != "" && (signedFor || section.Completion(section.answer.Values) == forms.Filled) {
			domains[section.Domain] = true
		}
	}
	if len(domains) >= 4 {
		w.add(casework.FourDomains, time.Time{}, time.Time{})
	}
	for _, g := range s.Signatures {
		if g.Profession == forms.SocialWorker {
			w.add(casework.Assessed, g.At, g.At)
		} else {
			w.add(casework.TeamHeard, g.At, g.At)
		}
	}
	return nil
}

func (f *caseTx) readCareWork(w work) error {
	all, err := care.Read(f.tx, f.c.ID, table.Conferences, table.Plans, table.Services, table.Tasks)
	if err != nil {
		return err
	}
	for _, r := range all.Conferences {
		at := f.timeOfDay(r.Data.Day, r.Written)
		w.add(casework.Conferred, at, r.Written)
		if slices.ContainsFunc(r.Data.People, func(p care.Participant) bool { return slices.Contains(otherProfessions, p.Role) }) {
			w.add(casework.TeamHeard, at, r.Written)
		}
	}
	for _, r := range all.Services {
		w.add(casework.Served, f.timeOfDay(r.Data.Day, r.Written), r.Written)
	}
	for _, r := range all.Tasks {
		if r.Data.IsReview() {
			w.add(reviewedBriefly, r.Data.Done, r.Data.Done)
		}
	}
	for _, r := range all.Plans {
		if approved := r.Data.Approved; !approved.IsZero() {
			w.add(casework.PlanApproved, approved, approved)
		}
	}
	plan := care.PlanOf(all.Plans)
	if best := plan.Best(); best != nil && len(best.Goals) > 0 {
		w.add(casework.Planned, time.Time{}, time.Time{})
	}
	if plan.Current != nil {
		w.addReviews(plan.Current.Data)
	}
	return nil
}

// addReviews notes the services under a plan, and how the plan was looked at afterwards: by a
// conference, a short entry, or the result of a goal.
func (w work) addReviews(inForce care.Plan) {
	approval, _ := w.first(time.Time{}, casework.PlanApproved)
	w[servedByPlan] = slices.DeleteFunc(slices.Clone(w[casework.Served]), func(d deed) bool { return d.written.Before(approval.at) })
	served, found := w.first(time.Time{}, servedByPlan)
	if !found {
		return
	}
	for _, d := range slices.Concat(w[casework.Conferred], w[reviewedBriefly]) {
		if d.at.After(served.at) && d.written.After(approval.at) {
			w.add(forms.Reviewed, d.at, d.written)
		}
	}
	if slices.ContainsFunc(inForce.Goals, func(g care.Goal) bool { return g.Outcome != "" }) {
		w.add(forms.Reviewed, time.Time{}, time.Time{})
	}
}

// timeOfDay is when something happened of which only the day is recorded.
func (f *caseTx) timeOfDay(day casework.Day, written time.Time) time.Time {
	if day == f.day(written) {
		return written
	}
	return f.onDay(day, time.Time{})
}
