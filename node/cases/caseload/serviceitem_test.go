package caseload_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestItemValueAndVillageTravel(t *testing.T) {
	d := newDesk(t, "TMG", wib)
	c := opened(t, d, domain.IdentityDetail{Kind: domain.DetailAddress, Value: "RT 1", Village: "Rekaan"})
	s := care.Service{Day: "2026-03-02", Component: "K7", Activity: "alat bantu", Base: "keluarga", Item: "kursi roda", Value: -1}
	_, err := d.Care().Services.Add(ctx, worker, c.ID, s)
	kind(t, err, domain.Invalid)
	s.Value = 25_000_000
	surely(d.Care().Services.Add(ctx, worker, c.ID, s))
	b := d.export(t, c.ID).InWords()
	if sent := b.Care.Services[0].Data; sent.Item != "kursi roda" || sent.Value != 25_000_000 {
		t.Errorf("the service is %+v", sent)
	}
	if b.Person.Value(domain.DetailAddress) != "RT 1, Rekaan" || b.Person.Village() != "Rekaan" {
		t.Errorf("the claims are %+v", b.Person.Claims)
	}
}
