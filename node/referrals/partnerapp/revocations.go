package partnerapp

import (
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// RevocationRules keep a restore from giving a program a scope back, and from making the directory public again.
// The topics are stored.
func (s *Service) RevocationRules() revocation.Rules {
	return revocation.Rules{
		{Table: table.Apps, Topic: "scopes", Read: readWithheldScopes, Apply: s.withholdScopes},
		{Table: table.Settings, Topic: "open data", OnlyRow: openDataRow.ID, Read: readOpenDataEnd, Apply: s.endOpenData},
	}
}

// readWithheldScopes lists the scopes that a program does not have.
func readWithheldScopes(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	var row appRow
	known, err = appsTable.Get(tx, domain.NodeOwner, e.ID, &row)
	withheld := slices.DeleteFunc(slices.Clone(Scopes), func(scope Scope) bool { return slices.Contains(row.Scopes, scope) })
	return strings.Join(domain.StringsOf(withheld...), " "), known, err
}

func (s *Service) withholdScopes(ctx context.Context, e revocation.Effect) error {
	isWithheld := func(scope Scope) bool { return slices.Contains(strings.Fields(e.Says), string(scope)) }
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		row, err := load(tx, domain.BalaiCode(e.ID))
		switch {
		case errors.Is(err, domain.NotFound): // it was added after this store was copied
			return nil
		case err != nil:
			return err
		case !slices.ContainsFunc(row.Scopes, isWithheld):
			return nil
		}
		row.Scopes = slices.DeleteFunc(row.Scopes, isWithheld)
		if err := row.save(tx); err != nil {
			return err
		}
		return s.recordRepetition(tx, "scopes:"+e.ID)
	})
}

func readOpenDataEnd(tx domain.Tx, _ revocation.Effect) (says string, known bool, err error) {
	var isOpen bool
	known, err = openDataRow.Get(tx, &isOpen)
	if !isOpen {
		says = revocation.Ended
	}
	return says, known, err
}

func (s *Service) endOpenData(ctx context.Context, _ revocation.Effect) error {
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		isOpen, err := openData(tx)
		if err != nil {
			return err
		}
		if !isOpen {
			return nil
		}
		if err := openDataRow.Put(tx, false); err != nil {
			return err
		}
		return s.recordRepetition(tx, openDataRow.ID)
	})
}

func (s *Service) recordRepetition(tx domain.Tx, what string) error {
	return s.cfg.Trail.Record(tx, domain.AuditEntry{Via: "node", Act: "end access", Outcome: domain.Done, Why: what})
}
