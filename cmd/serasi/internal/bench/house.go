package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/server/bench"
)

// houseNurse is her login and her role.
const houseNurse = "perawat"

// workerLogin is that of demo.Worker, who leads the residents' cases.
const workerLogin = "peksos"

// A houseRun measures the pages of one house.
type houseRun struct {
	*benchOffice
	machine                cheapMachine
	residents, days, loads int
	doseDays, tabs         int
}

func (a Commands) benchHouse() *cobra.Command {
	var in string
	r := houseRun{machine: cheapMachine{memoryMiB: 512}}
	cmd := &cobra.Command{
		Use:   "house",
		Short: a.T("waktu server daftar jaga asrama di komputer murah", "server time of a dormitory's shift list on a cheap machine"),
	}
	cmd.Flags().IntVar(&r.residents, "residents", 40, a.T("banyaknya penghuni", "people who live in the house"))
	cmd.Flags().IntVar(&r.days, "days", 1095, a.T("catatan harian tiap penghuni", "daily notes of each resident"))
	cmd.Flags().IntVar(&r.doseDays, "dose-days", 2,
		a.T("hari dengan dua belas dosis tiap penghuni", "days with twelve doses for each resident"))
	cmd.Flags().IntVar(&r.loads, "loads", 60, a.T("berapa kali tiap halaman dibuka", "how often each page is loaded"))
	cmd.Flags().IntVar(&r.tabs, "tabs", 0,
		a.T("tab yang lalu dibiarkan terbuka pada daftar obat", "tabs that are then left open on the medicine round"))
	cmd.Flags().IntVar(&r.machine.fsyncMS, "fsync-ms", 20,
		a.T("tambahan waktu tiap fsync; perlu strace", "time added to each fsync; needs strace"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) (_ []finding, err error) {
		err = cmp.Or(exit.CheckRange("--residents", r.residents, 1, 500), exit.CheckRange("--days", r.days, 0, 10_000),
			exit.CheckRange("--loads", r.loads, 1, 10_000), exit.CheckRange("--fsync-ms", r.machine.fsyncMS, 0, 1000),
			exit.CheckRange("--dose-days", r.doseDays, 1, 3000), exit.CheckRange("--tabs", r.tabs, 0, 1000))
		if err != nil {
			return nil, err
		}
		if err := r.machine.setUp(); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, r.machine.tearDown()) }()
		return a.withFleet(ctx, in, 1, "lan", func(f *Fleet) ([]finding, error) {
			r.benchOffice = &benchOffice{Fleet: f, only: f.State.Nodes[0]}
			return r.run(ctx)
		})
	})
}

func (r *houseRun) run(ctx context.Context) ([]finding, error) {
	nurse, err := r.Session(r.only.Code, demo.Admin).CreateUser(ctx,
		client.NewUser{Login: houseNurse, Name: houseNurse, Roles: []string{houseNurse}, Password: r.State.Password})
	if err != nil {
		return nil, err
	}
	if err := r.CreateAllAccounts(ctx, r.only); err != nil {
		return nil, err
	}
	cases, err := r.fillResidents(ctx)
	if err != nil {
		return nil, err
	}
	r.Wrapper = r.machine.wrapper
	if err := r.startUntilReady(ctx); err != nil {
		return nil, err
	}
	house, err := r.openHouse(ctx, nurse.ID, cases)
	if err != nil {
		return nil, err
	}
	if err := r.loadCasePage(ctx, cases[0]); err != nil {
		return nil, err
	}
	return r.measure(ctx, "/wisma/"+house)
}

// fillResidents leaves the node stopped.
func (r *houseRun) fillResidents(ctx context.Context) (cases []string, _ error) {
	lead, err := r.As(r.only.Code, demo.Worker).Me(ctx)
	if err := errors.Join(err, r.StopAll()); err != nil {
		return nil, err
	}
	cfg, err := r.Prepare(r.only)
	if err != nil {
		return nil, err
	}
	for range r.residents {
		id, err := bench.Bench{}.FillResident(ctx, cfg, r.doseDays, lead.User, lead.Unit)
		if err != nil {
			return nil, err
		}
		cases = append(cases, id)
	}
	return cases, bench.Bench{}.FillOldNotes(ctx, cfg, cases, max(0, r.days-r.doseDays))
}

func (r *houseRun) openHouse(ctx context.Context, nurse string, cases []string) (string, error) {
	head, plan := r.As(r.only.Code, demo.Head), client.HousePlan{Name: "Cempaka"}
	for i := range cases {
		plan.Beds = append(plan.Beds, client.Bed{Room: fmt.Sprint("Kamar ", i/4+1), Name: strconv.Itoa(i + 1)})
	}
	house, err := head.AddHouse(ctx, plan)
	if err != nil {
		return "", err
	}
	yesterday := time.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	for i, id := range cases {
		if _, err := r.As(r.only.Code, demo.Worker).Admit(ctx, id, client.Admission{Bed: house.Beds[i].ID, From: yesterday}); err != nil {
			return "", err
		}
	}
	_, err = head.AssignStaff(ctx, house.ID, client.NewAssignments{Staff: []client.Assignee{{User: nurse, As: houseNurse}}})
	return house.ID, err
}

func (r *houseRun) loadCasePage(ctx context.Context, id string) error {
	lead, err := r.signIn(ctx, workerLogin, ownList)
	if err != nil {
		return err
	}
	for range r.loads {
		if err := lead.visit(ctx, "/kasus/"+id, nil); err != nil {
			return err
		}
	}
	return nil
}

func (r *houseRun) measure(ctx context.Context, house string) ([]finding, error) {
	jar, _ := cookiejar.New(nil) // never fails
	nurse := &benchVisitor{http: &http.Client{Jar: jar, Transport: demo.KeptConnections.Transport}, url: "http://" + r.only.People}
	if err := nurse.visit(ctx, "/masuk", url.Values{"login": {houseNurse}, "password": {r.State.Password}}); err != nil {
		return nil, err
	}
	for _, path := range slices.Repeat([]string{"/", house, house + "/obat", house + "/catatan"}, r.loads) {
		var page strings.Builder
		if err := nurse.fetch(ctx, path, nil, &page); err != nil {
			return nil, err
		}
		if rows := strings.Count(page.String(), `id="pm-`); path != "/" && rows != r.residents {
			return nil, fmt.Errorf("the nurse sees %d of %d residents", rows, r.residents)
		}
	}
	log, err := os.ReadFile(r.Folder(r.only.Code) + ".log")
	if err != nil {
		return nil, err
	}
	all, err := serverTimes(string(log))
	if err != nil {
		return nil, err
	}
	pages := slices.DeleteFunc(all, func(f finding) bool { return !strings.HasPrefix(f.Name, "GET ") })
	if r.tabs == 0 {
		return pages, nil
	}
	idle, err := r.idleTabs(ctx, nurse, house+"/obat", r.tabs)
	return append(pages, idle...), err
}
