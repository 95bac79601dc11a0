package disclosure

import (
	"cmp"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// ofOneCase reads the standing of c alone, as it will be once its pending revocations are carried out.
func ofOneCase(tx domain.Tx, c domain.Case) (Standing, error) {
	var limit Source
	restricted, err1 := LimitSourcesTable.Get(tx, c.ID, c.ID, &limit)
	consents, err2 := consentsByAge(tx, c)
	assessed, err3 := forms.AssessedGroups(tx, c.ID)
	pending, err4 := revocation.PendingFor(tx, c.ID)
	c.Assessed = assessed
	for i, consent := range consents {
		if consent.Withdrawn.IsZero() && pending.Says(table.Consents, string(consent.ID)) != "" {
			consents[i].Withdrawn = consent.At
		}
	}
	return Standing{
		Case:           c,
		Secret:         LooksSecret(c) || pending.Hides(),
		Restricted:     restricted || pending.Has(table.Restriction),
		restrictedByUs: restricted && limit.From == "" || pending.Says(table.Limits, string(c.ID)) == revocation.Ended,
		consents:       consents,
	}, cmp.Or(err1, err2, err3, err4)
}
