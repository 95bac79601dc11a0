package main

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"serasi/node/nodetest"
)

func TestTheCounterOnTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	common := []string{"--no-input", "--lang", "en", "--url", b.URL(), "--token-file", tokenOf(t, b, "supervisor"), "counter"}
	expect := func(line, pattern string) string {
		t.Helper()
		var out bytes.Buffer
		code := run(t.Context(), append(common, strings.Fields(line)...), strings.NewReader(""), &out, &out)
		found := regexp.MustCompile(pattern).FindString(out.String())
		if code != exitGood || found == "" {
			t.Fatalf("counter %s: exit code %d, want %s in:\n%s", line, code, pattern, &out)
		}
		return found
	}
	expect("desk F --name Kruk --place Bengkel", "Bengkel")
	expect("desk F --wait-minutes 5", "Kruk")
	id := expect("ticket --need kruk --name Darmi --age 74", `\S+-A001`)
	expect("move "+id+" F", "waiting")
	expect("queue", `Bengkel.*A 01`)
	expect("call F", "called")
	expect("end "+id+" referred --to Puskesmas", "referred")
	expect("show "+id, `(?s)Darmi.*Puskesmas`)
	expect("register "+id, `SRK-\d{4}-00001`)
	expect("list --state referred", id)
	expect("list --csv", `A 01.*Kruk.*referred`)
	expect("month "+id[:7], `Kruk +1/1 +1/1`)
}
