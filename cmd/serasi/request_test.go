package main

import (
	"strings"
	"testing"

	"serasi/node/client"
)

func TestARequestIsPrintedWithTheWarningsOfItsPage(t *testing.T) {
	for want, r := range map[string]client.PublicRequest{
		"BKS":     {From: "BKS", Recalled: true},
		"GWA":     {Bounced: "GWA"},
		"petugas": {Complaint: true, Said: client.Submission{Topic: "petugas"}},
	} {
		var out strings.Builder
		if err := (&app{stdout: &out}).printRequest(r, nil); err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("no %s in %q: %v", want, out.String(), err)
		}
	}
}
