package integration_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/referrals/partnerapp"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/npm"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

const fhirSamples = "../../api/fhir/testdata/"

// answerHospital does what staff do with a referral: it asks, accepts or serves.
func answerHospital(t *testing.T, b *nodetest.Balai, what, id string) {
	t.Helper()
	staff, ctx := b.As("worker"), t.Context()
	switch what {
	case "asks":
		okOf[client.InboundReferral](t)(staff.WriteInbound(ctx, id, client.NewPartnerMessage{Message: "Siapa yang mengantar?", Due: "2099-01-01"}))
	case "accepts":
		okOf[client.InboundReferral](t)(staff.DecideInbound(ctx, id, client.ReferralDecision{Accept: true, Agrees: "guardian"}))
	case "serves":
		taken := okOf[client.InboundReferral](t)(staff.GetInbound(ctx, id))
		if _, err := staff.AddService(ctx, taken.Case, client.Service{Day: taken.Progress.Accepted, Component: "K1", Activity: "Tongkat", Base: "harian"}); err != nil {
			t.Fatal(err)
		}
	default:
		t.Fatalf("staff cannot do %q", what)
	}
}

func TestAHospitalRefersByFHIRAndNoLogHasTheNIK(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAHospitalRefersByFHIRAndNoLogHasTheNIK)
}

func testAHospitalRefersByFHIRAndNoLogHasTheNIK(t *testing.T) {
	const nik, sought = "3372015708150001", "3372015708159999"
	diary := &nodetest.Diary{}
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Log = slog.New(slog.NewTextHandler(diary, &slog.HandlerOptions{Level: slog.LevelDebug}))
	}, "SRK")
	b := c.Of("SRK")
	p := b.Connect("RSUD Contoh", partnerapp.FHIR)
	call := func(status int, method, path, body string, has ...string) (text string) {
		t.Helper()
		var got nodetest.Heard
		c.WaitFor("the node to know its cases", func() bool {
			got = p.Call(method, "/fhir"+path, "application/fhir+json", body)
			return got.Status != http.StatusServiceUnavailable
		})
		if got.Status != status || len(nodetest.Leaks([]byte(got.Body), has...)) != len(has) {
			t.Fatalf("%s %s: %+v, want %d and %q", method, path, got, status, has)
		}
		return got.Body
	}
	bundle := string(okOf[[]byte](t)(os.ReadFile(fhirSamples + "referral.json")))
	var answer struct {
		Entry []struct{ Resource struct{ ID string } }
	}
	call(200, "GET", "/metadata", "", p.URL+"/fhir")
	if err := json.Unmarshal([]byte(call(200, "POST", "", bundle, "201 Created")), &answer); err != nil {
		t.Fatal(err)
	}
	id := answer.Entry[2].Resource.ID
	answerHospital(t, b, "asks", id)
	call(200, "GET", "/Task/"+id, "", "Perlu keterangan")
	call(200, "PATCH", "/Task/"+id, `[{"op":"add","path":"/note/-","value":{"text":"Ibunya mengantar."}}]`, "Ibunya mengantar.")
	answerHospital(t, b, "accepts", id)
	answerHospital(t, b, "serves", id)

	c.Kill("SRK")
	b.Start()
	p.URL = b.PublicURL()
	call(200, "POST", "", bundle, `"status":"in-progress"`, `"status":"200 OK","location":"Task/`+id)
	call(200, "GET", "/Task?identifier=TGS-1&patient.identifier=https://fhir.kemkes.go.id/id/nik%7C"+nik, "", `"total":1`)
	call(200, "GET", "/Patient?identifier="+sought, "", `"total":0`)
	call(200, "POST", "/Patient/_search", "identifier="+sought, `"total":0`)
	call(400, "GET", "/Task?_lastUpdated="+sought+";a", "")
	call(404, "GET", "/Patient/"+sought, "")
	call(404, "GET", "/Encounter?subject="+sought, "")
	p.Token = "wrong"
	call(401, "GET", "/Patient?identifier="+sought, "")

	var app, trail json.RawMessage
	b.Must("head", http.MethodGet, "/partners/"+p.Partner+"/app", nil, &app)
	b.Must("dpo", http.MethodGet, "/audit?limit=100", nil, &trail)
	written := map[string][]byte{"the log": diary.Text(), "the head's page": app, "the trail": trail, "the metrics": b.Metrics()}
	for name, text := range written {
		if found := nodetest.Leaks(text, nik, sought); len(found) > 0 || len(text) < 500 {
			t.Errorf("%s has %d bytes, and %v", name, len(text), found)
		}
	}
	if found := b.LeaksInFolder(nik, sought); len(found) > 0 {
		t.Errorf("the folder shows %v", found)
	}
	c.Check()
}

// On the wall clock: the client is another program.
func TestAFHIRClientThatOthersWroteRefersAndFollows(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	others := npm.Install(t, "fhir-kit-client@2.0.3", "@medplum/core@5.2.13", "@medplum/definitions@5.2.13")
	others.Copy(fhirSamples+"hospital.mjs", fhirSamples+"valid.mjs", fhirSamples+"referral.json", fhirSamples+"approval.json")
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	p := b.Connect("RSUD Contoh", partnerapp.FHIR)

	var complaints strings.Builder
	hospital := others.Command("node", "hospital.mjs")
	hospital.Env, hospital.Stderr = append(hospital.Env, "BASE="+p.URL+"/fhir", "TOKEN="+p.Token), &complaints
	hears, says := okOf[io.WriteCloser](t)(hospital.StdinPipe()), bufio.NewScanner(okOf[io.ReadCloser](t)(hospital.StdoutPipe()))
	if err := hospital.Start(); err != nil {
		t.Fatal(err)
	}
	last := ""
	for says.Scan() {
		last = says.Text()
		if words := strings.Fields(last); len(words) == 3 && words[0] == "balai" {
			answerHospital(t, b, words[1], words[2])
			fmt.Fprintln(hears)
		}
	}
	if err := hospital.Wait(); err != nil || !strings.HasPrefix(last, "done") {
		t.Fatalf("after %q: %v\n%s", last, err, &complaints)
	}
	t.Log(last)
	c.Check()
}
