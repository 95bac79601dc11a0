package integration_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/node/api/partnerapi"
	"serasi/node/client"
	"serasi/node/referrals/partnerapp"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/npm"
	"serasi/testdata/long"
)

// These tests run on the wall clock: other programs call the node.

var guideBlock = regexp.MustCompile("(?ms)^```(sh|json)\n(.*?)^```$")

// The blocks marked sh run one after the other in one shell. A block marked json says a part of what the one
// before it prints; a text with … in it stands for any text. Blocks of other kinds are only read by people.
func TestTheGuideForProgrammersRuns(t *testing.T) {
	long.Test(t)
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "jq"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("not tried, for want of %s: the examples for programmers", tool)
		}
	}
	page, err := os.ReadFile("../../../deploy/guide/integration/partner-apis.md")
	if err != nil {
		t.Fatal(err)
	}
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	p, person := srk.Connect("Dinsos Contoh", partnerapp.Scopes...), srk.Open("Suparmi", nil)
	okOf[client.App](t)(mgl.As("head").AddAppToken(t.Context(), mgl.Allow("Loket Pusat", partnerapp.Referrals), client.NewAppToken{Through: "SRK/" + p.Partner}))
	c.WaitFor("the other balai", func() bool { return p.Call("GET", partnerapi.Path+"/program?balai=MGL", "", "").Status == 200 })

	const end = "--- end of an example"
	script, shown := "set -euo pipefail\n", map[int]string{}
	var examples []string
	for _, block := range guideBlock.FindAllStringSubmatch(string(page), -1) {
		if block[1] == "json" {
			shown[len(examples)-1] = block[2]
		} else {
			examples, script = append(examples, block[2]), script+block[2]+"echo '"+end+"'\n"
		}
	}
	for _, api := range srk.ProgramAPIs() {
		if !strings.Contains(script, "$BALAI"+api.Path) {
			t.Errorf("the guide has no example of %s", api.Path)
		}
	}
	shell := exec.CommandContext(t.Context(), "bash", "-c", script)
	shell.Dir = t.TempDir()
	shell.Env = []string{
		"PATH=" + os.Getenv("PATH"), "BALAI=" + p.URL, "TOKEN=" + p.Token,
		"LETTER=" + proposeTo(t, srk, p.Partner, person).Letter.Number, "CASE=" + person.Number,
	}
	out, err := shell.CombinedOutput()
	printed := strings.Split(string(out), end)
	if err != nil {
		t.Fatalf("%s\n%v: %s", examples[len(printed)-1], err, printed[len(printed)-1])
	}
	for i, text := range shown {
		var want, got any
		if json.Unmarshal([]byte(text), &want) != nil || json.Unmarshal([]byte(printed[i]), &got) != nil || !isPartOf(want, got) {
			t.Errorf("%s\nprints %s\nand the guide shows %s", examples[i], printed[i], text)
		}
	}
	c.Check()
}

func isPartOf(part, whole any) bool {
	switch part := part.(type) {
	case map[string]any:
		all, _ := whole.(map[string]any)
		for key, value := range part {
			if !isPartOf(value, all[key]) {
				return false
			}
		}
		return all != nil
	case []any:
		all, isList := whole.([]any)
		for i, value := range part {
			if i >= len(all) || !isPartOf(value, all[i]) {
				return false
			}
		}
		return isList
	case string:
		text, isText := whole.(string)
		return isText && (text == part || strings.Contains(part, "…"))
	}
	return part == whole
}

// openAPIGenerator is a generator that nobody here wrote.
const openAPIGenerator = "swagger-typescript-api@13.15.0"

func TestAGeneratedClientHandsInARequest(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	tools := npm.Install(t, openAPIGenerator, "typescript@7.1.2")
	dir := tools.Dir
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	p := b.Connect("Loket Contoh", partnerapp.Requests, partnerapp.Referrals)
	script, err := os.ReadFile(filepath.Join("testdata", "generated-client.ts"))
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "use.ts"), fmt.Appendf(script, "main(%q, %q);\n", p.URL+partnerapi.Path, p.Token), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, document := range []string{"/openapi.json", "/openapi-3.0.json"} {
		if err := os.WriteFile(filepath.Join(dir, "openapi.json"), []byte(b.Stranger().Call("GET", partnerapi.Path+document, "", "").Body), 0o600); err != nil {
			t.Fatal(err)
		}
		var out []byte
		for _, step := range [][]string{
			{"node_modules/.bin/swagger-typescript-api", "generate", "--path", "openapi.json", "--output", ".", "--name", "api.ts"},
			{"node_modules/.bin/tsc", "--strict", "--target", "es2022", "--module", "commonjs", "use.ts"},
			{"node", "use.js"},
		} {
			if out, err = tools.Command("env", step...).CombinedOutput(); err != nil {
				t.Fatalf("%s: %s: %v\n%s", document, step[0], err, out)
			}
		}
		if r := requestCalled(t, b, strings.TrimSpace(string(out))); r.Said.Need != "Tinggal sendiri" {
			t.Errorf("staff read %+v", r)
		}
	}
	if list := okOf[client.InboundReferrals](t)(b.As("worker").ListInbound(t.Context(), client.ListInboundQuery{})); len(list.Items) != 1 {
		t.Errorf("two runs have left %+v", list)
	}
	c.Check()
}
