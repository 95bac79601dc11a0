package browser_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{{name: "earlier imports, none", as: "head", path: "/impor/lama", says: "Tidak ada impor yang perlu diperbaiki"}})

// registerOf600 has 600 current and 30 former clients. One worker goes by a nickname, and one region may be two.
func registerOf600(t *testing.T, workers []string) (path string) {
	t.Helper()
	var file strings.Builder
	file.WriteString("DAFTAR PENERIMA MANFAAT\nNo;Nama;L/P;Tgl Masuk;Tgl Keluar;Desa;Kabupaten;Pekerja sosial\n")
	daysAgo := func(n int) string { return time.Now().AddDate(0, 0, -n).Format(time.DateOnly) }
	for i := range 630 {
		left, worker := "", strings.Replace("Uji "+workers[i%10], "Uji sri", "Bu Sri", 1)
		if i >= 600 {
			left = daysAgo(40)
		}
		region := []string{"Cilacap", "KAB. TEMANGGUNG", "Magelang"}[i%3]
		fmt.Fprintf(&file, "%d;Rekaan %ca%co;P;%s;%s;Karangmangu;%s;%s\n", i+1, 'A'+i/26, 'a'+i%26, daysAgo(45+i), left, region, worker)
	}
	path = filepath.Join(t.TempDir(), "daftar.csv")
	if err := os.WriteFile(path, []byte(file.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestABalaiMovesInWith600Clients(t *testing.T) {
	long.Test(t)
	needBrowser(t)
	tmg := nodetest.Start(t, nil, "TMG").Of("TMG")
	logins, accounts := strings.Fields("sri ani budi citra dedi eka fajar gita hadi indah"), map[string]domain.UserID{}
	for _, login := range logins {
		accounts[login] = tmg.Hire(login, domain.Worker, "read")
	}
	head := open(t, tmg)
	head.signIn("head")
	head.visit("/impor")
	head.do(chromedp.SetUploadFiles(`input[type=file]`, []string{registerOf600(t, logins)}))
	head.clicks += 2 + 3 // to reach this page through the settings, and in the browser's file dialog
	head.submit()
	head.see("sudah dilayani balai?", "“Bu Sri”", "“Magelang”")
	head.fill("answers.0", string(accounts["sri"]))
	head.pick("answers.1", "33.08")
	head.submit()
	id := head.part(2)
	tmg.Imported(importexport.ImportID(id))
	head.visit("/impor/" + id) // as the page does by itself
	head.see("menghitung 600 orang")
	head.click("Buka 630 kasus")
	head.proveAgain()
	tmg.Imported(importexport.ImportID(id))
	t.Logf("%d clicks", head.clicks)
	if head.clicks > 20 {
		t.Errorf("%d clicks from the register to every worker having their people", head.clicks)
	}

	checkAllAreCounted(t, tmg)
	for _, login := range logins {
		tasks, err := tmg.As(login).ListTasks(t.Context(), client.ListTasksQuery{Limit: new(100)})
		if err != nil || len(tasks.Items) != 60 || tasks.Items[0].Late != 0 {
			t.Errorf("%s has the backlog of %d people, want 60 and none late; %v", login, len(tasks.Items), err)
		}
	}
	for _, login := range []string{"head", "supervisor", "sri"} {
		var tasks tasklist.TaskItems
		tmg.Must(login, "GET", "/errands", nil, &tasks)
		for _, e := range tasks.Items {
			if e.Case != "" || e.Kind == tasklist.MonthToSign {
				t.Fatalf("on the first day, %s has the task %q", login, e.Kind)
			}
		}
	}
}

func checkAllAreCounted(t *testing.T, b *nodetest.Balai) {
	t.Helper()
	r, err := b.As("head").GetReport(t.Context(), time.Now().In(jakarta).Format("2006-01"), client.GetReportQuery{})
	figures := map[string]float64{}
	for _, f := range r.Figures {
		figures[f.Code] = f.Value
	}
	if err != nil || figures["open"] != 600 || figures["in"] != 0 || figures["close"] != 600 {
		t.Errorf("the report counts %v; %v", figures, err)
	}
	if origins := fmt.Sprint(r.Breakdowns); !strings.Contains(origins, "33.08") || !strings.Contains(origins, "33.23") {
		t.Errorf("the report lacks origins: %s", origins)
	}
}
