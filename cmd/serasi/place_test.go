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

// SRK is behind a router. Two balai say yes; it offers to one, and the other is told.
func TestAPlaceIsFoundFromTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "MGL", "SRK", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	c.Shut("SRK")
	tokens := map[string]string{}
	do := func(b *nodetest.Balai, login, line string) (int, string) {
		if tokens[b.Code+login] == "" {
			tokens[b.Code+login] = "token-" + b.Code + login
			os.Rename(tokenOf(t, b, login), tokens[b.Code+login])
		}
		var out bytes.Buffer
		args := append([]string{"--plain", "--url", b.URL(), "--token-file", tokens[b.Code+login]}, strings.Fields(line)...)
		return run(t.Context(), args, strings.NewReader(""), &out, &out), out.String()
	}
	until := func(b *nodetest.Balai, line, pattern string) (found string) {
		t.Helper()
		c.WaitFor(b.Code+": "+line+" to say "+pattern, func() bool {
			_, said := do(b, "worker", line)
			found = regexp.MustCompile(pattern).FindString(said)
			return found != ""
		})
		return found
	}
	must := func(b *nodetest.Balai, login, line string, code int, says string) {
		t.Helper()
		if got, said := do(b, login, line); got != code || !strings.Contains(said, says) {
			t.Fatalf("%s: exit code %d\n%s", line, got, said)
		}
	}
	person := srk.Open("Paimin", map[string]any{"need": "kursi roda"}).ID
	id := string(person)
	must(srk, "worker", "place ask "+id+" MGL GWA", exit.OK, "GWA")
	must(srk, "head", "place offer "+id+" MGL", exit.Usage, "has not said that it has a place")
	for _, b := range []*nodetest.Balai{mgl, gwa} {
		question := until(b, "place heard", `[0-9a-f]{32}`)
		must(b, "worker", "place answer "+question+" place --hours 999", exit.Usage, "--hours")
		must(b, "worker", "place answer "+question+" place --hours 24", exit.OK, "place")
		until(srk, "place list "+id, b.Code+`\tplace\t\S+\t\d{4}-`)
	}
	offer := "place offer " + id + " MGL --wanted asrama"
	must(srk, "head", offer, exit.Usage, "there is no consent")
	srk.Consent(person, map[string]any{"scope": "sharing", "recipient": "MGL", "purpose": "rujukan", "how": "written", "givenBy": "person"})
	must(srk, "worker", offer+" --ask-head", exit.OK, "It waits for the head")
	must(srk, "head", offer, exit.OK, "kursi roda")
	until(gwa, "place heard", "no longer needed")
	until(mgl, "place heard", "offered here")
	until(srk, "place list "+id, `GWA\t.*told that the place is free`)
	var notices struct{ Items []struct{ Kind string } }
	if gwa.Must("worker", "GET", "/notices", nil, &notices); len(notices.Items) != 1 || notices.Items[0].Kind != "place free" {
		t.Errorf("whoever said yes at GWA is told %+v", notices)
	}
}
