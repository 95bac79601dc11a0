package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
)

func (a Commands) benchStaff() *cobra.Command {
	var in string
	var people, cases, seconds, think, limit int
	var hospitals benchHospitals
	cmd := &cobra.Command{
		Use:   "staff",
		Short: a.T("waktu server tiap halaman selagi banyak petugas bekerja", "server time of a page while many people are at work"),
	}
	cmd.Flags().IntVar(&people, "people", 200, a.T("petugas yang bekerja", "people at work"))
	cmd.Flags().IntVar(&cases, "cases", 20_000, a.T("banyaknya kasus karangan", "invented cases"))
	cmd.Flags().IntVar(&seconds, "seconds", 60, a.T("lama mereka bekerja", "how long they work"))
	cmd.Flags().IntVar(&think, "pause-ms", 5_000, a.T("jeda rata-rata antara dua klik seseorang", "mean pause between two clicks of one person"))
	cmd.Flags().IntVar(&hospitals.referrals, "fhir-referrals", 0, a.T("rujukan per detik dari rumah sakit sementara itu", "referrals a second that hospitals send meanwhile"))
	cmd.Flags().IntVar(&hospitals.reads, "fhir-reads", 0, a.T("pembacaan per detik oleh rumah sakit itu", "reads a second by those hospitals"))
	cmd.Flags().IntVar(&limit, "memory-limit-mib", 0, a.T("gagal bila server memakai memori lebih dari ini; 0: tanpa batas",
		"fail if the node takes more memory than this; 0: no limit"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		err := cmp.Or(exit.CheckRange("--people", people, 3, 1000), exit.CheckRange("--cases", cases, ownCases+people, 2_000_000),
			exit.CheckRange("--seconds", seconds, 1, 3600), exit.CheckRange("--pause-ms", think, 1, 1000*seconds),
			exit.CheckRange("--fhir-referrals", hospitals.referrals, 0, 10), exit.CheckRange("--fhir-reads", hospitals.reads, 0, 200),
			exit.CheckRange("--memory-limit-mib", limit, 0, 1<<20))
		if err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, 1, "lan", func(f *Fleet) ([]finding, error) {
			if limit > 0 { // as the node sets it in a container with that limit
				f.Env = append(f.Env, fmt.Sprint("GOMEMLIMIT=", limit<<20/10*9))
			}
			o, err := f.newOffice(ctx, people-1, cases) // and the head
			if err != nil {
				return nil, err
			}
			long := time.Duration(seconds) * time.Second
			hospitals.benchOffice = o
			if err := hospitals.connect(ctx, long); err != nil {
				return nil, err
			}
			endWatch := watchMemory(o.Processes[o.only.Code], limit)
			pages, err := o.workingHours(ctx, long, time.Duration(think)*time.Millisecond, hospitals.work)
			memory, over := endWatch()
			return slices.Concat(pages, hospitals.findings(long), memory), cmp.Or(err, over)
		})
	})
}

// workingHours lets everybody work beside others, and reads from the node's own log how long each page took it.
func (o *benchOffice) workingHours(ctx context.Context, long, think time.Duration, others func(context.Context) error) ([]finding, error) {
	staff, err := o.arrive(ctx, think)
	if err != nil {
		return nil, err
	}
	staff = append(staff, others)
	logFile := o.Folder(o.only.Code) + ".log"
	before, err := os.Stat(logFile)
	if err != nil {
		return nil, err
	}
	hours, end := context.WithTimeout(ctx, long)
	defer end()
	if err := cmp.Or(poll.InParallel(staff, func(work func(context.Context) error) error { return work(hours) }), ctx.Err()); err != nil {
		return nil, err
	}
	log, err := os.ReadFile(logFile)
	if err != nil {
		return nil, err
	}
	return serverTimes(string(log[before.Size():]))
}

// arrive signs everybody in, a few at once as in the morning, and returns the work of each.
func (o *benchOffice) arrive(ctx context.Context, think time.Duration) ([]func(context.Context) error, error) {
	logins := append(o.logins, "kepala")
	staff := make([]func(context.Context) error, len(logins))
	workers := []int{0, 1, 2, 3}
	return staff, poll.InParallel(workers, func(worker int) error {
		for i := worker; i < len(logins); i += len(workers) {
			list, superior := ownList, isBenchSupervisor(i) || i == len(o.logins)
			if superior {
				list = wholeList
			}
			v, err := o.signIn(ctx, logins[i], list)
			if err != nil {
				return err
			}
			staff[i] = func(ctx context.Context) error { return o.work(ctx, v, superior, think) }
		}
		return nil
	})
}

// work clicks until hours ends. Between two clicks the page listens for news, as in a browser.
func (o *benchOffice) work(hours context.Context, v *benchVisitor, superior bool, think time.Duration) (err error) {
	ctx := context.WithoutCancel(hours) // the last page counts, too
	for err == nil {
		reading, done := context.WithTimeout(hours, rand.N(2*think))
		v.awaitNews(reading)
		if done(); hours.Err() != nil {
			break
		}
		switch percent := rand.IntN(100); {
		case percent < 25:
			err = v.visit(ctx, "/", nil)
		case percent < 55:
			err = v.visit(ctx, anyOne([]string{wholeList, "/?bagian=nanti", "/kotak"}), nil)
		case percent < 65:
			err = o.search(ctx, v)
		case superior:
			err = v.visit(ctx, monthPage(), nil)
		case percent < 85:
			err = v.visit(ctx, anyOne(v.cases), nil)
		case percent < 98:
			err = v.writeNote(ctx, "progress")
		default:
			err = o.openCase(ctx)
		}
	}
	return err
}

var loggedPage = regexp.MustCompile(`msg=page .*route="([^"]+)".* took=(\S+)`)

func serverTimes(log string) ([]finding, error) {
	const every = "ALL PAGES"
	times := map[string][]float64{}
	for _, m := range loggedPage.FindAllStringSubmatch(log, -1) {
		if took, err := time.ParseDuration(m[2]); err == nil && m[1] != "GET /perubahan" {
			ms := took.Seconds() * 1000
			times[every], times[m[1]] = append(times[every], ms), append(times[m[1]], ms)
		}
	}
	if len(times) == 0 {
		return nil, errors.New("the log of the node tells of no page")
	}
	var all []finding
	for _, route := range slices.Sorted(maps.Keys(times)) {
		ms, n := times[route], len(times[route])
		slices.Sort(ms)
		all = append(all, finding{route + ", p95", ms[n*95/100], "ms", fmt.Sprintf("%d pages; p50 %.1f, p99 %.1f", n, ms[n/2], ms[n*99/100])})
	}
	return all, nil
}
