package setupcmd

import (
	"context"
	"reflect"
	"strings"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/host/rootkey"
	"serasi/node/client"
)

// enterDuty asks once for the server's hours, together with the phone number: no item of the readiness list says that
// a server which is always on has been asked.
func (s *setup) enterDuty(ctx context.Context) error {
	if err := s.enterPhone(ctx); err != nil || s.in.hours != "" {
		return err
	}
	plan, err := s.api.GetServerPlan(ctx)
	if err != nil || len(plan.Hours.Days) > 0 {
		return err
	}
	return s.enterHours(ctx)
}

func (s *setup) applyHoursFlag(ctx context.Context) error {
	if s.in.hours == "" {
		return nil
	}
	return s.enterHours(ctx)
}

func (s *setup) enterHours(ctx context.Context) error {
	question := s.T("Jam aktif server pada hari kerja, mis. 07:00-17:00 (Enter: selalu menyala)",
		"Hours of the server on working days, such as 07:00-17:00 (Enter: always on)")
	return s.untilValid(s.in.hours, "hours", question, "", func(text string) error {
		from, until, isSpan := strings.Cut(strings.NewReplacer(".", ":", "–", "-", " ", "").Replace(text), "-")
		if !isSpan {
			return exit.Usagef("--hours", "%s", s.T("tulis misalnya 07:00-17:00", "write for example 07:00-17:00"))
		}
		hours := client.ServerHours{Days: []int{1, 2, 3, 4, 5}, From: from, Until: until, OffOnHolidays: true}
		plan, err := s.api.GetServerPlan(ctx)
		if err != nil {
			return err
		}
		if reflect.DeepEqual(plan.Hours, hours) {
			return nil
		}
		if _, err := s.api.SetServerHours(ctx, hours); err != nil {
			return err
		}
		s.hasChanged = true
		if buildinfo.IsPackageDir(s.Dir) && rootkey.OfPackage().Noted() == rootkey.Passphrase {
			s.Tell("%s", s.T("Setiap pagi, sandi kunci induk harus diketik di layar server.",
				"Every morning, somebody has to type the passphrase of the root key at the server."))
		}
		s.Tell(s.T("Untuk hari atau jam lain: %s", "For other days or hours: %s"), s.CommandLine("hours", "set", "--help"))
		return nil
	})
}
