package caseload

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// ReplacesFile reports whether by has the narrow view of care in place of the file of a case: see access.Authorizer.HasCareView.
// It is false if the case cannot be read, which the use case that follows reports.
func (a Assistance) ReplacesFile(by domain.Actor, id domain.CaseID) bool {
	if !by.AwaitsPeer() {
		return false
	}
	replaces, _ := stored.In(a.cs.cfg.ViewImpersonal, func(tx domain.Tx) (bool, error) {
		c, err := domain.UnopenedCase(tx, id)
		if err != nil {
			return false, err
		}
		authorizer, reader := a.authorizer(), withoutToken(by)
		isClosed := c.May(tx, authorizer, reader, domain.ReadCase) != nil
		reader.ForCare = true
		wouldOpen := c.May(tx, authorizer, reader, domain.ReadCase) == nil
		reader.ForCare = false
		return isClosed && wouldOpen && c.May(tx, authorizer, reader, access.Assist) == nil, nil // not a case that has ended
	})
	return replaces
}

// bedInPlaceOfFile returns as much of care.PartStay as giving a bed takes.
func (k *Care) bedInPlaceOfFile(ctx context.Context, by domain.Actor, id domain.CaseID) (out care.File, err error) {
	err = k.cs.cfg.ForReading().ReadCase(ctx, by, access.Assist, care.PartStay, id, func(tx *domain.GuardedTx, c domain.Case) error {
		p, err := PersonForTeam(tx, k.cs.Assistance().authorizer(), by, c)
		if err != nil {
			return err
		}
		out.Case, out.Today, out.Here = domain.Case{ID: c.ID, Number: c.Number, State: c.State}, k.cs.cfg.Today(), k.cs.cfg.Balai
		out.Person.Claims = slices.DeleteFunc(slices.Clone(p.Claims), func(d domain.IdentityDetail) bool {
			return !slices.Contains([]domain.DetailKind{domain.DetailName, domain.DetailSex, domain.DetailBorn}, d.Kind)
		})
		out.Care, err = care.Read(tx, id, table.Stays)
		return err
	})
	return stored.ZeroOnError(out, err)
}
