package browser_test

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// openWindow is open for a page that is printed. Chromium prints no page without a window.
func openWindow(t *testing.T, b *nodetest.Balai) *tab {
	t.Helper()
	running := needBrowser(t)
	p := &tab{t: t, b: b, origin: b.URL(), whole: chromedp.FromContext(running).Browser}
	p.attach(running, chromedp.WithNewBrowserContext())
	return p
}

// printed returns the words on each sheet of the page as Chromium prints it. A5 makes short prints break too.
func (p *tab) printed(path string) []string {
	p.t.Helper()
	return p.printedOn("A5", path)
}

// halfSheet is for prints that fit on A5 even with their longest texts.
const halfSheet = "148mm 90mm"

// printedOn is printed for a size of paper in the words of CSS.
func (p *tab) printedOn(size, path string) (sheets []string) {
	p.t.Helper()
	p.visit(path)
	style := quote("@page { size: " + size + " }")
	p.must(`(s => { s.replaceSync(`+style+`); document.adoptedStyleSheets = [s]; return true })(new CSSStyleSheet)`, new(bool))
	pdf := ask(p, page.PrintToPDF, page.PrintToPDFParams{PreferCSSPageSize: new(true)}).Data
	if dir := os.Getenv("SCREENSHOTS"); dir != "" {
		p.check(os.WriteFile(filepath.Join(dir, strings.ReplaceAll(path, "/", "-")+".pdf"), pdf, 0o644))
	}
	read := exec.Command("pdftotext", "-raw", "-", "-")
	read.Stdin = bytes.NewReader(pdf)
	text, err := read.Output()
	p.check(err)
	for sheet := range strings.SplitSeq(strings.TrimSuffix(string(text), "\f"), "\f") {
		sheets = append(sheets, strings.Join(strings.Fields(sheet), " "))
	}
	return sheets
}

// wantOnSheets expects some words on each sheet that has the marker, and at least two such sheets.
func wantOnSheets(t *testing.T, what string, sheets []string, marker string, words ...string) {
	t.Helper()
	marked := 0
	for i, sheet := range sheets {
		if !strings.Contains(sheet, marker) {
			continue
		}
		marked++
		for _, word := range words {
			if !strings.Contains(sheet, word) {
				t.Errorf("%s: sheet %d of %d lacks %q: %.300s", what, i+1, len(sheets), word, sheet)
			}
		}
	}
	if marked < 2 {
		t.Errorf("%s: %d of %d sheets have %q, so no break was tried", what, marked, len(sheets), marker)
	}
}

const (
	everySheet  = ""
	herMedicine = "kaplet"
	herName     = "Ratmi Contoh"
	herAllergy  = "amoksisilin"
)

// admitWithMedicines fills a house with three residents. It returns the first, who has an allergy and 13 medicines.
func admitWithMedicines(b *nodetest.Balai) (dormitory care.Dormitory, first domain.Case) {
	beds := []care.Bed{{Room: "1", Name: "K1"}, {Room: "1", Name: "K2"}, {Room: "1", Name: "K3"}}
	b.Must("head", http.MethodPost, "/houses", map[string]any{"name": "Wisma Cempaka", "beds": beds}, &dormitory)
	today := domain.DayOf(time.Now().In(time.FixedZone("WIB", 7*3600)))
	for i, name := range []string{herName, "Yohanes Contoh", "Siti Contoh"} {
		c := b.Open(name, nil)
		at := "/cases/" + string(c.ID)
		b.Must("worker", http.MethodPost, at+"/stays", care.Admission{Bed: dormitory.Beds[i].ID, From: today}, nil)
		if i > 0 {
			b.Must("worker", http.MethodPost, at+"/medicines", tablet("Amlodipin 5 mg", "07:00"), nil)
			continue
		}
		first = c
		b.Must("worker", http.MethodPut, at+"/allergies", nodetest.At{Body: map[string]string{"to": herAllergy}}, nil)
		for medicine := range strings.FieldsSeq(`Risperidon Valproat Triheksifenidil Metformin Kaptopril Amlodipin Glimepirid
			Klozapin Simvastatin Omeprazol Fenitoin Furosemid Alopurinol`) {
			order := tablet(medicine+" 5 mg", "07:00", "13:00", "23:59")
			order.Dose = "1 " + herMedicine + ", sesudah makan"
			b.Must("worker", http.MethodPost, at+"/medicines", order, nil)
		}
	}
	return dormitory, first
}

func needPDFs(t *testing.T) {
	t.Helper()
	needBrowser(t)
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("not tried, for want of pdftotext (Debian: apt-get install poppler-utils): the sheets of a print")
	}
}

func TestEveryPrintedSheetNamesItsPerson(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needPDFs(t)
	nodetest.AvoidMidnight(5 * time.Minute)
	cluster := startChecked(t, "SRK", "BTR")
	b := cluster.Of("SRK")
	dormitory, c := admitWithMedicines(b)
	worker, head := openWindow(t, b), openWindow(t, b)
	worker.signIn("worker")
	head.signIn("head")
	at := "/kasus/" + string(c.ID)
	for _, path := range []string{"/wisma/" + string(dormitory.ID) + "/kartu-obat", "/wisma/" + string(dormitory.ID) + "/cetak"} {
		wantOnSheets(t, path, worker.printed(path), herMedicine, herName, herAllergy)
	}
	for _, path := range []string{at, at + "/obat", at + "/layanan", "/dampingan/" + string(c.ID) + "/obat"} {
		wantOnSheets(t, path, worker.printed(path), everySheet, herName, herAllergy)
	}
	for _, sheet := range head.printed(at + "/akses/cetak") {
		if !strings.Contains(sheet, herName) {
			t.Errorf("a sheet of who looked at the case lacks her name: %s", sheet)
		}
	}
	printProposal(t, b, head)
	printArchive(t, b, c)

	text := strings.Repeat("Perlu latihan berjalan setiap pagi bersama pendamping. ", 30)
	terms := map[string]any{"reason": text, "wanted": text, "journey": text[:900], "health": "PM alergi terhadap " + herAllergy + ". " + text}
	h := b.Offer(c.ID, "BTR", terms)
	cluster.Of("BTR").WaitStage(h.ID, "offered")
	cluster.Of("BTR").Act(h.ID, "accept", nil)
	b.WaitStage(h.ID, "accepted")
	wantOnSheets(t, "the letter", head.printed(letterOf(b, h.ID)), everySheet, herName, herAllergy)
	wantOnSheets(t, "the travel sheet", worker.printed(at+"/obat/lembar-jalan"), everySheet, herName, herAllergy)
	wantOnSheets(t, "the transfer", head.printed("/rujukan/"+string(h.ID)), everySheet, herName, herAllergy)
	wantOnSheets(t, "the driver's sheet", head.printed("/rujukan/pengantar/"+string(h.ID)), everySheet, herName)
	wantOnSheets(t, "the offers", head.printed("/rujukan/cetak?h="+string(h.ID)), "latihan berjalan", c.Number)
	wantOnSheets(t, "the custody sheet", head.printed("/tanggung-jawab/"+string(c.ID)), everySheet, c.Number)
	printConfidentialLetter(t, b, head, terms)
}

func letterOf(b *nodetest.Balai, handoff domain.HandoffID) string {
	var letters domain.Page[letter.Card]
	b.Must("head", http.MethodGet, "/letters?handoff="+string(handoff), nil, &letters)
	return "/surat/" + string(letters.Items[0].ID)
}

// printProposal expects the details of each person on the sheet that has their name.
func printProposal(t *testing.T, b *nodetest.Balai, head *tab) {
	var cases []domain.CaseID
	for n := range 9 {
		c := b.Open(fmt.Sprintf("Warga%c Usulan", 'a'+n), nil)
		b.Claim(c.ID, domain.DetailAddress, fmt.Sprintf("Jalan Alamat%c", 'a'+n), domain.Stated, "")
		cases = append(cases, c.ID)
	}
	var partner struct{ Code string }
	b.Must("head", http.MethodPost, "/partners", map[string]any{"name": "Dinas Sosial Contoh", "kind": "dinsos"}, &partner)
	var made domain.Page[struct {
		ID      string
		Version uint64
	}]
	b.Must("worker", http.MethodPost, "/proposals", map[string]any{
		"programme": "PKH", "partner": partner.Code, "cases": cases, "basis": "vital interest", "basisWhy": "tidak punya penghasilan",
	}, &made)
	proposal := made.Items[0]
	b.Must("head", http.MethodPost, "/proposals/"+proposal.ID+"/sign", nodetest.At{Version: proposal.Version, Body: map[string]any{}}, nil)
	sheets := head.printed("/usulan/" + proposal.ID + "/lampiran")
	wantOnSheets(t, "the annex of a proposal", sheets, "Jalan Alamat", "Usulan (")
	for n := range cases {
		i := slices.IndexFunc(sheets, func(sheet string) bool { return strings.Contains(sheet, fmt.Sprintf("Alamat%c", 'a'+n)) })
		if i < 0 || !strings.Contains(sheets[i], fmt.Sprintf("Warga%c", 'a'+n)) {
			t.Errorf("the address of person %d is on sheet %d, without their name", n+1, i+1)
		}
	}
}

// printConfidentialLetter expects the name on each sheet of the annex, and on none before it.
func printConfidentialLetter(t *testing.T, b *nodetest.Balai, head *tab, terms map[string]any) {
	b.GrantAllToHead()
	c := b.Open("Quratul Contoh", nil)
	b.Edit(c, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
	sheets := head.printed(letterOf(b, b.Offer(c.ID, "BTR", terms).ID))
	annex := slices.IndexFunc(sheets, func(sheet string) bool { return strings.Contains(sheet, "Lampiran surat nomor") })
	if annex < 1 {
		t.Fatalf("the annex begins on sheet %d", annex+1)
	}
	if front := strings.Join(sheets[:annex], " "); strings.Contains(front, "Quratul") || strings.Contains(front, herAllergy) {
		t.Errorf("the front of a confidential letter tells too much: %s", front)
	}
	wantOnSheets(t, "the annex of a letter", sheets[annex:], everySheet, "Quratul Contoh", herAllergy)
}
