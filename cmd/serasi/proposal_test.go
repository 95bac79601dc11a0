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

// The office fills in the list that it got. Whoever is erased leaves that list, and the others stay.
func TestProposalFromTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	b.Must("head", "POST", "/partners", map[string]string{"name": "Dinsos", "kind": "dinsos"}, nil)
	b.Open("Paimin", nil)
	gone := string(b.Open("Wagiyem", nil).ID)
	tokens := map[string]string{}
	do := func(login, line, want string) string {
		t.Helper()
		if tokens[login] == "" {
			tokens[login] = tokenOf(t, b, login)
		}
		var out bytes.Buffer
		args := append([]string{"--lang", "en", "--yes", "--url", b.URL(), "--token-file", tokens[login]}, strings.Fields(line)...)
		if code := run(t.Context(), args, strings.NewReader(""), &out, &out); want == "" && code != exit.OK || !strings.Contains(out.String(), want) {
			t.Fatalf("%s: exit code %d\n%s", line, code, &out)
		}
		return out.String()
	}
	save := func(name, content string) {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	idIn := regexp.MustCompile(`[0-9a-f]{32}`).FindString
	do("head", "own programme Jamkesda", "Jamkesda")
	do("head", "own law Perda-9 --title Disabilitas --from 2020-01-01", "Disabilitas")
	const add = "proposal add Paimin Wagiyem --programme Jamkesda --partner M00001"
	do("worker", add, "no consent")
	id := idIn(do("worker", add+" --basis contract --basis-why perjanjian", ""))
	do("head", "proposal sign "+id, "Waits for an answer")
	save("a.csv", strings.ReplaceAll(do("head", "proposal annex "+id, "Wagiyem"), "Jamkesda;", "Jamkesda;disetujui"))
	imported := idIn(do("supervisor", "import run a.csv --kind programmes", "2 imported"))
	do("worker", "proposal list --state done", id)
	do("supervisor", "import undo "+imported, "")
	do("worker", "proposal answer "+id+" Paimin --answer refused", "")
	do("worker", "proposal list --csv", "Refused")

	do("worker", "case close Wagiyem --reason lainnya", "")
	do("head", "proposal annex "+id, "Wagiyem")
	var erasure struct{ ID string }
	b.Must("head", "POST", "/cases/"+gone+"/erasure", map[string]string{"reason": "masa simpan habis", "letter": "1"}, &erasure)
	do("dpo", "erasure confirm "+erasure.ID, "")
	if left := do("head", "proposal annex "+id, "Paimin") + do("head", "proposal show "+id, "Paimin"); strings.Contains(left, "Wagiyem") {
		t.Errorf("after the erasure: %s", left)
	}

	const label = `{"id":"Uji","en":"Test"}`
	save("f.json", `{"code":"F20","from":"2020-01-01","title":`+label+`,"sections":[{"key":"uji","title":`+label+
		`,"fields":[{"key":"uji","kind":"text","label":`+label+`}]}]}`)
	do("head", "own form f.json -o json", `"version": 1`)
	do("head", "own form f.json -o json", `"version": 2`)
	save("f.json", "{\n\"code\" \"F20\"}")
	do("head", "own form f.json", "line 2")
}
