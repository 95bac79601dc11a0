package integration_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func openTraceable(b *nodetest.Balai, name string) domain.Case {
	claims := []client.ClaimInput{{Kind: "name", Value: name, Standing: "stated"}, {Kind: "born", Value: "1955", Standing: "stated"}}
	return b.Open(name, client.IntakeInput{PPKS: []string{"08"}, Claims: claims})
}

// waitTracing waits until the tracing in a case is as wanted.
func waitTracing(c *nodetest.Cluster, b *nodetest.Balai, id domain.CaseID, what string, is func(client.TracingFile) bool) (f client.TracingFile) {
	c.T.Helper()
	c.WaitFor(what+" at "+b.Code, func() bool {
		var err error
		f, err = b.As("head").GetTracing(c.T.Context(), string(id))
		return err == nil && is(f)
	})
	return f
}

func hasTask(b *nodetest.Balai, kind string) bool {
	var page struct{ Items []struct{ Kind string } }
	b.Must("worker", "GET", "/errands", nil, &page)
	return slices.ContainsFunc(page.Items, func(e struct{ Kind string }) bool { return e.Kind == kind })
}

// MGL is behind a router, and is restored from before the question.
func TestAFamilyIsFoundThroughACarriedBalai(t *testing.T) {
	virtual.Test(t, testAFamilyIsFoundThroughACarriedBalai)
}

func testAFamilyIsFoundThroughACarriedBalai(t *testing.T) {
	c := nodetest.Start(t, behindRouters("MGL"), "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	waitCarriedBy(c, srk, "MGL", "SRK")
	here, there := openTraceable(srk, "Soetinah"), openTraceable(mgl, "Sutinah")
	at := func(of domain.Case) string { return "/cases/" + string(of.ID) + "/tracing" }
	hasContact := func(state string) func(client.TracingFile) bool {
		return func(f client.TracingFile) bool { return len(f.Contacts) == 1 && f.Contacts[0].State == state }
	}
	notice := client.TracingPosting{Kind: "sought", Sex: "P", Age: "60-74", Province: "32", Month: "2020-01", Phone: "0293 000"}
	mgl.Must("worker", "POST", at(there)+"/notices", notice, nil)
	backup := mgl.Backup()
	notice.Kind = "found"
	srk.Must("worker", "POST", at(here)+"/notices", notice, nil)
	c.WaitFor("a pair on Hari ini", func() bool { return hasTask(srk, "tracing pairs") })
	srk.Must("worker", "POST", at(here)+"/questions", client.TracingAsking{Basis: "vital interest", Phone: "0271 000"}, nil)
	waitTracing(c, mgl, there.ID, "the question", hasContact("deciding"))

	mgl.Stop()
	mgl.Restore(backup)
	mgl.Start()
	contact := waitTracing(c, mgl, there.ID, "the question again", hasContact("deciding")).Contacts[0].ID
	c.WaitFor("the notice to be down", func() bool { return !hasTask(srk, "tracing pairs") && hasTask(mgl, "tracing restored") })
	if !hasTask(mgl, "tracing asked") {
		t.Error("the question is not on Hari ini")
	}
	mgl.Must("worker", "POST", at(there)+"/contacts/"+contact+"/agree", client.TracingAgreement{Marks: "rambut putih", Phone: "0293 000"}, nil)
	waitTracing(c, srk, here.ID, "the answer", hasContact("deciding"))
	srk.Must("worker", "POST", at(here)+"/contacts/"+contact+"/agree", client.TracingAgreement{Phone: "0271 000"}, nil)
	waitTracing(c, srk, here.ID, "the marks", func(f client.TracingFile) bool {
		return f.Contacts[0].Theirs != nil && f.Contacts[0].Theirs.Marks == "rambut putih"
	})
	srk.Must("worker", "POST", at(here)+"/contacts/"+contact+"/reunion", client.TracingReunion{}, nil)
	waitTracing(c, mgl, there.ID, "the reunion", hasContact("reunited"))
	var month struct {
		Figures []struct {
			Code  string
			Value float64
		}
	}
	srk.Must("head", "GET", "/reports/"+srk.Now().In(time.FixedZone("WIB", 7*3600)).Format("2006-01"), nil, &month)
	if !strings.Contains(fmt.Sprint(month.Figures), "{reunions 1}") {
		t.Errorf("the month has no reunion: %v", month.Figures)
	}
	c.Check()
}

func TestTheWishNotToBeFoundTravels(t *testing.T) { virtual.Test(t, testTheWishNotToBeFoundTravels) }

func testTheWishNotToBeFoundTravels(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	here := openTraceable(srk, "Wagirah")
	srk.Must("worker", "POST", "/cases/"+string(here.ID)+"/tracing/wish", client.TracingWish{Unwilling: true}, nil)
	waitTracing(c, mgl, handOver(srk, mgl, here.ID), "the wish", func(f client.TracingFile) bool { return f.Obstacle == "unwilling" })
	c.Check()
}
