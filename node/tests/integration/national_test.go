package integration_test

import (
	"net/http"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/office/report/national"
	"serasi/node/office/tasklist"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func signJanuary(b *nodetest.Balai, people int) {
	admitInJanuary(b, people)
	b.CountFrom("2026-01")
	var r struct{ Hash string }
	b.Must("head", http.MethodGet, "/reports/2026-01", nil, &r)
	b.Must("head", http.MethodPost, "/reports/2026-01/sign", map[string]string{"hash": r.Hash}, nil)
}

func admitInJanuary(b *nodetest.Balai, people int) {
	names := strings.Fields("Adi Bela Cahya Dodi Eka Fitri Galih Hana Imam Juli Kiki Lukman Maya")
	table := "Nama;L/P;Tanggal masuk;Tahap\n"
	for _, name := range names[len(names)-people:] {
		table += name + strings.Repeat("wan", people%3) + ";P;05-12-2025;5\n"
	}
	b.RunImport(b.Upload(table))
}

func TestAMonthBeforeSERASIIsNoTaskAndNoGapAnywhere(t *testing.T) {
	virtual.Test(t, testAMonthBeforeSERASIIsNoTaskAndNoGapAnywhere)
}

func testAMonthBeforeSERASIIsNoTaskAndNoGapAnywhere(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "GWA")
	srk, gwa := c.Of("SRK"), c.Of("GWA")
	now := srk.Now().In(time.FixedZone("WIB", 7*3600))
	lastDay := now.AddDate(0, 0, -now.Day())
	lastMonth := lastDay.Format("2006-01")
	srk.Open("Rizal", map[string]any{"at": lastDay})
	expect := func(isBefore bool) {
		t.Helper()
		var tasks tasklist.TaskItems
		srk.Must("head", http.MethodGet, "/errands?kind="+tasklist.MonthToSign, nil, &tasks)
		if isAsked := len(tasks.Items) > 0; isAsked == isBefore {
			t.Errorf("the month is before SERASI: %t, and the head has the tasks %+v", isBefore, tasks.Items)
		}
		c.WaitFor("the other balai to know when SRK began", func() bool {
			var country national.Country
			gwa.Must("head", http.MethodGet, "/national/"+lastMonth, nil, &country)
			line, _ := domain.First(country.Balai, func(b national.CountryBalai) bool { return b.ID == "SRK" })
			return line.State == national.Missing && line.Before == isBefore
		})
	}
	expect(true)
	srk.CountFrom(lastMonth)
	expect(false)
}

// GWA is carried, and SEWA holds no cases.
func TestEveryNodeShowsTheSameCountry(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testEveryNodeShowsTheSameCountry)
}

func testEveryNodeShowsTheSameCountry(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, func(cfg *datadir.Config) {
		behindRouters("GWA")(cfg)
		cfg.NoCases = filepath.Base(cfg.Dir) == "SEWA"
	}, "SRK", "GWA", "SEWA")
	srk, gwa, sewa := c.Of("SRK"), c.Of("GWA"), c.Of("SEWA")
	sewa.Hire("menteri", staffing.Ministry, "read")
	shown := func(b *nodetest.Balai, login string) (country national.Country) {
		b.Must(login, http.MethodGet, "/national/2026-01", nil, &country)
		return country
	}
	agree := func(what string, people int) {
		t.Helper()
		c.WaitFor(what, func() bool {
			all := shown(sewa, "menteri")
			return all.Total.Figures[national.Closing].N == people && all.Total.Expected == 31 &&
				reflect.DeepEqual(all, shown(srk, "head")) && reflect.DeepEqual(all, shown(gwa, "head"))
		})
	}
	old := gwa.Backup()
	signJanuary(srk, 12)
	signJanuary(gwa, 7)
	agree("two signed months", 19)

	admitInJanuary(srk, 1)
	var own national.OwnMonth
	srk.Must("head", http.MethodGet, "/national/2026-01/own", nil, &own)
	srk.Must("head", http.MethodPost, "/national/2026-01/correction", map[string]string{"hash": own.Hash}, nil)
	agree("a correction", 20)

	gwa.Stop()
	gwa.Restore(old)
	gwa.Start()
	gwa.WaitLevel()
	agree("the restored balai to have all back, also its own", 20)

	page := pageOf(t, sewa, "menteri", "/")
	if !strings.Contains(page, "Januari 2026: paling sedikit 20 orang") || strings.Contains(page, "/kasus") {
		t.Errorf("the first page of the ministry: %s", page)
	}
	sewa.Must("menteri", http.MethodGet, "/directory", nil, nil)
	for _, path := range []string{"/node/status", "/members", "/colleagues", "/cases", "/reports/2026-01", "/national/2026-01/own", "/watch"} {
		if err := sewa.Do("menteri", http.MethodGet, path, nil, nil); !client.IsStatus(err, http.StatusForbidden) {
			t.Errorf("the ministry reads %s: %v", path, err)
		}
	}
	if b, _ := domain.First(shown(srk, "head").Balai, func(b national.CountryBalai) bool { return b.ID == "GWA" }); b.State != national.Signed || b.Revision != 1 {
		t.Errorf("GWA after its restore: %+v", b)
	}
}
