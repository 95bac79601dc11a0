package browser_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
	"serasi/node/office/report"
	"serasi/node/platform/recoverykey"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{{name: "cases without a unit", as: "head", path: "/unit-kerja", says: "Kasus rahasia tetap memerlukan izin"}})

// pilotRegister has no clusters, and says in four ways that somebody is still here. It takes a past and a future day.
const pilotRegister = `BUKU INDUK PENERIMA MANFAAT
No;No Induk;Nama;L/P;Kategori;Tgl Masuk;Tgl Keluar;Pekerja sosial
1;017/PM/2025;Sastro Rekaan;L;Lansia Terlantar;%[1]s;;Sri Rekaan
2;018/PM/2025;Tuminah Rekaan;P;Lansia Terlantar;%[1]s;masih;Sri Rekaan
3;019/PM/2025;Wagiman Rekaan;L;Gelandangan;%[1]s;%[2]s;Sri Rekaan
4;020/PM/2025;Yanti Rekaan;P;Korban NAPZA;%[1]s;-;Sri Rekaan
`

// A firstBalai does what deploy/guide/manual/pilot.md says, and fills in nothing else.
type firstBalai struct {
	*nodetest.Balai
	t       *testing.T
	cluster *nodetest.Cluster
	head    *tab
	month   report.Month
	cases   map[string]string // addresses by the first name
}

func TestThePilotPageFromFirstStepToLast(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "TMG")
	b := &firstBalai{Balai: c.Of("TMG"), t: t, cluster: c}
	b.head = open(t, b.Balai)
	// All work falls into one month, also if the test starts just before midnight on its last day.
	b.month = report.MonthOf(time.Now().In(jakarta)).Add(1)
	start, end := b.month.Bounds(jakarta)
	b.SetClock(time.Until(start.Add(9 * time.Hour)))

	b.setUpHead()
	b.createAccounts()
	b.enterSettings()
	b.grantAllGroups()
	b.importRegister()
	b.supervisorOpensCases()
	b.workerGivesAidAndRefers()
	b.SetClock(time.Until(end.Add(9 * time.Hour)))
	b.signFirstReport()
	b.leaveWithData()
}

func (b *firstBalai) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// confirm has the head confirm what the IT admin asked for, and returns the code for the account's owner.
func (b *firstBalai) confirm() (code string) {
	b.t.Helper()
	b.head.visit("/penegasan")
	b.head.followLink(`main button[name=jawab][value=ya]`)
	b.head.proveAgain()
	b.head.must(`document.querySelector('main code')?.textContent ?? ''`, &code)
	return code
}

func (b *firstBalai) account(login string) client.User {
	b.t.Helper()
	all, err := b.SignIn("admin").ListUsers(b.t.Context())
	b.must(err)
	i := slices.IndexFunc(all.Items, func(u client.User) bool { return u.Login == login })
	if i < 0 {
		b.t.Fatalf("there is no account %s", login)
	}
	return all.Items[i]
}

func (b *firstBalai) setUpHead() {
	head := b.account("head")
	_, err := b.SignIn("admin").ChangeUser(b.t.Context(), head.ID, head.Version, client.UserPatch{Unit: new("")}) // as setup leaves it
	b.must(err)
	b.SignInAgain("admin", "read", "node")
	b.SignInAgain("head", "read", "write", "stepup")
	l, second := link(b.t, b.Balai, "head")
	b.head.visit("/awal#" + l.Code)
	b.head.waitFor("the page behind the link", "!!document.getElementById('f-first')")
	b.head.fill("second", second)
	b.head.fill("password", nodetest.Password)
	b.head.fill("again", nodetest.Password)
	b.head.submit()
	b.head.see("Hari ini", "Uji head")

	recipient, _, err := recoverykey.New()
	b.must(err)
	key, err := b.SignIn("admin").SetBackupKey(b.t.Context(), client.SetBackupKeyInput{Recipient: recipient})
	if err != nil || !key.Waits {
		b.t.Fatalf("the recovery key does not wait for the head: %v", err)
	}
	b.confirm()
}

func (b *firstBalai) createAccounts() {
	admin := open(b.t, b.Balai)
	admin.signIn("admin")
	admin.visit("/pengguna/baru")
	admin.fill("name", "Sri Rekaan")
	admin.fill("login", "sri")
	admin.pick("roles", string(domain.Worker))
	admin.fill("password", nodetest.Password)
	admin.submit()
	admin.visit("/pengguna/baru")
	admin.fill("name", "Tuti Rekaan")
	admin.fill("login", "tuti")
	admin.pick("roles", string(domain.Supervisor))
	admin.submit()
	second := b.confirm()
	l, err := b.SignIn("admin").LinkUser(b.t.Context(), b.account("tuti").ID)
	b.must(err)
	_, err = b.As("").ClaimLink(b.t.Context(), client.ClaimLinkInput{Code: l.Code, Second: second, Password: nodetest.Password})
	b.must(err)
}

func (b *firstBalai) openSetting(words string) {
	b.t.Helper()
	b.head.visit("/pengaturan")
	b.head.click(words)
}

func (b *firstBalai) enterSettings() {
	b.openSetting("Profil dan layanan")
	b.head.submit()
	b.head.see("Tersimpan")
	b.openSetting("Asrama")
	b.head.fill("name", "Melati")
	b.head.fill("beds", "A / 1")
	b.head.submit()
	b.head.see("Melati")
	b.openSetting("Kop dan nomor surat")
	b.head.see("Kop surat")
}

func (b *firstBalai) grantAllGroups() {
	b.openSetting("Izin kasus rahasia")
	head := b.account("head").ID
	for _, group := range domain.ConfidentialityGroups {
		b.head.fill("user", head)
		b.head.pick("group", string(group))
		b.head.date("until", b.Now().AddDate(0, 0, 80))
		b.head.fill("why", "memimpin uji coba di balai ini")
		b.head.submit()
		b.head.proveAgain()
		b.head.lacks("Ada yang perlu diperbaiki")
	}
}

func (b *firstBalai) importRegister() {
	file := filepath.Join(b.t.TempDir(), "buku-induk.csv")
	came, plannedEnd := b.Now().AddDate(0, 0, -200), b.Now().AddDate(0, 0, 100)
	b.must(os.WriteFile(file, fmt.Appendf(nil, pilotRegister, came.Format(time.DateOnly), plannedEnd.Format(time.DateOnly)), 0o600))
	b.openSetting("Impor")
	b.head.do(chromedp.SetUploadFiles(`input[type=file]`, []string{file}))
	b.head.click("Unggah")
	b.head.see("sudah dilayani balai?")
	b.head.click("Periksa semua baris")
	page := "/impor/" + b.head.part(2)
	b.head.reads(b.cluster, page, "menghitung 4 orang")
	b.head.click("Buka 4 kasus")
	b.head.proveAgain()
	b.head.reads(b.cluster, page, "Urungkan impor ini")

	all, err := b.SignIn("head").ListCases(b.t.Context(), client.ListCasesQuery{})
	b.must(err)
	b.cases = map[string]string{}
	for _, card := range all.Items {
		b.cases[strings.TrimSuffix(card.Name, " Rekaan")] = "/kasus/" + card.ID
	}
	if len(b.cases) != 4 {
		b.t.Fatalf("the head finds %v", b.cases)
	}
}

func (b *firstBalai) supervisorOpensCases() {
	p := open(b.t, b.Balai)
	p.signIn("tuti")
	p.visit("/kasus")
	p.see("Sastro Rekaan", "Tuminah Rekaan", "Wagiman Rekaan")
	p.lacks("Yanti")
	for _, name := range []string{"Sastro", "Tuminah", "Wagiman"} {
		p.visit(b.cases[name])
		p.see(name + " Rekaan")
	}
	p.visit(b.cases["Yanti"])
	p.see("Tidak ditemukan")
	p.visit("/kasus")
	p.search("018/PM/2025")
	p.see("Tuminah Rekaan")
	p.lacks("Sastro")
	p.search("020/PM/2025")
	p.lacks("Yanti")
}

func (b *firstBalai) workerGivesAidAndRefers() {
	p := open(b.t, b.Balai)
	p.signIn("sri")
	p.visit(b.cases["Sastro"] + "/layanan/baru")
	p.fill("component", "K1")
	p.fill("activity", "Alas tidur")
	p.fill("base", "residensial")
	p.fill("item", "Kasur")
	p.fill("value", "650.000")
	p.submit()
	p.see("Tersimpan", "Kasur")

	p.visit(b.cases["Wagiman"] + "/terminasi")
	p.fill("reason", domain.EndedReferred)
	p.fill("outcome", "tercapai")
	p.fill("destination", "Panti Contoh, surat 12/2026")
	p.submit()
	p.see("Dirujuk", "Panti Contoh")
}

func (b *firstBalai) signFirstReport() {
	b.head.forget()
	b.head.signIn("head")
	page := "/laporan/" + string(b.month)
	b.head.visit(page)
	b.head.click("Isi angka")
	b.head.fill("values.budget", "80")
	b.head.click("Simpan ke laporan")
	b.head.visit(page)
	b.head.click("Tanda tangani")
	b.head.submit()
	b.head.proveAgain()
	b.head.see("Ditandatangani oleh", "Unduh Excel")

	var r report.Report
	request := client.Request{Method: http.MethodGet, Path: client.Prefix + "/reports/" + string(b.month)}
	b.must(b.SignIn("head").Do(b.t.Context(), request, &r))
	for code, want := range map[string]float64{"open": 4, "in": 0, "out.referred": 1, "close": 3} {
		if got := r.Figure(code).Value; got != want {
			b.t.Errorf("the report has %v for %s, want %v", got, code, want)
		}
	}
	clusters := map[string]int{}
	for _, row := range r.Breakdowns[slices.Index(report.Breakdowns, report.ByCluster)].Rows {
		clusters[row.Group] = row.Opening
	}
	if clusters["lansia"] != 2 || clusters["rentan"] == 0 || clusters[""] != 0 {
		b.t.Errorf("the report has the clusters %v", clusters)
	}
}

// leaveWithData makes the calls of "serasi case export" and "serasi case archive".
func (b *firstBalai) leaveWithData() {
	head := b.SignIn("head")
	workbook, err := client.ReadAll(head.ExportCases(b.t.Context(), client.CaseExportInput{}))
	b.must(err)
	book, err := sheet.Read(workbook)
	b.must(err)
	cells := fmt.Sprint(book.Sheets)
	for _, want := range []string{"Yanti Rekaan", "018/PM/2025", "Vulnerable groups", "Kasur", "650000"} {
		if !strings.Contains(cells, want) {
			b.t.Errorf("the export lacks %q: %s", want, cells)
		}
	}
	for name, address := range b.cases {
		packed, err := client.ReadAll(head.ArchiveCase(b.t.Context(), filepath.Base(address), client.ArchiveCaseInput{Kind: "whole"}))
		b.must(err)
		archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
		b.must(err)
		page, err := fs.ReadFile(archive, "index.html")
		if err != nil || !bytes.Contains(page, []byte(name)) || !bytes.Contains(page, []byte("/PM/2025")) {
			b.t.Errorf("the archive of %s lacks the name or the former number: %v", name, err)
		}
	}
}
