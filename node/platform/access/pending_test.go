package access_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

func TestTheAuthorizerObeysARevocationThatIsNotCarriedOutYet(t *testing.T) {
	w, ctx, id := newWard(t), t.Context(), string(wardCase)
	_, err1 := w.AddMember(ctx, w.supervisor, wardCase, access.NewTeamMember{User: w.psi.User, As: "psikolog"})
	until := w.clock.now().AddDate(0, 1, 0)
	grant, err2 := w.Grant(ctx, w.head, access.NewGrant{User: w.psi.User, Group: domain.SecretHIV, Until: until, Why: "mendampingi terapi"})
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}
	bearer, _ := w.token(w.psi, access.ScopeRead)
	reads := func(by domain.Actor) func() bool { return func() bool { return w.may(by, domain.ReadCase) == nil } }
	tokenWorks := func() bool { return errorOf(w.Authenticate(ctx, bearer)) == nil }
	signsIn := func() bool {
		return errorOf(w.SignIn(ctx, access.Credentials{Login: "asing", Password: goodPassword})) == nil
	}
	hasGrant := func() bool { return len(w.signIn("psi", goodPassword).Grants) > 0 }
	leaves := func() bool {
		return w.store.View(func(tx domain.Tx) error {
			return errorOf(disclosure.AuthorizeDisclosure(tx, wardCase, disclosure.Register(), until))
		}) == nil
	}
	ended := func(t table.Name, owner, id string) revocation.Effect {
		return revocation.Effect{Table: t, Owner: owner, ID: id, Says: revocation.Ended}
	}
	erasure := revocation.Effect{Table: table.Erasures, ID: "e1", Says: `{"cases":["` + id + `"]}`}
	for i, tt := range []struct {
		effect  revocation.Effect
		allowed func() bool
	}{
		{erasure, reads(w.budi)},
		{erasure, leaves},
		{ended(table.Cases, id, id), reads(w.supervisor)},
		{ended(table.Cases, id, id), leaves},
		{ended(table.Limits, id, id), leaves},
		{ended(table.Teams, id, string(w.psi.User)), reads(w.psi)},
		{ended(table.Grants, "", string(w.psi.User)+" "+grant.ID), hasGrant},
		{ended(table.Tokens, "", fmt.Sprintf("%x", sha256.Sum256([]byte(bearer)))), tokenWorks},
		{ended(table.Users, "", string(w.psi.User)), tokenWorks},
		{ended(table.Users, "", string(w.asing.User)), signsIn},
	} {
		pending := revocation.Pending{Effect: tt.effect, Kind: tt.effect.Table.Revokes()}
		before := tt.allowed()
		err1 := w.store.Update(ctx, func(tx domain.Tx) error { return revocation.Mark(tx, pending) })
		during := tt.allowed()
		err2 := w.store.Update(ctx, func(tx domain.Tx) error { return revocation.Clear(tx, tt.effect) })
		if err := errors.Join(err1, err2); err != nil || !before || during || !tt.allowed() {
			t.Errorf("%d, %s: allowed before %t, while pending %t, afterwards %t: %v", i, tt.effect.Table, before, during, tt.allowed(), err)
		}
	}
}

func errorOf[T any](_ T, err error) error { return err }
