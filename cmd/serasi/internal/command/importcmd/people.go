package importcmd

import (
	"cmp"
	"slices"
	"strings"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// choiceSummary says whom an answer means. It is empty if the user may not know.
func (a Commands) choiceSummary(c client.AnswerChoice) string {
	switch {
	case c.Person != nil:
		return a.personSummary(*c.Person)
	case c.Card != nil:
		age := labelled(a.T("umur", "aged"), c.Card.Age)
		return joinKnown(cmp.Or(c.Card.Letters, c.Card.Name), age, c.Card.Sex, labelled(a.T("asal", "from"), c.Card.From))
	}
	return ""
}

func (a Commands) personSummary(p client.ImportPerson) string {
	aged := a.T("umur", "aged")
	if p.AgeEstimated {
		aged = a.T("umur sekitar", "aged about")
	}
	return joinKnown(
		cmp.Or(p.Name, a.T("nama belum diketahui", "name not known")),
		labelled(aged, p.Age),
		p.Sex,
		p.Address,
		labelled(a.T("ditemukan di", "found at"), p.Found),
		labelled(a.T("masuk", "intake on"), p.Intake),
		labelled(a.T("nomor induk", "register number"), p.Number),
	)
}

// labelled is empty without a value.
func labelled(label, value string) string {
	if value == "" {
		return ""
	}
	return label + " " + value
}

// joinKnown makes one line of the parts that are not empty.
func joinKnown(parts ...string) string {
	return format.Plain(strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", "))
}
