package main

import (
	"bytes"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
	"serasi/node/tests/nodetest"
)

func TestTheCounterOnTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	nodetest.AvoidMidnight(30 * time.Second)
	common := []string{"--no-input", "--lang", "en", "--url", b.URL(), "--token-file", tokenOf(t, b, "supervisor"), "counter"}
	expect := func(line, pattern string) string {
		t.Helper()
		var out bytes.Buffer
		code := run(t.Context(), append(common, strings.Fields(line)...), strings.NewReader(""), &out, &out)
		found := regexp.MustCompile(pattern).FindString(out.String())
		if code != exit.OK || found == "" {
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
	expect("end "+id+" referred --to Puskesmas --rating 4", "referred")
	expect("show "+id, `(?s)Darmi.*Puskesmas`)
	number := expect("register "+id, `SRK-\d{4}-00001`)
	expect("list --state referred", id)
	expect("list --csv", `A 01.*Kruk.*referred`)
	expect("month "+id[:7], `Kruk +1/1 +1/1`)
	again := expect("ticket --need kontrol", `\S+-A002`)
	expect("attach "+again+" "+number, number)
	expect("show "+again, `[0-9a-f]{32}`)

	c := b.As("supervisor")
	asked, err := c.TakeDownPublicRequest(t.Context(), client.Submission{Need: "kursi roda"})
	if err == nil {
		_, err = c.ReplyToPublicRequest(t.Context(), asked.ID, 1, client.WriteBack{Appointment: client.Appointment{Day: id[:10], Time: "23:59"}})
	}
	if err != nil {
		t.Fatal(err)
	}
	expect("expected", asked.Number)
	expect("arrived "+asked.Number, "A 03")
}
