package report

import (
	"context"
	"fmt"
	"maps"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

func entriesOf(tx domain.Tx, month Month) (Entries, error) {
	e := Entries{Month: month, Values: map[string]string{}}
	if _, err := reportEntriesTable.Get(tx, domain.NodeOwner, month, &e); err != nil {
		return e, fmt.Errorf("read what was entered for a report: %w", err)
	}
	return e, nil
}

// Entries returns what was entered by hand for a month.
func (svc *Service) Entries(ctx context.Context, by domain.Actor, month Month) (e Entries, err error) {
	if err := domain.JoinFieldErrors(month.CheckPeriod()...); err != nil {
		return e, err
	}
	err = svc.cfg.Read(ctx, by, domain.ReadReport, "entries "+string(month), func(tx *domain.GuardedTx) (err error) {
		e, err = entriesOf(tx, month)
		return err
	})
	return stored.ZeroOnError(e, err)
}

// Enter writes figures by hand; codes that are left out stay, and "" takes one
// back. version is the one the caller saw. A signed month takes entries too:
// they are corrections.
//
// The error is Invalid with the fields, Conflict with both versions if somebody
// else was quicker, or Forbidden.
func (svc *Service) Enter(ctx context.Context, by domain.Actor, version uint64, in Entries) (Entries, error) {
	faults := in.Check()
	for code := range in.Values {
		if i, ok := IndicatorOf(code); ok && counted(i) {
			faults = append(faults, domain.FieldError{
				Field: "values." + code,
				Words: "is counted from the files and cannot be entered",
			})
		}
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return Entries{}, err
	}
	var e Entries
	err := svc.cfg.Write(ctx, by, domain.WriteReport, "entries "+string(in.Month), func(tx *domain.GuardedTx) error {
		was, err := entriesOf(tx, in.Month)
		if err != nil {
			return err
		}
		e = was
		e.Values = maps.Clone(was.Values)
		for code, v := range in.Values {
			if v == "" {
				delete(e.Values, code)
			} else {
				e.Values[code] = v
			}
		}
		if was.Version != version {
			return domain.Stale(was, e)
		}
		if maps.Equal(was.Values, e.Values) {
			return nil
		}
		e.Version, e.By, e.At = was.Version+1, by.User, svc.now()
		return reportEntriesTable.Put(tx, domain.NodeOwner, in.Month, e)
	})
	return stored.ZeroOnError(e, err)
}
