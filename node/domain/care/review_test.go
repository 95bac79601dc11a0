package care_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestWhenAReviewFallsDue(t *testing.T) {
	stay := func(from, until domain.Day) care.Record[care.Stay] {
		return care.Record[care.Stay]{Balai: "SRK", Data: care.Stay{From: from, Until: until}}
	}
	type stays = []care.Record[care.Stay]
	for _, row := range []struct {
		name         string
		stays        stays
		atRisk, want domain.Day
	}{
		{"at home", nil, "", "2026-04-01"},
		{"a resident", stays{stay("2025-06-01", "")}, "", "2026-01-31"},
		{"at risk", nil, "2025-06-01", "2026-01-31"},
		{"takes a bed later", stays{stay("2026-02-10", "")}, "", "2026-03-12"},
		{"at risk later", nil, "2026-02-10", "2026-03-12"},
		{"takes a bed just before the review", stays{stay("2026-03-20", "")}, "", "2026-04-01"},
		{"at risk, and then takes a bed", stays{stay("2026-02-10", "")}, "2026-01-05", "2026-02-04"},
		{"changes beds", stays{stay("2025-06-01", "2026-01-20"), stay("2026-01-20", "")}, "", "2026-01-31"},
		{"has gone home", stays{stay("2025-06-01", "2026-01-20")}, "", "2026-04-01"},
		{"comes back", stays{stay("2025-06-01", "2025-07-01"), stay("2026-02-10", "")}, "", "2026-03-12"},
	} {
		d := care.Dossier{Zone: time.UTC, Balai: "SRK", Case: domain.Case{State: domain.Open, Stage: domain.Monitoring}}
		d.Care.Plans = stamped("2", "c", care.Plan{Number: 1, Approved: domain.Day("2026-01-01").In(time.UTC)})
		d.Care.Stays = row.stays
		if row.atRisk != "" {
			d.AtRiskSince = row.atRisk.In(time.UTC)
		}
		if got := d.Dues(care.DefaultCalendar()); len(got) != 1 || got[0].Due != row.want {
			t.Errorf("%s: due are %+v, want a review on %s", row.name, got, row.want)
		}
	}
}
