package domain_test

import (
	"testing"
	"time"

	"serasi/node/domain"
)

func TestWhoMayConsentAtWhichAge(t *testing.T) {
	jayapura := time.FixedZone("WIT", 9*60*60)
	for name, tt := range map[string]struct {
		born, giver  string
		given, asked domain.Day
		holds, renew bool
	}{
		"a child alone":                 {"2008-06-01", "person", "2026-05-31", "2026-05-31", false, true},
		"a child's own does not mature": {"2008-06-01", "person", "2026-05-31", "2026-07-01", false, true},
		"alone on the birthday":         {"2008-06-01", "person", "2026-06-01", "2026-06-01", true, false},
		"a guardian":                    {"2008-06-01", "guardian", "2024-06-01", "2026-05-31", true, false},
		"a guardian, on the birthday":   {"2008-06-01", "guardian", "2024-06-01", "2026-06-01", true, true},
		"a guardian, 90 days later":     {"2008-06-01", "guardian", "2024-06-01", "2026-08-30", true, true},
		"a guardian, 91 days later":     {"2008-06-01", "guardian", "2024-06-01", "2026-08-31", false, true},
		"a parent, 91 days later":       {"2008-06-01", "family", "2024-06-01", "2026-08-31", false, true},
		"an officer in an emergency":    {"2015", "officer", "2026-06-01", "2026-06-01", true, false},
		"the guardian of an adult":      {"1990", "guardian", "2020-01-01", "2026-06-01", true, false},
		"perhaps an adult, alone":       {"2007..2010", "person", "2026-06-01", "2026-06-01", true, false},
		"perhaps a child, a guardian":   {"2007..2010", "guardian", "2024-06-01", "2026-06-01", true, false},
		"no birth date":                 {"", "person", "2026-06-01", "2026-06-01", true, false},
		"born on a leap day":            {"2008-02-29", "person", "2026-03-01", "2026-03-01", true, false},
	} {
		born, _ := domain.ParseBorn(tt.born)
		list := []domain.Consent{{GivenBy: tt.giver, At: tt.given.In(jayapura)}}
		at := tt.asked.In(jayapura)
		holds, renew := born.ApplyAge(list)[0].Valid(at), len(born.ConsentsToRenew(list, at)) > 0
		if holds != tt.holds || renew != tt.renew {
			t.Errorf("%s: holds %t, to renew %t", name, holds, renew)
		}
	}
}
