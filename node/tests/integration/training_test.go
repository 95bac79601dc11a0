package integration_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// trainee is a browser that sends forms with the number of the page that it saw last.
type trainee struct {
	*bench
	who    *person
	number string
}

var formNumber = regexp.MustCompile(`name="_nomor" value="([^"]+)"`)

// updatesOf returns the address at which an open page asks whether its user is still signed in.
func updatesOf(page string) string {
	return strings.ReplaceAll(regexp.MustCompile(`data-live="([^"]+)"`).FindStringSubmatch(page)[1], "&amp;", "&")
}

// browse opens a page, or sends fields to it, and wants a status and some words in the answer.
func (x *trainee) browse(path string, status int, words string, fields ...string) string {
	x.t.Helper()
	method, form := http.MethodGet, url.Values{}
	for i := 0; i < len(fields); i += 2 {
		method, form["_nomor"] = http.MethodPost, []string{x.number}
		form.Set(fields[i], fields[i+1])
	}
	got, text := x.send(x.who, x.who.browser, "", method, path, form.Encode(), "application/x-www-form-urlencoded")
	if got != status || !strings.Contains(text, words) {
		x.t.Fatalf("%s %s: %d, want %d and %q:\n%s", method, path, got, status, words, text)
	}
	if m := formNumber.FindStringSubmatch(text); m != nil {
		x.number = m[1]
	}
	return text
}

func TestTrainingStaysApartFromTheRealBalai(t *testing.T) {
	virtual.Test(t, testTrainingStaysApartFromTheRealBalai)
}

func testTrainingStaysApartFromTheRealBalai(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	actual := "/kasus/" + string(b.Open("Paimin Nyata", nil).ID)
	w := &bench{t: t, b: b}
	x := &trainee{bench: w, who: w.enter("admin", domain.AdminIT, access.NoRelation)}
	x.browse("/latihan/peran", 409, "mati", "role", "kepala balai")
	x.browse("/latihan", 200, "dinyalakan", "langkah", "on")
	x.browse("/latihan/peran", 404, "", "role", "admin it")
	realForm, events := x.number, len(b.Events())
	realTab := updatesOf(x.browse("/latihan", 200, ""))

	x.browse("/latihan/peran", 200, "Sumi Rekaan", "role", "kepala balai")
	x.browse(actual, 404, `class="practice"`)
	id := regexp.MustCompile(`/kasus/(\w{32})`).FindStringSubmatch(x.browse("/kasus", 200, "Rekaan"))[1]
	x.everyPageIsMarked(id)
	x.browse("/kasus/"+id+"/rujuk/mitra", 200, "RSUD Latihan",
		"partner", "M00001", "reason", "demam", "wanted", "periksa", "basis", "vital interest", "basisWhy", "darurat")
	x.browse("/ekspedisi", 200, "1/LATIHAN/")
	file, err := x.who.browser.Get(b.URL() + "/surat/agenda.csv")
	if err != nil || file.Body.Close() != nil || !strings.Contains(file.Header.Get("Content-Disposition"), "LATIHAN-") {
		t.Errorf("a download is not marked: %v, %v", file, err)
	}
	day := x.browse("/latihan/peran", 200, "Mbah Karto Rekaan", "role", "perawat")
	brief := regexp.MustCompile(`/dampingan/\w{32}`).FindString(day)
	x.browse(brief, 200, "Tensi Rekaan", "text", "Tensi Rekaan")
	if found := b.LeaksInFolder("Mbah Karto Rekaan", "Tensi Rekaan"); len(found) > 0 {
		t.Errorf("readable on the disk: %v", found)
	}

	// Tabs that stayed open while the browser changed sides.
	x.browse(realTab, 200, `"open"`)
	x.browse(updatesOf(day), 200, `"open"`)
	practiceForm := x.number
	x.number = realForm
	x.browse(brief, 409, "pekerjaan sungguhan", "text", "catatan nyata")
	x.browse("/latihan/peran", 200, "semua data sungguhan", "role", "")
	x.number = practiceForm
	x.browse("/draf", 409, "dari latihan", "_draf", "kasus baru", "name", "Budi Rekaan")
	kept := url.Values{"_nomor": {practiceForm}, "_draf": {"kasus baru"}, "name": {"Budi Rekaan"}}
	x.browse("/masuk", 200, "", "login", "admin", "password", nodetest.Password, "_isi", kept.Encode())

	x.browse("/latihan", 200, "kembali ke awal", "langkah", "reset")
	x.browse("/latihan/peran", 200, "Mbah Karto Rekaan", "role", "perawat")
	x.browse(brief, 404, "")
	b.Must("head", http.MethodPut, "/training", map[string]bool{"on": false}, nil)
	x.browse("/kasus/baru", 200, "Latihan sudah berakhir")
	x.browse(updatesOf(day), 200, `"open"`)
	if len(b.Cases()) != 1 || len(b.Events()) != events {
		t.Errorf("the real balai has %d cases and %d new events", len(b.Cases()), len(b.Events())-events)
	}
	c.Check()
	b.Stop()
	b.Inside(func(tx domain.Tx) (err error) { // reports, alerts and backups are made from this database alone
		for _, name := range []table.Name{table.Persons, table.Notes, table.Tasks, table.Drafts, table.Sessions, table.Users} {
			err = errors.Join(err, tx.All(name, func(_, _ string, decode func(any) error) (bool, error) {
				var row json.RawMessage
				err := decode(&row)
				if strings.Contains(string(row), "Rekaan") {
					t.Errorf("the real table %q holds %s", name, row)
				}
				return true, err
			}))
		}
		return err
	})
}

func (x *trainee) everyPageIsMarked(id string) {
	for _, endpoint := range x.pageEndpoints() {
		if endpoint.method != http.MethodGet || ownAccountPage.MatchString(endpoint.path) {
			continue
		}
		status, text := x.send(x.who, x.who.browser, "", endpoint.method, endpoint.address(id), "", "")
		marked := strings.Contains(text, `class="practice"`) && strings.Contains(text, "LATIHAN: ")
		if status == http.StatusInternalServerError || strings.Contains(text, "<html") && !marked || strings.Contains(text, "Paimin Nyata") {
			x.t.Errorf("%s in training: status %d, marked: %v", endpoint.path, status, marked)
		}
	}
}

var ownAccountPage = regexp.MustCompile(`^/(akun|masuk|keluar|awal|tutup|tampilan)`)
