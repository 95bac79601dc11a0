package main

import (
	"bytes"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/nodetest"
)

func TestALetterOfAPartnerAtTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Dinsos Contoh", "kind": "dinsos"}, nil)
	before, id := []string{"--lang", "en", "--url", b.URL(), "--token-file", tokenOf(t, b, "head")}, ""
	for _, step := range [][2]string{
		{"partner list", "M00001"},
		{"partner enter M00001 460/17/DS --name Wagiman --need tongkat", "answer"},
		{"partner sent --filter owed", "460/17/DS"},
		{"partner accept ID --agrees person", "news"},
		{"partner write ID Senin", "Senin"},
		{"partner settle ID", "accepted"},
		{"case find 460/17/DS", "Wagiman"},
		{"partner sent --csv", "460/17/DS"},
		{"partner invite M00001 endah --name Endah --role staf", "/meja/awal#"},
		{"partner disable ID", "closed"},
		{"partner accounts M00001", "closed"},
	} {
		var out bytes.Buffer
		args := append(strings.Fields(strings.ReplaceAll(step[0], "ID", id)), before...)
		if code := run(t.Context(), args, strings.NewReader(""), &out, &out); code != exitGood || !strings.Contains(out.String(), step[1]) {
			t.Fatalf("%s ended with %d:\n%s", step[0], code, &out)
		}
		id = regexp.MustCompile(`[0-9a-f]{32}`).FindString(out.String())
	}
}
