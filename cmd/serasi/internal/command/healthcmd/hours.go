package healthcmd

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// HoursCommand shows and declares when this server is off on purpose.
func (a Commands) HoursCommand() *cobra.Command {
	show := &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.T("Jam aktif dan pemeliharaan server ini", "Show this server's hours and maintenance"),
		RunE:  a.AsStatusReader(func(ctx context.Context, c *client.Client, _ []string) error { return a.showPlan(c.GetServerPlan(ctx)) }),
	}
	always := a.SignedInCommand("always", a.T("Nyatakan bahwa server ini selalu menyala", "Declare that this server is always on"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			return a.showPlan(c.SetServerHours(ctx, client.ServerHours{}))
		})
	short := a.T("Jam aktif dan pemeliharaan server", "Server hours and maintenance: absences that cause no alert")
	return a.Group("hours", short, show, a.setHours(), always, a.maintenance())
}

func (a Commands) setHours() *cobra.Command {
	var hours client.ServerHours
	var other []string
	short := a.T("Nyatakan jam aktif server ini, misalnya 07:00 17:00", "Declare when this server is on, such as 07:00 17:00")
	cmd := a.SignedInCommand("set FROM UNTIL", short, func(ctx context.Context, c *client.Client, args []string) error {
		hours.From, hours.Until = args[0], args[1]
		for _, text := range other {
			day, span, _ := strings.Cut(text, "=")
			from, until, isSpan := strings.Cut(span, "-")
			number, err := strconv.Atoi(day)
			if err != nil || !isSpan {
				return exit.Usagef("--on", "%s", a.T("tulis misalnya 5=07:00-11:30", "write for example 5=07:00-11:30"))
			}
			hours.Other = append(hours.Other, client.DayHours{Day: number, From: from, Until: until})
		}
		return a.showPlan(c.SetServerHours(ctx, hours))
	})
	cmd.Flags().IntSliceVar(&hours.Days, "days", []int{1, 2, 3, 4, 5}, a.T("hari: 1 Senin, 7 Minggu", "days: 1 is Monday, 7 is Sunday"))
	cmd.Flags().StringSliceVar(&other, "on", nil, a.T("jam lain pada satu hari: 5=07:00-11:30", "other hours on one day: 5=07:00-11:30"))
	cmd.Flags().BoolVar(&hours.OffOnHolidays, "off-on-holidays", true, a.T("mati pada hari libur", "it stays off on holidays"))
	return cmd
}

func (a Commands) maintenance() *cobra.Command {
	var from string
	short := a.T("Umumkan pemeliharaan, misalnya 3h; 0 mengakhirinya", "Announce maintenance, such as 3h; 0 ends it")
	cmd := a.SignedInCommand("maintenance DURATION", short, func(ctx context.Context, c *client.Client, args []string) error {
		length, err := time.ParseDuration(args[0])
		if err != nil || length < 0 {
			return exit.Usagef("DURATION", "%s", a.T("tulis misalnya 90m atau 48h", "write for example 90m or 48h"))
		}
		start, err := cli.ParseTime(a.App, "from", from)
		if err != nil {
			return err
		}
		if start.IsZero() {
			start = time.Now()
		}
		if length == 0 {
			return a.showPlan(c.SetMaintenance(ctx, client.TimeSpan{}))
		}
		return a.showPlan(c.SetMaintenance(ctx, client.TimeSpan{From: start, Until: start.Add(length)}))
	})
	cmd.Flags().StringVar(&from, "from", "", a.T("waktu mulai; tanpa ini: sekarang", "when it begins; without it: now"))
	return cmd
}

func (a Commands) showPlan(plan client.ServerPlan, err error) error {
	if err != nil {
		return err
	}
	hours, maintenance := a.T("selalu", "always"), a.T("tidak ada", "none")
	if h := plan.Hours; len(h.Days) > 0 {
		names := strings.Fields(a.T("Min Sen Sel Rab Kam Jum Sab", "Sun Mon Tue Wed Thu Fri Sat"))
		var days []string
		for _, day := range h.Days {
			days = append(days, names[max(0, day)%7])
		}
		hours = fmt.Sprintf("%s %s-%s (UTC%+d)", format.List(days), h.From, h.Until, plan.UtcOffset)
		for _, other := range h.Other {
			hours += fmt.Sprintf(", %s %s-%s", names[max(0, other.Day)%7], other.From, other.Until)
		}
		hours += format.Either(h.OffOnHolidays, a.T(", kecuali hari libur", ", except on holidays"), "")
	}
	if m := plan.Maintenance; !m.Until.IsZero() {
		maintenance = a.Time(m.From) + " - " + a.Time(m.Until)
	}
	return a.Facts(plan, a.T("Menyala", "On"), hours, a.T("Pemeliharaan", "Maintenance"), maintenance)
}
