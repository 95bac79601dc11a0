package caseparts

import (
	"cmp"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/web"
	"serasi/node/web/internal/parts"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// DuplicateReasons says what speaks for two being one person.
func DuplicateReasons(v *web.Visit, d caseload.Double) string {
	return strings.Join(parts.Codes(v, "double.by", d.Reasons), ", ")
}

// VerdictTag shows a verdict, or how likely it is while nobody has decided.
func VerdictTag(v *web.Visit, d caseload.Double) (kind, text string) {
	switch {
	case d.Verdict == casework.SameOne:
		return ui.Good, v.T("double.is." + string(d.Verdict))
	case d.Verdict == casework.Different:
		return ui.Plain, v.T("double.is." + string(d.Verdict))
	case d.Strong:
		return ui.Bad, v.T("double.likely")
	}
	return ui.Wait, v.T("double.maybe")
}

// CardName is the name of a person, or its letters for whoever may not open the case.
func CardName(c casework.Card) string {
	if nameless := (casework.Person{}); c.Letters == "" && c.Name == nameless.Initials() {
		return nameless.Name()
	}
	if c.Shut {
		return cmp.Or(c.Letters, c.Name)
	}
	return c.Name
}

// stateKind is how the state of a case is shown.
func stateKind(s casework.State) string {
	switch s {
	case casework.Open:
		return ui.Good
	case casework.OnOffer, casework.Arriving:
		return ui.Wait
	}
	return ui.Plain
}

// IsActive reports whether somebody here works with a case.
func IsActive(c casework.Card) bool {
	return c.State != casework.Closed && c.State != casework.HandedOver
}

// CardSummary tells a case and its person from others.
func CardSummary(v *web.Visit, c casework.Card) string {
	return words.Dotted(c.Number, v.AgeAndSex(c), ComesFrom(v, c), parts.StageName(v, c.Stage))
}

func ComesFrom(v *web.Visit, c casework.Card) string {
	return v.TOf("counter.from", "place", c.From)
}
