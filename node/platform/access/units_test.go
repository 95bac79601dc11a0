package access_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// newWardWithoutUnits has a case and a supervisor who have no unit.
func newWardWithoutUnits(t *testing.T) (*ward, domain.Actor) {
	t.Helper()
	w := newWard(t)
	w.c.Unit = ""
	in := access.NewUser{Login: "tuti", Name: "Tuti", Roles: []domain.Role{domain.Supervisor}}
	_, err := w.Create(t.Context(), w.admin, in)
	wants(t, "create a supervisor alone", err, domain.Forbidden)
	code := w.confirm()
	wants(t, "claim the account", w.claim(must(w.Create(t.Context(), w.admin, in)).ID, code), "")
	return w, w.signIn("tuti", goodPassword)
}

func TestWithoutUnitsANewBalaiIsOneUnit(t *testing.T) {
	w, tuti := newWardWithoutUnits(t)
	wants(t, "a supervisor without a unit", w.may(tuti, domain.ReadCase), "")
	wants(t, "the same, as a colleague", w.may(domain.Actor{User: tuti.User, Roles: tuti.Roles}, domain.ReadCase), "")
	wants(t, "the same, without a transaction", access.Authorizer{}.Check(nil, tuti, domain.Assign, &w.c), "")
	wants(t, "a supervisor of a unit", w.may(w.supervisor, domain.ReadCase), domain.Forbidden)
	w.asing.Unit = ""
	wants(t, "another worker without a unit", w.may(w.asing, domain.ReadCase), domain.Forbidden)
	w.c.Unit = "anak"
	wants(t, "a case of a unit", w.may(tuti, domain.ReadCase), domain.Forbidden)
	w.c.Unit, w.c.Confidentiality = "", []domain.ConfidentialityGroup{domain.SecretHIV}
	wants(t, "a confidential case", w.may(tuti, domain.ReadCase), domain.Forbidden)
}

func TestTheFirstLinkAlsoMakesOneUnit(t *testing.T) {
	h := &house{t: t, store: newMemory(), clock: newHouse(t).clock}
	h.restart()
	link := must(h.FirstLink(t.Context()))
	by, _, err := h.ClaimLink(t.Context(), access.LinkClaim{Code: link.Code, Login: "sari", Name: "Sari", Password: goodPassword})
	if err != nil || !by.OneUnit {
		t.Errorf("one unit: %v, %v", by.OneUnit, err)
	}
}

func TestAnOlderBalaiIsOneUnitOnceItsHeadConfirms(t *testing.T) {
	w, _ := newWardWithoutUnits(t)
	wants(t, "remove the setting", w.store.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Delete(table.Settings, domain.NodeOwner, access.OneUnitRow.ID)
	}), "")
	w.add("baru", domain.Worker)
	tuti := w.signIn("tuti", goodPassword)
	unproved := w.head
	unproved.StepUp = false
	for name, by := range map[string]domain.Actor{"supervisor": tuti, "admin": w.admin, "officer": w.dpo, "head without proof": unproved} {
		wants(t, "confirmed by the "+name, errorOf(w.ConfirmOneUnit(t.Context(), by)), domain.Forbidden)
	}
	wants(t, "before the head confirms", w.may(tuti, domain.ReadCase), domain.Forbidden)
	if rule := must(w.UnitRule(t.Context(), w.head)); rule.OneUnit || len(rule.Supervisors) != 1 || rule.Supervisors[0].Name != "Tuti" {
		t.Errorf("the head is told %+v", rule)
	}
	for range 2 {
		wants(t, "confirmed by the head", errorOf(w.ConfirmOneUnit(t.Context(), w.head)), "")
	}
	wants(t, "afterwards", w.may(tuti, domain.ReadCase), "")
}
