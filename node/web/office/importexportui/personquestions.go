package importexportui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// isFirstAboutPerson reports whether the questions about people begin with question i.
func isFirstAboutPerson(u importexport.Upload, i int) bool {
	return i == slices.IndexFunc(u.Questions, func(q importexport.ImportQuestion) bool { return q.About == importexport.AskPerson })
}

// rowHint says who the row is. Its cells follow, because they have the age as it was written, and a danger or an allergy.
func (v *pageRequest) rowHint(q importexport.ImportQuestion) string {
	return i18n.Sentences(v.personSummary(q.Person), examplesHint(v.Ctx, q.Examples))
}

func (v *pageRequest) personOptions(q importexport.ImportQuestion) []ui.Option {
	return sliceutil.Map(q.Choices, func(c importexport.AnswerChoice) ui.Option {
		option := ui.Option{Value: c.Code, Label: c.In(v.Lang), Hint: v.personSummary(c.Person)}
		if c.Card == nil {
			return option
		}
		if c.Person == nil {
			option.Hint = i18n.Dotted(caseparts.CardName(*c.Card), caseparts.CardSummary(v.PageRequest, *c.Card))
		}
		option.Hint = i18n.Dotted(option.Hint, v.caseState(*c.Card))
		option.Link = ui.NavItem{Href: paths.Card(*c.Card), Label: v.T("import.person.case", "number", c.Card.Number)}
		return option
	})
}

// personSummary leaves out what is not known.
func (v *pageRequest) personSummary(p *importexport.ImportPerson) string {
	if p == nil {
		return ""
	}
	age := v.YearsOld(p.Age)
	if p.AgeEstimated {
		age = v.TOf("import.person.about", "years", strings.Replace(p.Age, "-", "–", 1))
	}
	return i18n.Dotted(
		cmp.Or(p.Name, v.T("import.person.unnamed")),
		format.JoinNonEmpty(age, v.AgeAndSex(domain.Card{Sex: p.Sex})),
		p.Address,
		v.TOf("import.person.found", "place", p.Found),
		v.TOf("import.person.intake", "day", v.Day(p.Intake)),
		v.TOf("import.person.number", "number", p.Number),
	)
}

// caseState is caseparts.StateTag as plain text.
func (v *pageRequest) caseState(c domain.Card) string {
	switch {
	case c.Checking:
		return v.T("find.checking")
	case c.State == domain.Open:
		return ""
	}
	return i18n.Dotted(caseparts.StateWord(v.PageRequest, c), caseparts.WhereWords(v.PageRequest, c))
}
