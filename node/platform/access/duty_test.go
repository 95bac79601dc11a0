package access_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// The head and the supervisors say who is on duty. That opens no case: it lets somebody
// give a worker to one that nobody looks after, however secret it is.
func TestDuty(t *testing.T) {
	w := newWard(t, domain.SecretHIV)
	w.c.Lead = ""
	desk := w.as("loket", domain.FrontDesk)
	set := func(by domain.Actor, users ...domain.UserID) error {
		_, err := w.SetDuty(t.Context(), by, access.Duty{Users: users})
		return err
	}
	for name, by := range map[string]domain.Actor{"admin it": w.admin, "worker": w.psi, "ppdp": w.dpo, "counter": desk} {
		wants(t, "set by "+name, set(by, w.psi.User), domain.Forbidden)
	}
	for name, users := range map[string][]domain.UserID{
		"an admin it": {w.admin.User}, "the data protection officer": {w.dpo.User}, "twice": {w.psi.User, w.psi.User}, "nobody": {"x"},
	} {
		wants(t, name+" on duty", set(w.head, users...), domain.Invalid)
	}
	wants(t, "before", w.may(w.psi, domain.Entrust), domain.Forbidden)
	wants(t, "the head, always", w.may(w.head, domain.Entrust), "")
	wants(t, "set by the supervisor", set(w.supervisor, w.psi.User, desk.User), "")
	for name, by := range map[string]domain.Actor{"worker": w.psi, "counter": desk} {
		wants(t, name+" on duty gives a worker", w.may(by, domain.Entrust), "")
		wants(t, name+" on duty reads", w.may(by, domain.ReadCase), domain.Forbidden)
		wants(t, name+" on duty finds", w.may(by, domain.Find), domain.Forbidden)
	}
	wants(t, "the supervisor, who is not", w.may(w.supervisor, domain.Entrust), domain.Forbidden)
	if d, err := w.Duty(t.Context(), w.asing); err != nil || !slices.Equal(d.Users, []domain.UserID{w.psi.User, desk.User}) {
		t.Errorf("a colleague is told %v, %v", d.Users, err)
	}
	wants(t, "set by the head", set(w.head), "")
	wants(t, "after duty", w.may(w.psi, domain.Entrust), domain.Forbidden)
}

// Whoever opened a secret case reads it as their role lets them, until it has a worker.
func TestWhoTypedASecretCase(t *testing.T) {
	w := newWard(t, domain.SecretHIV)
	desk := w.as("loket", domain.FrontDesk)
	for name, tt := range map[string]struct {
		by   domain.Actor
		lead domain.UserID
		kind domain.ErrorKind
	}{
		"a head":                    {w.head, "", ""},
		"a head, with a worker":     {w.head, w.budi.User, domain.Forbidden},
		"the counter":               {desk, "", domain.Forbidden},
		"a worker, for a colleague": {w.psi, w.budi.User, domain.Forbidden},
	} {
		w.c.By, w.c.Lead = tt.by.User, tt.lead
		wants(t, name+" finds it", w.may(tt.by, domain.Find), tt.kind)
		wants(t, name+" reads it", w.may(tt.by, domain.ReadCase), tt.kind)
	}
}
