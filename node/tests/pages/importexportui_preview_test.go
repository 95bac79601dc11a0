package pages_test

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/tests/webtest"
)

// importOffice is a balai whose supervisor imports, and is signed in.
type importOffice struct {
	*webtest.World
	imports *importexport.Service
}

func newImportOffice(t *testing.T) importOffice {
	t.Helper()
	var o importOffice
	o.World = webtest.NewStrict(t, webtest.Supervisor, func(c *webtest.Config) { o.imports = c.Imports })
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { o.imports.Run(ctx) })
	t.Cleanup(func() {
		stop()
		running.Wait()
	})
	return o
}

func (o importOffice) await(u importexport.Upload, err error) importexport.Upload {
	o.T.Helper()
	o.OK(err)
	u, err = o.imports.Get(o.T.Context(), webtest.Supervisor, u.ID, importexport.GetOptions{Wait: time.Minute})
	o.OK(err)
	return u
}

func (o importOffice) dryRun(u importexport.Upload) importexport.Upload {
	mapping := importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults}
	return o.await(o.imports.Map(o.T.Context(), webtest.Supervisor, u.ID, u.Version, mapping))
}

func (o importOffice) check(file string) importexport.Upload {
	return o.dryRun(o.await(o.imports.Upload(o.T.Context(), webtest.Supervisor, "", "daftar.csv", strings.NewReader(file))))
}

func (o importOffice) run(u importexport.Upload, choice importexport.RunChoice) importexport.Upload {
	return o.await(o.imports.Start(o.T.Context(), webtest.Supervisor, u.ID, u.Version, choice))
}

// audited returns the page, and how often the audit lines of its request cover each case.
func (o importOffice) audited(request func() webtest.Answer) (webtest.Answer, map[domain.CaseID]int) {
	before := len(o.Trail.Lines())
	page, covered := request(), map[domain.CaseID]int{}
	for _, line := range o.Trail.Lines()[before:] {
		for _, id := range line.Covered() {
			covered[id]++
		}
	}
	return page, covered
}

// register opens a case in the supervisor's unit.
func (o importOffice) register(born domain.IdentityDetail, address string) domain.Case {
	c := o.OpenCase(domain.NotUrgent,
		webtest.Named("Warsini"), webtest.Stated(domain.DetailSex, "P"), born, webtest.Stated(domain.DetailAddress, address))
	c.Unit = webtest.Supervisor.Unit
	o.Rewrite(c, func(*domain.Case) {})
	return c
}

func pathOf(u importexport.Upload) string { return "/impor/" + string(u.ID) }

func linkTo(c domain.Case) string { return `href="/kasus/` + string(c.ID) + `"` }

func TestTheQuestionsShowWhomTheyMean(t *testing.T) {
	t.Parallel()
	o := newImportOffice(t)
	born := webtest.Stated(domain.DetailBorn, "1959-03-14")
	exact := o.register(born, "Jl. Kemuning 4")
	estimated := o.register(domain.IdentityDetail{Kind: domain.DetailBorn, Value: "1955..1956", Standing: domain.Estimated}, "Gang Soka 9")
	shut, hidden := o.register(born, "Jl. Waru 2"), o.register(born, "Jl. Randu 7")
	makeConfidential := func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} }
	o.Rewrite(hidden, makeConfidential)
	u := o.check("Nama;L/P;Umur;Alamat;Tgl Masuk;Alergi\nWarsini;P;68;Dukuh Tegal;2026-10-21;sulfa\nWarsini;P;;;;\n")
	o.Rewrite(shut, func(c *domain.Case) { c.Unit = "lansia" })

	shown := func() webtest.Answer { return o.Get(pathOf(u) + "/kolom") }
	refused := func() webtest.Answer {
		return o.Post(pathOf(u)+"/kolom", "_versi", fmt.Sprint(u.Version), "targets.0", "x")
	}
	for status, request := range map[int]func() webtest.Answer{http.StatusOK: shown, http.StatusUnprocessableEntity: refused} {
		page, covered := o.audited(request)
		o.See(page, "impor bulan terbaru saja",
			"Warsini · sekitar 67–69 tahun, perempuan · Dukuh Tegal · masuk 21 Oktober 2026. Di berkas: Warsini 68 · Alergi: sulfa",
			">Warsini · perempuan. Di berkas",
			">Warsini · 67 tahun, perempuan · Jl. Kemuning 4 · masuk 22 November 2026<", linkTo(exact),
			">Warsini · sekitar 69–71 tahun, perempuan · Gang Soka 9 · masuk 22 November 2026<", linkTo(estimated),
			">W…ni · "+shut.Number+" · 67 tahun, perempuan")
		o.SeeNone(page, "Jl. Waru", linkTo(shut), "Jl. Randu", hidden.Number, string(hidden.ID))
		isEachOnce := len(covered) == 2 && covered[exact.ID] == 1 && covered[estimated.ID] == 1
		if page.StatusCode != status || !isEachOnce {
			t.Errorf("status %d, want %d; audited %v", page.StatusCode, status, covered)
		}
	}
	for _, path := range []string{"", "/baris", "/baris?keadaan=undecided"} {
		page, covered := o.audited(func() webtest.Answer { return o.Get(pathOf(u) + path) })
		if page.Has("Kemuning") || len(covered) > 0 {
			t.Errorf("the page %q shows or audits cases: %v", path, covered)
		}
	}

	// The rows may be about any of the namesakes, so they close once one of them has become confidential.
	o.Rewrite(exact, makeConfidential)
	page := shown()
	o.See(page, "mungkin tentang orang yang kasusnya rahasia")
	o.SeeNone(page, "Dukuh Tegal", "Jl. Kemuning", exact.Number, string(exact.ID))
}

const registerHeadings = "No. Induk;Nama;L/P;Tgl Masuk;Keterangan\n"

func registerRows(numbers string, names ...string) (rows string) {
	for i, name := range names {
		rows += fmt.Sprintf("%03d/%s;%s;L;2025-03-20;\n", 11+i, numbers, name)
	}
	return rows
}

var tags = regexp.MustCompile(`(\s*<[^>]*>\s*)+`)

// textOf returns a page with one space in place of its tags.
func textOf(page webtest.Answer) webtest.Answer {
	page.HTML = "<main" + tags.ReplaceAllString(webtest.Between(page.HTML, "<main", "</main>"), " ") + "</main>"
	return page
}

func TestThePreviewDoubtsOnlyUnclearRows(t *testing.T) {
	t.Parallel()
	o := newImportOffice(t)
	known := registerRows("A", "Legiman", "Tukiran", "Sardjono", "Wagiyo")
	first := o.check(registerHeadings + known)
	o.See(o.Get(pathOf(first)), "menghitung 4 orang")
	rows, err := o.imports.Rows(t.Context(), webtest.Supervisor, o.run(first, importexport.RunChoice{}).ID, "", "", 0)
	o.OK(err)
	moved, err := o.Cases.Get(t.Context(), webtest.Supervisor, rows.Items[3].Case)
	o.OK(err)
	o.Rewrite(moved.Case, func(c *domain.Case) { c.Unit = "lansia" })
	o.OpenCase(domain.NotUrgent, webtest.Named("Darmaji"))

	u := o.check(registerHeadings + strings.Replace(known, "20;", "20;suka berkebun", 1) + registerRows("B", "Darmaji", "Yusak"))
	preview := textOf(o.Get(pathOf(u)))
	o.See(preview, "1 baris dapat dimasukkan, dan 1 baris ditunda", "Juga 1 yang mungkin sudah terdaftar", "Periksa dulu: 1 baris",
		"Mungkin sudah terdaftar 1", "Sudah terdaftar 4", "dengan hal baru: 1 baris", "2 tidak berubah", "sudah diserahkan: 1.")
	o.SeeNone(preview, "menghitung", "Sebagian besar baris")

	const twin = "Lihat kasus yang mungkin sama"
	undecided, sure := o.Get(pathOf(u)+"/baris?keadaan=undecided"), o.Get(pathOf(u)+"/baris?keadaan=known")
	o.See(undecided, "Darmaji", twin)
	o.SeeNone(undecided, "Legiman")
	o.See(sure, "Legiman", `href="/kasus/`+string(rows.Items[0].Case)+`"`)
	o.SeeNone(sure, "Darmaji", twin)
	o.See(o.Get(pathOf(u)+"/baris?keadaan=double"), "Darmaji", "Legiman")

	done := textOf(o.Get(pathOf(o.run(u, importexport.RunChoice{Doubles: true}))))
	o.See(done, "2 Dimasukkan", "4 Sudah terdaftar")
	o.SeeNone(done, "Mungkin sudah terdaftar", "menghitung")
}

func TestThePreviewAdvisesOnARenumberedRegister(t *testing.T) {
	t.Parallel()
	o := newImportOffice(t)
	names := []string{"Legiman", "Tukiran", "Sardjono"}
	o.run(o.check(registerHeadings+registerRows("A", names...)), importexport.RunChoice{})
	u := o.check(registerHeadings + registerRows("B", names...))
	o.See(o.Get(pathOf(u)), "3 baris ditunda", "jadikan kolom “A: No. Induk” catatan")
	u.Targets[0] = "note"
	advised := textOf(o.Get(pathOf(o.dryRun(u))))
	o.See(advised, "Sudah terdaftar 3")
	o.SeeNone(advised, "Sebagian besar baris", "ditunda")
}
