package handoffui

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// groupField marks the form that changes the prepared referral of a group.
const groupField = "siapanOrang"

func adviceText(a directory.Advice) referral.CaseText {
	return referral.CaseText{Reason: a.Reason, Wanted: a.Wanted, Given: a.Given, Health: a.Health}
}

// followCase fills the empty fields of a referral form from the case, and brings those that were prefilled up to date.
func (v *pageRequest) followCase(f *ui.Form, a directory.Advice) {
	if f.Value(groupField) != "" { // one person's case says nothing about the others
		return
	}
	current := adviceText(a)
	for _, name := range referral.CaseTextFields {
		if name == "health" && f.Draft == outsideDraft && f.Trim(name) == "" { // a partner gets it only if the writer adds it
			continue
		}
		text := parts.LongText(f, name)
		if !f.Values.Has(parts.PrefillField(name)) && f.Value("siapan") == "" && caseload.HasPrefilledHealth(text) {
			v.askToCompare(f, name, *current.Field(name))
		}
		parts.FollowPrefill(v.PageRequest, f, name, *current.Field(name))
	}
}

// askToCompare is for a field of which it is not known what the program put there.
func (v *pageRequest) askToCompare(f *ui.Form, name, current string) {
	if parts.LongText(f, name) != current {
		f.FieldErrors = append(f.FieldErrors, parts.PrefillConflict(v.PageRequest, name, current))
	}
}

// recheckForm is followCase for a form that was sent. It returns what the case says now, or nil if the
// form was not prefilled. A form that has faults afterwards must be shown again.
func (v *pageRequest) recheckForm(f *ui.Form) (prefill *referral.CaseText, _ error) {
	if f.Values.Has(parts.PrefillField("reason")) {
		advice, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
		if err != nil {
			return nil, err
		}
		v.followCase(f, advice)
		prefill = new(adviceText(advice))
	}
	return prefill, nil
}

// reviewRefused has the writer compare the text of a refused referral with the case, if that may have changed since.
func (v *pageRequest) reviewRefused(f *ui.Form, h referral.Handoff, a directory.Advice) error {
	marked, err := v.Cases.Retractions(v.Ctx, v.By, v.CaseID())
	hasRetraction := slices.ContainsFunc(marked, func(r caseload.Retraction) bool { return r.At.After(h.Created) })
	current := adviceText(a)
	for _, name := range []string{"reason", "wanted"} {
		text := parts.LongText(f, name)
		if text == copyrules.Withheld {
			f.Values.Del(name)
		} else if hasRetraction && text != "" && !f.Found && !caseload.HasPrefilledHealth(text) { // followCase asks about health
			v.askToCompare(f, name, *current.Field(name))
		}
	}
	return err
}

// keepPreparedTerms keeps what the form does not show of the prepared referral that it changes.
func (v *pageRequest) keepPreparedTerms(f *ui.Form, o *referral.NewOffer) error {
	if f.Value("siapan") == "" {
		return nil
	}
	p, err := v.Handoffs.Prepared(v.Ctx, v.By, f.Value("siapan"))
	if before := p.What.Offer; before != nil && slices.Contains(before.Cases, v.CaseID()) {
		o.Cases, o.Grounds, o.Follows = before.Cases, before.Grounds, before.Follows
		o.Healths = before.Healths
	}
	return err
}

// obstacleFacts say whom or which field each obstacle is about, and what to do.
func (v *pageRequest) obstacleFacts(list []referral.Obstacle, people []domain.Card) (facts []ui.Fact) {
	for _, o := range list {
		person, _ := domain.First(people, func(c domain.Card) bool { return c.ID == o.Case })
		fact := ui.Fact{Label: cmp.Or(person.Name, person.Number, v.T("handoff.one")), Value: v.Say(o.Words)}
		switch {
		case o.Field == "to" || o.Field == "partner":
			fact.Label = v.T("obstacle.destination")
			fact.Value = i18n.Sentences(fact.Value, v.T("obstacle.destination.remedy"))
		case strings.HasPrefix(o.Field, referral.HealthField("")):
			fact.Label = v.T("f7.health")
		case slices.Contains(referral.CaseTextFields, o.Field):
			fact.Label = v.T("f7." + o.Field)
		}
		facts = append(facts, fact)
	}
	return facts
}

// showUnreferable stands in place of the referral form if the case cannot be referred at all.
func (v *pageRequest) showUnreferable(a directory.Advice) error {
	people, err := v.Cases.Cards(v.Ctx, v.By, []domain.CaseID{v.CaseID()})
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("refer.title")}, unreferableBody(v, v.obstacleFacts(a.Obstacles, people)))
}

func isUnreferable(a directory.Advice) bool {
	return slices.ContainsFunc(a.Obstacles, func(o referral.Obstacle) bool { return o.Case != "" })
}

// shownField tells which letter stood beside a button that sends it with one click.
const shownField = "_dibaca"

func digestOfLetter(f *ui.Form) string {
	var texts []string
	for _, name := range letterFields {
		texts = append(texts, f.Trim(name))
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", texts)))
}

// prefilledFacts are the texts of such a letter beyond its reason and request.
func (v *pageRequest) prefilledFacts(f *ui.Form) []ui.Fact {
	var facts parts.Facts
	facts.Letter(v.PageRequest, "", "", f.Trim("given"), f.Trim("health"), f.Trim("journey"), f.Trim("contact"))
	return facts
}
