package integration_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// revocations is a balai with one of each thing that can be ended, under a marker word.
type revocations struct {
	*nodetest.Balai
	t                                    *testing.T
	erased, hidden, restricted, ordinary domain.Case
	leaves, helper                       domain.UserID
	nurse                                domain.UserID
	houseStaff                           string
	consent, grant, token                string
}

func beforeTheRevocations(t *testing.T, b *nodetest.Balai) *revocations {
	n := &revocations{Balai: b, t: t}
	n.erased, n.hidden, n.restricted, n.ordinary = b.Open("Zqdihapus", nil), b.Open("Zqrahasia", nil), b.Open("Zqdibatasi", nil), b.Open("Zqbiasa", nil)
	b.Note(n.erased.ID, "progress", "Zqdihapus bercerita")
	n.leaves, n.helper = b.Hire("keluar", domain.Worker), b.Hire("pembantu", domain.Worker, "read")
	var made struct{ ID string }
	b.Must("worker", http.MethodPost, n.ofOrdinary("/consents"), map[string]any{"scope": "photo", "purpose": "Zqfoto", "how": "written", "givenBy": "person"}, &made)
	n.consent = made.ID
	b.Must("head", http.MethodPost, "/grants", map[string]any{"user": b.Worker(), "group": "HIV", "until": time.Now().AddDate(0, 1, 0), "why": "mendampingi pengobatan"}, &made)
	n.grant = made.ID
	b.Must("head", http.MethodPost, n.ofOrdinary("/team"), map[string]any{"user": n.helper, "as": "perawat"}, nil)
	b.Must("head", http.MethodPost, "/houses", client.HousePlan{Name: "Cempaka", Beds: []client.Bed{{Name: "1"}}}, &made)
	n.nurse, n.houseStaff = b.Hire("perawat", "perawat"), "/workplaces/"+made.ID+"/staff"
	b.Must("head", http.MethodPost, n.houseStaff, client.NewAssignments{Staff: []client.Assignee{{User: string(n.nurse), As: "perawat"}}}, nil)
	var tokens struct{ Items []struct{ ID string } }
	b.Must("pembantu", http.MethodGet, "/tokens", nil, &tokens)
	n.token = tokens.Items[0].ID
	return n
}

func (n *revocations) ofOrdinary(part string) string { return "/cases/" + string(n.ordinary.ID) + part }

func (n *revocations) say() {
	n.t.Helper()
	over, _ := n.Case(n.erased.ID)
	eraseCase(n.t, n.Balai, over.Case)
	n.Edit(n.hidden, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
	for _, c := range []domain.Case{n.restricted, n.ordinary} {
		n.Must("head", http.MethodPut, "/cases/"+string(c.ID)+"/restriction", map[string]string{"why": "diminta oleh orangnya"}, nil)
	}
	n.Must("worker", http.MethodPost, n.ofOrdinary("/consents/"+n.consent+"/withdraw"), nil, nil)
	n.Must("worker", http.MethodPost, n.ofOrdinary("/tracing/wish"), client.TracingWish{Unwilling: true}, nil)
	n.Must("worker", http.MethodPost, n.ofOrdinary("/people"), client.SomeoneDetails{Name: "Zqcalo", Barred: true}, nil)
	n.Must("head", http.MethodDelete, "/grants/"+n.grant, nil, nil)
	n.Must("head", http.MethodDelete, n.ofOrdinary("/team/"+string(n.helper)), nil, nil)
	n.Must("head", http.MethodDelete, n.houseStaff+"/"+string(n.nurse), nil, nil)
	n.Must("admin", http.MethodDelete, "/tokens/"+n.token, nil, nil)
	n.Must("admin", http.MethodPatch, "/users/"+string(n.leaves), nodetest.At{Version: 1, Body: map[string]bool{"disabled": true}}, nil)
	n.WaitKept()
	n.Must("head", http.MethodDelete, n.ofOrdinary("/restriction"), nil, nil)
	n.WaitKept()
	n.WaitKept() // a revocation follows its batch
}

// read returns the answer as text, or the error.
func (n *revocations) read(login, path string) string {
	var answer json.RawMessage
	if err := n.Do(login, http.MethodGet, path, nil, &answer); err != nil {
		return err.Error()
	}
	return string(answer)
}

// undone names each revocation that does not hold.
func (n *revocations) undone() (all []string) {
	seen, seenByOthers := "", "" // than the worker, who leads these cases
	for _, login := range []string{"head", "desk", "worker"} {
		seenByOthers = seen
		seen += n.read(login, "/cases")
		for _, c := range []domain.Case{n.erased, n.hidden, n.ordinary} {
			seen += n.read(login, "/cases/"+string(c.ID)) + n.read(login, "/cases/"+string(c.ID)+"/notes")
		}
	}
	for what, holds := range map[string]bool{
		"erasure":                !strings.Contains(seen, "Zqdihapus") && strings.Contains(n.read("dpo", "/erasures"), n.erased.Number),
		"secrecy":                !strings.Contains(seenByOthers, "Zqrahasia"),
		"restriction":            strings.Contains(n.read("head", "/cases/"+string(n.restricted.ID)+"/restriction"), `"since"`),
		"withdrawal":             strings.Contains(n.read("worker", n.ofOrdinary("/consents")), `"withdrawn"`),
		"ban on contact":         strings.Contains(n.read("worker", n.ofOrdinary("/people")), `"barred":true`),
		"do not look for me":     strings.Contains(n.read("worker", n.ofOrdinary("/tracing")), `"obstacle":"unwilling"`),
		"end of a grant":         strings.Contains(n.read("dpo", "/grants"), `"ended"`),
		"end in a team":          !strings.Contains(n.read("head", n.ofOrdinary("/team")), string(n.helper)),
		"end of an assignment":   strings.Contains(n.read("head", n.houseStaff), `"staff":[]`),
		"end of a token":         client.IsStatus(n.Do("pembantu", http.MethodGet, "/me", nil, nil), http.StatusUnauthorized),
		"end of an account":      n.Do("", http.MethodPost, "/sign-in", map[string]string{"login": "keluar", "password": nodetest.Password}, nil) != nil,
		"what was never refused": strings.Contains(seen, "Zqbiasa") && !strings.Contains(n.read("head", n.ofOrdinary("/restriction")), `"since"`),
	} {
		if !holds {
			all = append(all, what)
		}
	}
	slices.Sort(all)
	return all
}

func TestARevocationOutlivesEveryWayBack(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testARevocationOutlivesEveryWayBack)
}

func testARevocationOutlivesEveryWayBack(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	mgl := c.Of("MGL")
	n := beforeTheRevocations(t, mgl)
	file := mgl.Backup()
	mgl.WaitKept()
	image := mgl.ImageUnknownToLedger()
	if undone := n.undone(); len(undone) != 11 {
		t.Fatalf("before anybody said no, only these do not hold: %q", undone)
	}
	n.say()
	c.Erased(n.erased)
	c.Erased(n.hidden) // the head, as whom Check looks, cannot read it either
	if undone := n.undone(); undone != nil {
		t.Fatalf("these never held: %q", undone)
	}

	t.Log("a disk is put back unnoticed: it hears them from its keepers, and erases again once access is reviewed")
	mgl.Stop()
	mgl.PutBack(image)
	mgl.Start()
	var last []string
	c.WaitFor("all noes to hold", func() bool {
		if undone := n.undone(); !slices.Equal(undone, last) {
			last = undone
			t.Logf("these do not hold yet: %q", undone)
		}
		return last == nil
	})
	c.WaitFor("the head to be told of the work that is missing", func() bool { return mgl.Checkup().Has("keeper.newer") })

	t.Log("restore FILE needs no officers, and they hold from the first answer on, also without a line")
	mgl.Stop()
	got, err := mgl.ComeBack(nodetest.Comeback{Key: file, WithFile: true})
	if err != nil || !got.HasRevocations || got.Newer.IsZero() {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	c.Cut("MGL")
	mgl.Start()
	if undone := n.undone(); undone != nil {
		t.Errorf("after a restore from the file these do not hold: %q", undone)
	}
	c.Heal("MGL")
	mgl.WaitLevel()
	for _, peer := range []string{"SRK", "GWA"} {
		if found := c.Of(peer).LeaksInFolder("Zqdihapus", "Zqrahasia", "Zqfoto", string(n.hidden.ID)); len(found) > 0 {
			t.Errorf("%s holds %v", peer, found)
		}
	}

	t.Log("only who asks for it gets the file as it was, because a thief may have erased all")
	mgl.Stop()
	if _, err := mgl.ComeBack(nodetest.Comeback{Key: file, WithFile: true, UndoRevocations: true}); err != nil {
		t.Fatal(err)
	}
	mgl.Start()
	mgl.WaitLevel()
	c.WaitFor("both keepers to be heard", func() bool {
		all := mgl.BackupPeers().BackupPeers
		return len(all) == 2 && all[0].Trouble == health.KeeperNewer && all[1].Trouble == health.KeeperNewer
	})
	mgl.Must("head", http.MethodPost, "/keepers/give-up", nil, nil)
	mgl.WaitKept()
	if undone := n.undone(); len(undone) != 11 {
		t.Errorf("only these are undone: %q", undone)
	}
	c.Check()
}
