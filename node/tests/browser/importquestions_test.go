package browser_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestAnImportAsksOnceInTheBrowser(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	file := filepath.Join(t.TempDir(), "daftar.csv")
	if err := os.WriteFile(file, []byte(doubtfulFile), 0o600); err != nil {
		t.Fatal(err)
	}
	head := open(t, nodetest.Start(t, nil, "SRK").Of("SRK"))
	head.signIn("head")
	upload := func() {
		head.visit("/impor")
		head.do(chromedp.SetUploadFiles(`input[type=file]`, []string{file}))
		head.submit()
	}
	upload()
	head.see("B (Alamat Kos) hanya dikenali sebagian", "Jl. Satu 1 · Jl. Dua 2 · Jl. Tiga 3", "menyebut HIV, NAPZA")
	for _, answer := range []string{"address", "D", "yes"} {
		head.must(`(document.querySelector('input[type=radio][value="`+answer+`"]').checked = true)`, nil)
	}
	head.submit()
	head.see("3 baris dapat dimasukkan")
	head.click("Semua baris")
	head.see("Tanggal lahir", "Dirahasiakan", "Alamat KTP")
	if row := strings.Join(strings.Fields(head.textOf("main tbody tr")), " "); !strings.Contains(row, "18 Agustus 1991 HIV Solo Jl. Satu 1") {
		t.Errorf("the first row reads %q", row)
	}
	upload()
	head.see("Dijawab seperti pada impor sebelumnya", "lahir 18 Agustus 1991")
	head.quiet()
}
