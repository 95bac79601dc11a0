package integration_test

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/api/partnerapi"
	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/referrals/partnerapp"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

const partnersLetter = "%PDF-1.4 surat pengantar"

// sendLetter posts a message with partnersLetter, and returns the id of its referral.
func sendLetter(t *testing.T, p nodetest.Program, path, fields string) string {
	t.Helper()
	content := base64.StdEncoding.EncodeToString([]byte(partnersLetter))
	heard := p.Call(http.MethodPost, partnerapi.Path+path, "", `{`+fields+`,"documents":[{"title":"Surat","content":"`+content+`"}]}`)
	var sent struct{ ID string }
	if heard.Status != http.StatusCreated || json.Unmarshal([]byte(heard.Body), &sent) != nil {
		t.Fatalf("%s: %d %s", path, heard.Status, heard.Body)
	}
	return sent.ID
}

// withPartnerFiles gives b a scan of an agreement and a referral with a document.
func withPartnerFiles(t *testing.T, b *nodetest.Balai) (p nodetest.Program, scan, referral string) {
	t.Helper()
	p = b.Connect("Dinsos Contoh", partnerapp.Referrals)
	file := client.File{Name: "a.pdf", Content: strings.NewReader("%PDF-1.4 perjanjian")}
	added, err := b.As("head").AddPartnerScan(t.Context(), p.Partner, client.AddPartnerScanInput{Title: "12/2026"}, file)
	if err != nil {
		t.Fatal(err)
	}
	return p, added.ID, sendLetter(t, p, "/referrals", `"number":"1","need":"tongkat"`)
}

func restartWithoutBlobs(t *testing.T, b *nodetest.Balai) {
	t.Helper()
	b.Stop()
	blobs, err := filepath.Glob(filepath.Join(b.Dir, "blobs", "*"))
	if err != nil {
		t.Fatal(err)
	}
	for _, blob := range blobs {
		if err := os.Remove(blob); err != nil {
			t.Fatal(err)
		}
	}
	b.Start()
}

func TestLostFilesOfPartnersAreReportedUntilTheyAreReplaced(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK")
		b := c.Of("SRK")
		p, scan, referral := withPartnerFiles(t, b)
		restartWithoutBlobs(t, b)
		p.URL = b.PublicURL()
		awaitEvidence := func(words string) {
			t.Helper()
			c.WaitFor("the readiness list to say "+words, func() bool {
				return strings.Contains(awaitItem(c, b, health.ItemDocuments, health.ItemTodo).Evidence, words)
			})
		}
		document := func() client.ReferralDocument {
			t.Helper()
			var shown client.InboundReferral
			b.Must("head", http.MethodGet, "/inbound/"+referral, nil, &shown)
			if len(shown.Documents) != 1 {
				t.Fatalf("the referral has %d documents", len(shown.Documents))
			}
			return shown.Documents[0]
		}

		awaitEvidence("referrals that wait for an answer: 1")
		if !document().Lost {
			t.Error("the referral's document is not marked as lost")
		}
		sendLetter(t, p, "/referrals/"+referral+"/additions", `"number":"2"`)
		content, err := client.ReadAll(b.As("head").GetInboundDocument(t.Context(), referral, document().Blob))
		if string(content) != partnersLetter || document().Lost {
			t.Errorf("after the partner sent it again: %q, %v", content, err)
		}

		awaitEvidence("lost scan of an agreement: " + p.Partner)
		var shown client.KnownPartner
		b.Must("head", http.MethodGet, "/partners/"+p.Partner, nil, &shown)
		if !shown.Scans[0].Lost {
			t.Error("the scan is not marked as lost")
		}
		_, err = client.ReadAll(b.As("head").GetPartnerScan(t.Context(), p.Partner, scan))
		if err == nil || !strings.Contains(err.Error(), "is lost") {
			t.Errorf("opening the lost scan: %v", err)
		}
		b.Must("head", http.MethodDelete, "/partners/"+p.Partner+"/scans/"+scan, nil, nil)
		awaitItem(c, b, health.ItemDocuments, health.ItemOK)
		c.Check()
	})
}

func TestMissingFilesOfPartnersComeBackFromABackupPeerUnasked(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.WithBackupPeers, "SRK", "MGL")
		b := c.Of("MGL")
		b.Backup()
		withPartnerFiles(t, b)
		b.WaitKept()
		restartWithoutBlobs(t, b)
		c.WaitFor("both files", func() bool {
			blobs, _ := os.ReadDir(filepath.Join(b.Dir, "blobs"))
			return len(blobs) == 2
		})
		awaitItem(c, b, health.ItemDocuments, health.ItemOK)
		c.Check()
	})
}
