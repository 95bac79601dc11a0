package waits

import (
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/internal/fieldwork"
)

// Entries from a phone that could not be filed.
const (
	FieldEntryWaits  = "field entry"
	FieldDangerWaits = "field danger" // the person has no risk mark until it is filed
)

// ofFieldCard asks the lead of the case, or else the writer. Supervisors are asked too: at once for danger, else after a week.
func (r *reader) ofFieldCard(t *entry, card fieldwork.Card) ([]Wait, error) {
	c, err := r.about(t, card.Case)
	if err != nil || card.Reason == fieldwork.PersonWaits && !card.Danger {
		return nil, err
	}
	e := Errand{Kind: FieldEntryWaits, Words: r.staff[card.Writer].Name, Path: "/lapangan/isian/" + card.ID, Since: card.Received}
	escalates := card.Received.AddDate(0, 0, caseload.UnfiledDays)
	if card.Danger {
		e.Kind = FieldDangerWaits
	}
	first := For{Users: r.staff.active(card.Writer), May: casework.Find, Still: true}
	if c != nil {
		e.Case, e.Number = c.ID, c.Number
		first.Users, first.May = r.staff.active(c.Lead), casework.WriteCase
	} else if len(card.Groups) > 0 {
		t.on = subject{lead: card.Writer, secrecy: card.Groups, state: casework.Open}
	}
	all := first
	all.Roles = []casework.Role{casework.Supervisor}
	if card.Danger || len(first.Users) == 0 {
		return []Wait{{Errand: e, For: all}}, nil
	}
	return []Wait{{Errand: e, For: first, Until: escalates}, {Errand: e, For: all, From: escalates}}, nil
}
