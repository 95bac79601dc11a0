package letter

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// numberInGroup gives one number to the letters of a kind that are signed for a collective referral on one day.
// Each person keeps a sheet with its own code and register row, so that it can be withheld, revoked or
// erased alone. A correction, or a second answer for the same person, takes a new number.
func (svc *Service) numberInGroup(f *file, s Settings) error {
	if f.l.Handoff == "" || f.l.Replaces != "" {
		return svc.number(f, s)
	}
	h, err := referral.StoredHandoffsTable.Row(f.tx, domain.NodeOwner, f.l.Handoff)
	if err != nil {
		return err
	}
	if h.Group == "" {
		return svc.number(f, s)
	}
	// The lookup holds the register row of the first sheet, and then the handoff of each sheet.
	key := fmt.Sprintf("group %s %s %s %s", h.From, h.Group, f.l.Kind, f.l.Date)
	value, err := svc.lookup(f.tx, key)
	if err != nil {
		return err
	}
	fields := strings.Fields(value)
	if len(fields) == 0 || slices.Contains(fields, string(h.ID)) {
		if err := svc.number(f, s); err != nil {
			return err
		}
		return svc.putLookup(f.tx, key, f.l.Register+" "+string(h.ID))
	}
	first, _, err := svc.entry(f.tx, fields[0])
	if err != nil {
		return err
	}
	f.l.Number = first.Number
	f.l.Register = fmt.Sprintf("%s-%02d", first.Row, len(fields))
	return svc.putLookup(f.tx, key, value+" "+string(h.ID))
}
