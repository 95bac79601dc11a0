package caseparts

import (
	"cmp"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// DuplicateReasons says what speaks for two being one person.
func DuplicateReasons(v *web.PageRequest, d caseload.Double) string {
	return strings.Join(parts.Codes(v, "double.by", d.Reasons), ", ")
}

// VerdictTag shows a verdict, or how likely it is while nobody has decided.
func VerdictTag(v *web.PageRequest, d caseload.Double) (kind, text string) {
	switch {
	case d.Verdict == domain.SameOne:
		return ui.Good, v.T("double.is." + string(d.Verdict))
	case d.Verdict == domain.Different:
		return ui.Plain, v.T("double.is." + string(d.Verdict))
	case d.Strong:
		return ui.Bad, v.T("double.likely")
	}
	return ui.Wait, v.T("double.maybe")
}

// CardName is the name of a person, or its letters for whoever may not open the case.
func CardName(c domain.Card) string {
	if nameless := (domain.Person{}); c.Letters == "" && c.Name == nameless.Initials() {
		return nameless.Name()
	}
	if c.Shut {
		return cmp.Or(c.Letters, c.Name)
	}
	return c.Name
}

// stateKind is how the state of a case is shown.
func stateKind(s domain.State) string {
	switch s {
	case domain.Open:
		return ui.Good
	case domain.OnOffer, domain.Arriving:
		return ui.Wait
	}
	return ui.Plain
}

// IsActive reports whether somebody here works with a case.
func IsActive(c domain.Card) bool {
	return c.State != domain.Closed && c.State != domain.HandedOver
}

// CardSummary tells a case and its person from others.
func CardSummary(v *web.PageRequest, c domain.Card) string {
	return i18n.Dotted(c.Number, v.AgeAndSex(c), ComesFrom(v, c), parts.StageName(v, c.Stage))
}

func ComesFrom(v *web.PageRequest, c domain.Card) string {
	return v.TOf("counter.from", "place", c.From)
}

// StateWord is the state of a case in words.
func StateWord(v *web.PageRequest, c domain.Card) string {
	if c.NoHandover {
		return v.T("state.released")
	}
	return v.T("state." + c.State.String())
}
