package caseload

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
)

// A Risk is the mark of one person, for whoever is about to sign something about them.
type Risk struct {
	CaseLink
	Name  string
	Kinds []danger.Kind
}

// Risks returns the marks in those of some cases that by may read. It is one line in the audit trail.
func (cs *Cases) Risks(ctx context.Context, by domain.Actor, ids []domain.CaseID) (list []Risk, err error) {
	err = cs.cfg.Read(ctx, by, domain.Find, ofList, func(r *domain.GuardedTx) error {
		for _, id := range ids {
			risk, err := cs.riskOf(r, by, id)
			if err != nil {
				return err
			}
			if len(risk.Kinds) > 0 {
				list = append(list, risk)
			}
		}
		return nil
	})
	return stored.ZeroOnError(list, err)
}

func (cs *Cases) riskOf(r *domain.GuardedTx, by domain.Actor, id domain.CaseID) (Risk, error) {
	c, reads, err := r.Listed(domain.ReadCase, id)
	if !reads {
		return Risk{}, err
	}
	file, err := DangersOf(r, c, cs.cfg.Balai)
	if err != nil || !file.HasSigns() || c.Died != "" {
		return Risk{}, err
	}
	p, err := domain.PersonFor(r, cs.authorizer, by, c)
	return Risk{CaseLink{c.ID, c.Number}, p.Name(), danger.KindsOf(plainSigns(file.seenBy(r, cs.authorizer, by)))}, err
}
