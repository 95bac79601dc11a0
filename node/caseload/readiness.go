package caseload

import (
	"context"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/table"
)

// Readiness tells where a case stands and what it lacks before each stage that
// may follow. The error is NotFound or Forbidden.
func (fs *Forms) Readiness(ctx context.Context, by casework.Actor, id casework.CaseID) (forms.Readiness, error) {
	var out forms.Readiness
	err := fs.cs.read(ctx, auditEntry{by, casework.ReadCase, ofReadiness}, id, func(tx casework.Tx, c casework.Case) error {
		reached, err := fs.cs.milestones(tx, c)
		if err != nil {
			return err
		}
		out = forms.Readiness{Stage: c.Stage, Version: c.Version, Agreed: reached[forms.Agreed]}
		for _, m := range forms.Milestones {
			if reached[m] {
				out.Reached = append(out.Reached, m)
			}
		}
		for _, to := range c.Stage.Next() {
			missing := forms.Missing(c, to, func(m forms.Milestone) bool { return reached[m] })
			out.Ways = append(out.Ways, forms.ReadinessTo{Stage: to, Missing: missing})
		}
		return nil
	})
	return zeroOnError(out, err)
}

// milestones finds out what a case has reached.
func (cs *Cases) milestones(tx casework.Tx, c casework.Case) (map[forms.Milestone]bool, error) {
	m := map[forms.Milestone]bool{forms.ToBeServed: true}
	var err error
	if m[forms.Agreed], err = agreed(tx, c.ID, cs.now()); err != nil {
		return nil, err
	}
	notes, err := casework.RowsOf[casework.Note](tx, table.Notes, c.ID)
	if err != nil {
		return nil, err
	}
	for _, n := range notes {
		switch n.Kind {
		case "rapid assessment":
			m[forms.RapidAssessed] = true
		case "conference":
			m[forms.Conferred] = true
		case "progress", "visit":
			m[forms.Served] = true
		}
		if n.Profession != "" && n.Profession != forms.SocialWorker {
			m[forms.TeamHeard] = true
		}
	}
	if err := milestonesOfForms(tx, c.ID, m); err != nil {
		return nil, err
	}
	return m, milestonesOfCare(tx, c.ID, m)
}

// milestonesOfForms looks at what was answered: the newest sheet of a form
// counts, and its decision.
func milestonesOfForms(tx casework.Tx, id casework.CaseID, m map[forms.Milestone]bool) error {
	sheets, err := casework.RowsOf[forms.Sheet](tx, table.FormSheets, id)
	if err != nil || len(sheets) == 0 {
		return err
	}
	answers, err := casework.RowsOf[forms.Answer](tx, table.FormAnswers, id)
	if err != nil {
		return err
	}
	slices.SortFunc(sheets, func(a, b forms.Sheet) int { return forms.CompareSheets(b, a) })
	for _, s := range sheets { // oldest first: what comes later decides
		code, _, _, _ := s.Form.Split()
		latest := forms.Latest(answers, s.ID)
		if decided, ok := forms.DecidedToServe(code, latest); ok {
			m[forms.ToBeServed] = decided
		}
		signed := !s.Ended().IsZero()
		switch code {
		case forms.Rapid:
			m[forms.RapidAssessed] = m[forms.RapidAssessed] || signed
		case forms.Assessment:
			form, err := forms.OfCase(tx, id, s.Form)
			if err != nil {
				return err
			}
			m[forms.Assessed] = m[forms.Assessed] || signed
			m[forms.FourDomains] = m[forms.FourDomains] || form.DomainsOf(latest) >= 4
			m[forms.TeamHeard] = m[forms.TeamHeard] || len(s.Signatures) > 1 || len(s.Signatures) == 1 && !signed
		}
	}
	return nil
}

// milestonesOfCare looks at the plan and what came of it.
func milestonesOfCare(tx casework.Tx, id casework.CaseID, m map[forms.Milestone]bool) error {
	records, err := careOf(tx, id)
	if err != nil {
		return err
	}
	m[forms.Conferred] = m[forms.Conferred] || len(records.Conferences) > 0
	m[forms.Served] = m[forms.Served] || len(records.Services) > 0
	plan := care.PlanOf(records.Plans)
	m[forms.PlanApproved] = plan.Current != nil
	m[forms.Planned] = plan.Current != nil || plan.Draft != nil && len(plan.Draft.Data.Goals) > 0
	return nil
}
