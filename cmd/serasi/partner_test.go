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

func TestALetterOfAPartnerAtTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	if err := os.WriteFile("a.pdf", []byte("%PDF-1.4"), 0o600); err != nil {
		t.Fatal(err)
	}
	known := b.Open("Paimin", nil)
	asWorker := " --token-file " + tokenOf(t, b, "worker")
	before, id := []string{"--lang", "en", "--url", b.URL(), "--token-file", tokenOf(t, b, "head")}, ""
	for _, step := range [][2]string{
		{"partner add --name Kasih --kind lks --person kepala:Sri:0811", "M00001"},
		{"partner change M00001 --grade B --agreement 12/2026:2026-01-01:2099-01-01", "Sri"},
		{"partner lks", "Kasih"},
		{"partner list", "M00001"},
		{"partner list --csv", "2099-01-01"},
		{"partner attach M00001 a.pdf --title 12/2026", "12/2026"},
		{"partner scan M00001 ID", "%PDF-1.4"},
		{"partner scans M00001", "12/2026"},
		{"partner detach M00001 ID", ""},
		{"partner enter M00001 460/17/DS --name Wagiman --need tongkat", "answer"},
		{"partner sent --filter owed", "460/17/DS"},
		{"partner accept ID --agrees person" + asWorker, "news"},
		{"partner write ID Senin", "Senin"},
		{"partner settle ID", "accepted"},
		{"case find 460/17/DS", "Wagiman"},
		{"partner enter M00001 18 --need PKH --bidang jaminan --recommends", "answer"},
		{"partner accept ID --known " + string(known.ID) + asWorker, known.Number},
		{"partner sent --csv", "460/17/DS"},
		{"partner invite M00001 endah --name Endah --role staf", "/meja/awal#"},
		{"partner disable ID", "closed"},
		{"partner accounts M00001", "closed"},
		{"partner accounts M00001 --csv", "Not set up"},
	} {
		var out bytes.Buffer
		args := append(before, strings.Fields(strings.Replace(step[0], " ID", " "+id, 1))...)
		if code := run(t.Context(), args, strings.NewReader(""), &out, &out); code != exit.OK || !strings.Contains(out.String(), step[1]) {
			t.Fatalf("%s ended with %d:\n%s", step[0], code, &out)
		}
		id = regexp.MustCompile(`[0-9a-f]{32,}`).FindString(out.String())
	}
}
