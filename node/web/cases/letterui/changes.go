package letterui

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/referrals/programme"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// changeFacts say what the case now has otherwise than the signed paper. whom is empty in a letter about one person.
func (v *pageRequest) changeFacts(whom string, changes []letter.LaterChange) (facts []ui.Fact) {
	const unknown = "–"
	for _, c := range changes {
		value := v.T("letter.changed.from", "signed", cmp.Or(c.Signed, unknown), "now", cmp.Or(c.Now, unknown))
		facts = append(facts, ui.Fact{Label: i18n.Dotted(whom, c.Label), Value: value})
	}
	return facts
}

// chartChanges say what the medicine chart now has otherwise than the health text of a signed letter.
func (v *pageRequest) chartChanges(got letter.View) ([]letter.LaterChange, error) {
	l := got.Letter
	isSigned := l.State.Final() && l.Case != "" && !got.Withheld
	if !isSigned || l.HealthText() == "" || !v.May(domain.ReadCase) {
		return nil, nil
	}
	summary, err := v.Cases.Summary(v.Ctx, v.By, l.Case, domain.Indonesian)
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	if err != nil || !summary.Sensitive {
		return nil, err
	}
	signed, _ := caseload.SplitHealthText(l.HealthText())
	now := summary.ChartText()
	changes := []letter.LaterChange{
		{Label: v.T("medicine.allergy"), Signed: signed.Allergies, Now: now.Allergies},
		{Label: v.T("summary.medicines"), Signed: signed.Medicines, Now: now.Medicines},
	}
	return slices.DeleteFunc(changes, func(c letter.LaterChange) bool { return c.Signed == c.Now }), nil
}

func (v *pageRequest) annexChanges(annex programme.ProposalAnnex) (facts []ui.Fact) {
	for _, p := range annex.People {
		facts = append(facts, v.changeFacts(p.Name, p.Changes)...)
	}
	return facts
}

// proposeLetterhead fills the form with today's letterhead under a new name.
func (v *pageRequest) proposeLetterhead(f *ui.Form, s letter.Settings, name string) {
	head, _ := s.HeadOn(string(v.Today()))
	above := head.Lines[:max(len(head.Lines)-1, 0)]
	f.Set("bagian", partHead)
	f.Set("kop.lines", strings.Join(slices.Concat(above, []string{strings.ToUpper(name)}), "\n"))
	f.Set("kop.address", head.Address)
	f.Set("kop.contact", head.Contact)
	f.Set("kop.place", head.Place)
	f.SetDate("kop.from", string(v.Today()))
}
