package imports

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/exchange"
	"serasi/node/web/internal/caseparts"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/paths"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// isFirstAboutPerson reports whether the questions about people begin with question i.
func isFirstAboutPerson(u exchange.Upload, i int) bool {
	return i == slices.IndexFunc(u.Questions, func(q exchange.ImportQuestion) bool { return q.About == exchange.AskPerson })
}

// rowHint says who the row is. Its cells follow, because they have the age as it was written, and a danger or an allergy.
func (v *visit) rowHint(q exchange.ImportQuestion) string {
	return words.Sentences(v.personSummary(q.Person), examplesHint(v.Ctx, q.Examples))
}

func (v *visit) personOptions(q exchange.ImportQuestion) []ui.Option {
	return sliceutil.Map(q.Choices, func(c exchange.AnswerChoice) ui.Option {
		option := ui.Option{Value: c.Code, Label: c.In(v.Lang), Hint: v.personSummary(c.Person)}
		if c.Card == nil {
			return option
		}
		if c.Person == nil {
			option.Hint = words.Dotted(caseparts.CardName(*c.Card), caseparts.CardSummary(v.Visit, *c.Card))
		}
		option.Hint = words.Dotted(option.Hint, v.caseState(*c.Card))
		option.Link = ui.NavItem{Href: paths.Card(*c.Card), Label: v.T("import.person.case", "number", c.Card.Number)}
		return option
	})
}

// personSummary leaves out what is not known.
func (v *visit) personSummary(p *exchange.ImportPerson) string {
	if p == nil {
		return ""
	}
	age := v.YearsOld(p.Age)
	if p.AgeEstimated {
		age = v.TOf("import.person.about", "years", strings.Replace(p.Age, "-", "–", 1))
	}
	return words.Dotted(
		cmp.Or(p.Name, v.T("import.person.unnamed")),
		format.JoinNonEmpty(age, v.AgeAndSex(casework.Card{Sex: p.Sex})),
		p.Address,
		v.TOf("import.person.found", "place", p.Found),
		v.TOf("import.person.intake", "day", v.Day(p.Intake)),
		v.TOf("import.person.number", "number", p.Number),
	)
}

// caseState is caseparts.StateTag as plain text.
func (v *visit) caseState(c casework.Card) string {
	switch {
	case c.Checking:
		return v.T("find.checking")
	case c.State == casework.Open:
		return ""
	}
	return words.Dotted(v.T("state."+c.State.String()), v.TOf("find.to", "balai", v.SpokenBalai(c.To)))
}
