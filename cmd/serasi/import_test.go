package main

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
)

func TestImportFromTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	token := tokenOf(t, b, "head")
	if err := os.WriteFile("a.csv", []byte("DAFTAR\nNama;Wiyosan;JK\nSiti;08/12/1985;2\nAndi;;x\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	do := func(line, want string, cases int) string {
		t.Helper()
		var out bytes.Buffer
		args := append([]string{"--lang", "en", "--yes", "--url", b.URL(), "--token-file", token, "import"}, strings.Fields(line)...)
		code := run(t.Context(), args, strings.NewReader(""), &out, &out)
		if code != exit.OK || !strings.Contains(out.String(), want) || len(b.Cases()) != cases {
			t.Fatalf("import %s: exit code %d, %d cases\n%s", line, code, len(b.Cases()), &out)
		}
		return out.String()
	}
	do("template --kind houses", "templat.xlsx", 0)
	do("try a.csv --column Wiyosan=born --first month --word sex:2=P", "Siti, born 12 August 1985, female", 0)
	id := regexp.MustCompile(`[0-9a-f]{32}`).FindString(do("run a.csv --first month --only-ready", "1 imported", 1))
	do("list", id, 1)
	do("corrections --out b.csv "+id, "b.csv", 1)
	do("try b.csv", "0 ready, 1 marked, 0 possible duplicates", 1)
	do("undo "+id, "undone", 0)
	do("discard "+id, "", 0)
	if err := os.WriteFile("c.csv", []byte("Nama;Alamat Kos;Gol\nSiti;Jl. Satu;Wanita\nBambang;Jl. Dua;P\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	do("try c.csv", "B (Alamat Kos) is only partly known. What does it hold? [Jl. Satu | Jl. Dua]", 0)
	do("try c.csv --answer B=address --answer C=sex --answer letter-p=L", "Bambang, male, address Jl. Dua", 0)
	do("try c.csv", "2 ready, 0 marked", 0)
	do("try c.csv", "Answered from the file: --answer served=no", 0)
	do("run c.csv --answer served=yes --lead "+string(b.Worker()), "Being served: 2; left: 0; applicants: 0; without a social worker: 0", 2)
	do("try c.csv", "already registered: 2; unclear: 0", 2)
	if err := os.WriteFile("d.csv", []byte("Nama;Umur;Alamat\nBambang;40;Jl. Tiga\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	do("try d.csv", " Bambang, L, Jl. Dua\n", 2)
	do("earlier -o json", `"items": []`, 2)
	do("repair -o json", `"people": 0`, 2)
}
