package fieldwork

import (
	"cmp"
	"errors"
	"time"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

// A FieldPerson is all that a phone holds of somebody. It has no NIK, no document and no stored answer.
type FieldPerson struct {
	Case      domain.CaseID  `json:"case"`
	Number    string         `json:"number"`
	Name      string         `json:"name"`
	Address   string         `json:"address,omitempty"`
	Phone     string         `json:"phone,omitempty"`
	Contacts  []FieldContact `json:"contacts,omitempty"`
	Barred    []string       `json:"barred,omitempty" doc:"Who must not be contacted"`
	Warning   string         `json:"warning,omitempty"`
	Dangers   []danger.Kind  `json:"dangers,omitempty"`
	Allergies *string        `json:"allergies,omitempty" doc:"Empty: there are none. Absent: not known"`
	Goals     []FieldGoal    `json:"goals,omitempty"`
	LastVisit FieldVisit     `json:"lastVisit,omitzero"`
	Traits    FieldTraits    `json:"traits" doc:"What the conditions of forms ask"`
	Forms     []forms.Ref    `json:"forms"`
	Version   string         `json:"version" doc:"Changes whenever the card does"`
}

// A FieldContact is somebody around the person.
type FieldContact struct {
	Name     string `json:"name"`
	Relation string `json:"relation,omitempty"`
	Phone    string `json:"phone,omitempty"`
}

// A FieldGoal is an open goal of the approved plan.
type FieldGoal struct {
	ID       care.ID `json:"id"`
	Aim      string  `json:"aim"`
	Activity string  `json:"activity"`
}

// A FieldVisit is the newest note of a visit that is not confidential.
type FieldVisit struct {
	At       time.Time `json:"at"`
	Text     string    `json:"text"`
	FollowUp string    `json:"followUp,omitempty"`
}

// FieldTraits are forms.Traits as JSON.
type FieldTraits struct {
	Clusters        []string                      `json:"clusters,omitempty"`
	PPKS            []string                      `json:"ppks,omitempty"`
	Ragam           bool                          `json:"ragam,omitempty"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty"`
	Sex             string                        `json:"sex,omitempty"`
	Youngest        int                           `json:"youngest"`
	Oldest          int                           `json:"oldest" doc:"0: the age is not known"`
}

func (s *Service) personOf(
	r *domain.GuardedTx, by domain.Actor, id domain.CaseID, lang domain.Language, needed formSet,
) (FieldPerson, error) {
	c, readable, err := r.Listed(domain.ReadCase, id)
	if err == nil && !readable {
		c, err = r.Case(domain.ReadCase, id) // for the refusal and its audit line
	}
	if err != nil {
		return FieldPerson{}, err
	}
	p, err1 := domain.PersonOf(r, c)
	facts, err2 := s.cfg.Cases.FieldFacts(r, by, c, lang)
	goals, err3 := openGoals(r, id)
	visit, err4 := lastVisit(r, id)
	out := FieldPerson{
		Case:      id,
		Number:    c.Number,
		Name:      p.Name(),
		Address:   cmp.Or(p.Value(domain.DetailDomicile), p.Value(domain.DetailAddress)),
		Phone:     p.Value(domain.DetailPhone),
		Warning:   facts.Warning,
		Dangers:   facts.Dangers,
		Goals:     goals,
		LastVisit: visit,
		Traits:    FieldTraits(forms.TraitsOf(c, p, s.cfg.Now())),
		Forms:     needed.add(facts.Forms),
	}
	if facts.Allergies != nil {
		out.Allergies = &facts.Allergies.To
	}
	for _, contact := range facts.Contacts {
		out.Contacts = append(out.Contacts, FieldContact{Name: contact.Name, Relation: contact.Relation, Phone: contact.Phone})
	}
	for _, ban := range facts.Bans {
		out.Barred = append(out.Barred, ban.Name)
	}
	return out, errors.Join(err1, err2, err3, err4)
}

func openGoals(tx domain.Tx, id domain.CaseID) (goals []FieldGoal, _ error) {
	plans, err := care.RecordsOf(tx, care.PlansTable, id)
	plan := care.PlanOf(plans).Current
	if plan == nil {
		return nil, err
	}
	for _, g := range plan.Data.Goals {
		if g.Outcome == "" {
			goals = append(goals, FieldGoal{ID: g.ID, Aim: g.Aim, Activity: g.Activity})
		}
	}
	return goals, err
}

func lastVisit(tx domain.Tx, id domain.CaseID) (last FieldVisit, _ error) {
	index, err := noteindex.Of(tx, id)
	if err != nil {
		return last, err
	}
	newest, found := domain.First(index.Newest(), func(n *noteindex.Outline) bool {
		return n.Kind == "visit" && !n.Confidential && index.CorrectedBy(n.ID) == ""
	})
	if !found {
		return last, nil
	}
	notes, err := index.Read(tx, newest)
	for _, n := range notes {
		last = FieldVisit{At: n.At, Text: n.Text, FollowUp: n.FollowUp}
	}
	return last, err
}
