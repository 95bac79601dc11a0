package main

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
)

// wantAtTerminal checks what a command prints for a worker who reads it on the screen.
func wantAtTerminal(t *testing.T, b *nodetest.Balai, line, want string) {
	t.Helper()
	var said screen
	args := append(strings.Fields(line), "--lang", "en", "--url", b.URL(), "--token-file", tokenOf(t, b, "worker"))
	a := newApp(args, strings.NewReader(""), &said, &said)
	a.StdoutIsTerminal = true
	a.Finish(a.Execute(t.Context()))
	if !regexp.MustCompile(want).MatchString(said.String()) {
		t.Errorf("%s does not print %q:\n%s", line, want, &said)
	}
}

func TestGoalsReferralsAndTheReportByTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK")
	b, head, worker := c.Of("SRK"), terminalAt(t, c, "SRK", "head"), terminalAt(t, c, "SRK", "worker")
	b.Open("Rizal", nil)
	const goal = "case goal Rizal --problem kaki --activity latihan --component K4a --base harian --from 2098-01-01 --until 2098-06-01"
	worker(goal+" --aim berdiri --kind habilitasi", "berdiri +habilitasi")
	worker(goal+" --aim berjalan", "(?s)berdiri.*berjalan")

	b.Must("head", http.MethodPost, "/partners", map[string]any{"name": "RSUD", "kind": "rumah sakit"}, nil)
	worker("case consent Rizal --scope sharing --recipient M00001 --purpose rujukan", "")
	head("case refer Rizal --partner M00001 --reason demam --wanted periksa", "RSUD")

	dewi := b.Open("Dewi", map[string]string{"basis": "consent"})
	worker("case show Dewi", "Basis +consent\n")
	wantAtTerminal(t, b, "case show Dewi", "Legal basis +consent: not asked yet\n")
	answer := map[string]any{"scope": "processing", "purpose": "layanan", "givenBy": "person", "how": "spoken"}
	b.Consent(dewi.ID, answer)
	wantAtTerminal(t, b, "case show Dewi", "Legal basis +consent\n")
	worker("case settle Dewi --given informasi --destination rumah", "closed")
	worker("case ending Dewi --reason lainnya", "closed")
	worker("case filter status=closed column=stage sort=name", "Dewi")
	head("case count status=closed by=stage by=status", "CLOSED")
	worker("case attributes", "this-quarter")
	worker("case reopen Dewi", "open")
	head("case unregister Dewi --why ganda", "closed")
	b.CountFrom("2025-01")
	var year struct{ Hash string }
	b.Must("head", http.MethodGet, "/reports/2025", nil, &year)
	head("report check 2025", year.Hash)
	head("report sign 2025 "+year.Hash, "2025 +1")
	head("report show 2025 --revision 1", "settled +0")
	head("report changes 2025 -o json", `"total": ?0`)
	head("report show 2025-01", "settled +0")
	head("report register 2025-01 --format json", "serasi-register/1")
}
