package caseload_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

func served(t *testing.T) stagedCase {
	s := staged(t, time.Time{})
	assessed(t, s.desk, s.ID)
	s.agree(time.Time{})
	s.approvePlan()
	return s
}

func (s stagedCase) wantReview(on domain.Day) care.Due {
	s.t.Helper()
	dues := surely(s.Care().File(ctx, worker, s.ID, care.PartTasks)).Dues
	review, _ := domain.First(dues, func(d care.Due) bool { return d.Kind == care.DueReview })
	if review.Due != on {
		s.t.Fatalf("the review is due on %q, want %s", review.Due, on)
	}
	return review
}

func TestAShortEntryIsAReview(t *testing.T) {
	s := served(t)
	surely(s.Care().Services.Add(ctx, worker, s.ID, care.Service{Day: "2026-03-02", Component: "K4a", Activity: "terapi", Base: "harian"}))
	s.stands(domain.Implementation, forms.Reviewed)
	s.passDays(10)
	first := s.wantReview("2026-05-31")
	for range 2 { // a repeated request changes nothing
		surely(s.Care().FinishTask(ctx, worker, s.ID, first.ID, ""))
	}
	s.stands(domain.Monitoring, "")
	surely(s.Care().FinishTask(ctx, worker, s.ID, s.wantReview("2026-06-10").ID, "sekali lagi"))
	s.wantReview("2026-06-10")

	_, dormitory := asylum(t, s.Care())
	surely(s.Care().Admit(ctx, worker, s.ID, care.Admission{Bed: dormitory.Beds[0].ID, From: "2026-03-12"}))
	s.wantReview("2026-04-11")
}

func TestAnEarlierBalaiKeepsItsReviews(t *testing.T) {
	s := served(t)
	s.wantReview("2026-05-31")
	one := map[string]int{"2026": 1}
	ofRelease5 := map[string]any{"numbers": one, "registers": one, "states": map[string]int{"open": 1}}
	s.putRow(t, table.Settings, domain.NodeOwner, "caseload counters", ofRelease5)
	opened(t, s.desk)
	s.wantReview("2026-04-01")

	set := func(review, intensive int) care.Deadlines {
		c := surely(s.Care().Calendar(ctx, worker))
		c.Deadlines.Review, c.Deadlines.ReviewIntensive = review, intensive
		return surely(s.Care().SetCalendar(ctx, supervisor, c.Version, c)).Deadlines
	}
	_, dormitory := asylum(t, s.Care())
	surely(s.Care().Admit(ctx, worker, s.ID, care.Admission{Bed: dormitory.Beds[0].ID, From: "2026-03-02"}))
	set(60, 0) // as release 0.5 stored it
	s.wantReview("2026-05-01")
	set(60, 14)
	s.wantReview("2026-03-16")
	if got := set(120, 0); got.ReviewIntensive != 14 {
		t.Errorf("a client that knows one interval has left %+v", got)
	}
}

func TestOneTimeAidLeavesItsValueAndNoTask(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	k, c := d.Care(), opened(t, d)
	aid := care.Settlement{Given: "Alat bantu", Destination: "pulang", Item: "Kursi roda", Value: 1_850_000}
	_, err := k.Settle(ctx, worker, c.ID, c.Version, aid)
	kind(t, err, domain.Invalid) // without a component the value would be lost
	aid.Component, aid.Amount = "K7", -1
	_, err = k.Settle(ctx, worker, c.ID, c.Version, aid)
	kind(t, err, domain.Invalid)
	aid.Amount = 1
	surely(k.Settle(ctx, worker, c.ID, c.Version, aid))
	services := surely(k.Services.List(ctx, worker, c.ID))
	if len(services) != 1 || services[0].Data.Item != aid.Item || services[0].Data.Value != aid.Value || services[0].Data.Day != "2026-03-02" {
		t.Errorf("the services are %+v", services)
	}
	if dues := surely(k.File(ctx, worker, c.ID, care.PartTasks)).Dues; len(dues) > 0 {
		t.Errorf("due are %+v", dues)
	}
}
