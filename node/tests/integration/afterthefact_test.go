package integration_test

import (
	"io"
	"net/http"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

func TestImportingTheOwnExportChangesNothing(t *testing.T) {
	withRegistry(t, func(r registry) {
		r.RunImport(r.Upload(`No. Induk;Nama;L/P;Umur;Desa;Kabupaten;Tgl Masuk;Tgl Keluar;Alasan Keluar;Jenis PPKS;Risiko
011/A;Sumiyati;P;74;Krajan;Wonogiri;2025-02-14;;;Lanjut usia telantar;bunuh diri
012/A;Bagas Wicaksana;L;31;;;2025-06-16;;;Korban NAPZA;
013/A;Mr. X;L;45;;;2025-08-19;;;Gelandangan;
014/A;Karto Dimejo;L;78;;;2025-09-22;2027-01-02;meninggal;Lanjut usia telantar;
`))
		aid := care.Service{Day: registerToday, Component: "K1", Activity: "bantuan", Base: "harian", Item: "obat batuk", Value: 20_000}
		r.Must("worker", http.MethodPost, "/cases/"+string(r.Open("Paimin Sutarjo", nil).ID)+"/services", aid, nil)
		before := r.states()
		importAgain := func(file io.ReadCloser, err error) {
			if err != nil {
				r.t.Fatal(err)
			}
			content, err := io.ReadAll(file)
			r.same([]error{err, file.Close()}, "[<nil> <nil>]")
			u := r.run(r.Upload(string(content)), client.RunImportInput{Doubles: true})
			if u.Unchanged < 3 || !reflect.DeepEqual(r.states(), before) {
				r.t.Errorf("%+v\n%+v", u, r.rows("head", u))
			}
		}
		importAgain(r.As("head").ExportCases(r.t.Context(), client.CaseExportInput{}))
		order := client.FeedRegisterInput{People: true, Format: "csv", Basis: "Inpres 4", Reason: "diminta Pusdatin"}
		importAgain(r.As("head").FeedRegister(r.t.Context(), registerToday[:7], order))
	})
}

func TestTheSenderRecordsItsServiceAfterTheHandover(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "TMG")
		sender, destination := c.Of("SRK"), c.Of("MGL")
		id := sender.Open("Paimin Sutarjo", nil).ID
		transfer := func(from, to *nodetest.Balai, id domain.CaseID) domain.CaseID {
			h := from.Offer(id, to.Code, nil).ID
			to.WaitStage(h, "offered")
			to.Act(h, "accept", nil)
			to.WaitPacket(h)
			to.Act(h, "receive", nil)
			from.WaitStage(h, "received")
			to.WaitStage(h, "received")
			return to.Handoff(h).Case
		}
		there := transfer(sender, destination, id)
		day := domain.DayOf(sender.Now().In(time.FixedZone("WIB", 7*3600)))
		add := func(day domain.Day) error {
			aid := care.Service{Day: day, Component: "K1", Activity: "bantuan", Base: "harian", Item: "kasur", Value: 650_000}
			return sender.Do("worker", http.MethodPost, "/cases/"+string(id)+"/services", aid, nil)
		}
		if err := add(day.Plus(1)); !client.IsStatus(err, http.StatusConflict) {
			t.Errorf("a service after the handover: %v", err)
		}
		if err := add(day); err != nil {
			t.Fatal(err)
		}
		if err := sender.Do("worker", http.MethodGet, "/cases/"+string(id)+"/services", nil, nil); !client.IsStatus(err, http.StatusForbidden) {
			t.Errorf("the file is open again: %v", err)
		}
		wantRupiah := func() {
			for b, want := range map[*nodetest.Balai]int64{sender: 650_000, destination: 0} {
				aid, err := b.As("head").ListAidChanges(t.Context(), string(day[:7]), client.ListAidChangesQuery{})
				if err != nil || int64(aid.Today) != want {
					t.Errorf("%s counts %d rupiah: %v", b.Code, aid.Today, err)
				}
			}
		}
		wantRupiah()
		transfer(destination, sender, there)
		wantRupiah()
		c.Check()
	})
}

func TestTheNationalPageNeverSaysAtLeastZero(t *testing.T) {
	withRegistry(t, func(r registry) {
		r.RunImport(r.Upload(registerFile(registerRow{name: "Paimin Sutarjo", born: "13-05-1961", came: "15-12-2026"})))
		r.CountFrom("2026-12")
		var counted client.Report
		r.Must("head", http.MethodGet, "/reports/2026-12", nil, &counted)
		if _, err := r.As("head").SignReport(r.t.Context(), "2026-12", client.SignReportInput{Hash: counted.Hash}); err != nil {
			r.t.Fatal(err)
		}
		wait.For(r.t, "the national totals", func() bool {
			country, err := r.As("head").GetCountry(r.t.Context(), "2026-12")
			return err == nil && country.Total.Counted == 1
		})
		text := regexp.MustCompile(`(<[^>]*>|\s)+`).ReplaceAllString(pageOf(r.t, r.Balai, "head", "/nasional/2026-12"), " ")
		saysZero := regexp.MustCompile(`(?i)(sedikit|sedikitnya) 0\b`).MatchString(text)
		if saysZero || !strings.Contains(text, "disembunyikan untuk melindungi kelompok kecil") {
			r.t.Error(text)
		}
	})
}
