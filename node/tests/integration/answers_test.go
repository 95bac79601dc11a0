package integration_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/federation"
	"serasi/node/client"
	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/staffing"
	"serasi/node/office/answers"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestOnlyAnswersThatHeadsAgreedToAreAddedUp(t *testing.T) {
	virtual.Test(t, testOnlyAnswersThatHeadsAgreedToAreAddedUp)
}

func testOnlyAnswersThatHeadsAgreedToAreAddedUp(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	gwa.Hire("menteri", staffing.Ministry, "read")
	admitInJanuary(srk, 12)
	admitInJanuary(mgl, 7)
	id := srk.Ask("Per jenis kelamin", "by=sex", "week")
	expect := func(want string) {
		t.Helper()
		for b, login := range map[*nodetest.Balai]string{srk: "head", gwa: "menteri"} {
			c.WaitFor(b.Code+" to show "+want, func() bool { return answersAt(b, login, id) == want })
		}
	}
	gwa.OwnAnswer(id)
	expect("GWA undecided, MGL undecided, SRK undecided, no sum")

	srk.Agree(id)
	mgl.Agree(id)
	expect("GWA undecided, MGL answered, SRK answered, 15 to 23")
	saved := mgl.Backup()
	if err := gwa.Do("menteri", http.MethodPost, "/questions/"+id+"/refusal", nil, nil); !client.IsStatus(err, http.StatusForbidden) {
		t.Errorf("the ministry decides for a head: %v", err)
	}

	mgl.Must("head", http.MethodPost, "/questions/"+id+"/refusal", nil, nil)
	expect("GWA undecided, MGL refused, SRK answered, 10 to 14")

	// The backup has the agreement, and not the refusal.
	mgl.Stop()
	mgl.Restore(saved)
	mgl.Start()
	mgl.WaitLevel()
	expect("GWA undecided, MGL undecided, SRK answered, 10 to 14")
	c.WaitFor("the head's task to agree again", func() bool {
		tasks, err := mgl.As("head").ListErrands(t.Context(), client.ListErrandsQuery{Kind: answers.ToAgreeAgain})
		return err == nil && len(tasks.Items) == 1
	})

	srk.Agree(answers.InCareID)
	id = answers.InCareID
	expect("GWA undecided, MGL undecided, SRK answered, 10 to 14")
}

func TestOnlyABalaiWithAnOlderReleaseMustUpgradeToAnswer(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Tuning.HidesLeaseFlag = filepath.Base(cfg.Dir) == "GWA" }, "SRK", "MGL", "GWA")
		c.WaitFor("GWA to count as older", func() bool {
			shown := answersAt(c.Of("SRK"), "head", answers.InCareID)
			if strings.Contains(shown, "MGL upgrade") {
				t.Fatal(shown)
			}
			return shown == "GWA upgrade, MGL undecided, SRK undecided, no sum"
		})
	})
}

// A node stores the other members' statements as they came over the wire, signatures included.
func TestAnAnswerCarriesNoNameAndNoExactCount(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
		admitInJanuary(srk, 11)
		admitInJanuary(mgl, 13)
		for _, b := range []*nodetest.Balai{srk, mgl} {
			b.Open("Penanda Zebrakuda", nil)
		}
		for _, id := range []string{gwa.Ask("Uji", "by=age-group&by=sex", "week"), answers.InCareID} {
			srk.Agree(id)
			mgl.Agree(id)
		}
		virtual.Sleep(2 * time.Minute)
		gwa.Stop()
		heard := storedAnswers(gwa)
		if strings.Count(heard["SRK"]+heard["MGL"], `"at"`) != 4 {
			t.Fatalf("GWA lacks answers: %v", heard)
		}
		if found := nodetest.Leaks([]byte(heard["SRK"]+heard["MGL"]), "Zebrakuda", "Lukman"); found != nil {
			t.Errorf("the answers hold %v", found)
		}
		withoutTimes := func(text string) string { return regexp.MustCompile(`"at":"[^"]*"`).ReplaceAllString(text, "") }
		if withoutTimes(heard["SRK"]) != withoutTimes(heard["MGL"]) || !strings.Contains(heard["SRK"], `"low":10,"high":14`) {
			t.Errorf("the answers tell 12 people from 14:\n%s\n%s", heard["SRK"], heard["MGL"])
		}
	})
}

// storedAnswers returns what each member has stated about the open questions.
func storedAnswers(b *nodetest.Balai) map[string]string {
	bodies := map[string]string{}
	b.Inside(func(tx domain.Tx) error {
		all, err := stored.Setting[[]federation.Statement]{ID: "statements " + broadcast.Answers}.Value(tx)
		for _, statement := range all {
			bodies[statement.Owner] = string(statement.Body)
		}
		return err
	})
	return bodies
}

func answersAt(b *nodetest.Balai, login, id string) string {
	var r client.QuestionResult
	b.Must(login, http.MethodGet, "/questions/"+id, nil, &r)
	states := map[string]string{}
	for _, balai := range r.Balai {
		states[balai.Code] = balai.State
	}
	text := fmt.Sprintf("GWA %s, MGL %s, SRK %s, ", states["GWA"], states["MGL"], states["SRK"])
	if r.Sum == nil {
		return text + "no sum"
	}
	return text + fmt.Sprintf("%d to %d", r.Sum.Total.Low, r.Sum.Total.High)
}
