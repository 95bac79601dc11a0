package directory_test

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/tests/featuretest"
)

var start = time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)

// street is the gossip between the balai of a test: what one says all hear.
type street struct {
	earlier      domain.BalaiCode // runs an earlier release
	mu           sync.Mutex       // guards all below
	entries      map[domain.BalaiCode]directory.Entry
	houses       map[domain.BalaiCode]*balai // who can be reached
	texts        [][]byte                    // what was told
	incarnations map[domain.BalaiCode]string
}

// ear is one balai's place in it.
type ear struct {
	*street
	self domain.BalaiCode
}

func (e ear) Publish(body []byte) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.entries[e.self] = directory.Entry{Owner: e.self, Version: e.entries[e.self].Version + 1, Body: body, Sig: []byte("good")}
	return nil
}

func (e ear) Entries() (list []directory.Entry) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, x := range e.entries {
		list = append(list, x)
	}
	return list
}

type files struct{}

func (files) Export(tx domain.Tx, r disclosure.DisclosurePermit) (b caseload.Bundle, err error) {
	_, err = tx.Get(table.Persons, string(r.Case().ID), "bundle", &b)
	return b, err
}

func (files) HandoffsOf(tx domain.Tx, id domain.CaseID) (list []referral.Handoff, err error) {
	_, err = tx.Get(table.CaseHandoffs, string(id), "all", &list)
	return list, err
}

var (
	head   = domain.Actor{User: "h", Roles: []domain.Role{domain.Head}, StepUp: true}
	worker = domain.Actor{User: "w", Roles: []domain.Role{domain.Worker}}
	nobody = domain.Actor{User: "n"}
)

type balai struct {
	*directory.Directory
	store *domaintest.Store
	trail *featuretest.AuditTrail
	now   time.Time
	post  *peerqueue.Courier
}

func open(t *testing.T, s *street, self domain.BalaiCode) *balai {
	t.Helper()
	b := &balai{now: start}
	fixture := featuretest.New(t, self, func() time.Time { return b.now })
	b.store, b.trail = fixture.Store, fixture.Trail
	base := fixture.Base
	base.Store, base.Zone = domaintest.NoScans(b.store, table.Handoffs), time.UTC
	members := func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL", "GWA", "QQQ"} }
	post, err := peerqueue.New(peerqueue.Config{
		Self: self, Store: b.store, Members: members, NewID: newMessageID, Clock: func() time.Time { return b.now },
		Incarnations: func() map[domain.BalaiCode]string { return s.incarnations },
		Send: func(ctx context.Context, to domain.BalaiCode, text []byte) error {
			return s.tell(ctx, self, to, text)
		},
	})
	ok(t, err)
	b.post = post
	d, err := directory.Open(directory.Config{
		Base:    base,
		Files:   files{},
		Gossip:  func() directory.Gossip { return ear{s, self} },
		Members: members,
		Courier: post,
	})
	if err != nil {
		t.Fatal(err)
	}
	b.Directory = d
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.houses == nil {
		s.houses = map[domain.BalaiCode]*balai{}
	}
	s.houses[self] = b
	return b
}

func profile(name string, free int) directory.Profile {
	return directory.Profile{
		Name: name, Region: "33.72", Areas: []string{"33"}, Clusters: []string{"disabilitas"}, Components: []string{"K4a", "K7"},
		Capabilities: []string{"alat_bantu:kursi_roda"}, Places: []directory.Places{{Name: "Melati", Sex: "P", AgeMin: 6, AgeMax: 17, Total: 10, Free: free}},
	}
}

// What one balai says the others know, also after a restart, until it says
// something else.
// A balai that gets a new name is still found by the old one, and says where it is
// in words.
func TestProfileKeepsOldNames(t *testing.T) {
	srk := open(t, &street{entries: map[domain.BalaiCode]directory.Entry{}}, "SRK")
	p := profile("Sentra Satu", 2)
	p.Region, p.Areas = "Kota Surakarta", []string{"Jawa Tengah", "kab gowa"}
	if _, err := srk.SetProfile(t.Context(), head, 0, p); err != nil {
		t.Fatal(err)
	}
	p.Name, p.Earlier = "Sentra Dua", []directory.OldName{{Name: "made up"}}
	now, err := srk.SetProfile(t.Context(), head, 1, p)
	if err != nil || now.Region != "33.72" || !slices.Equal(now.Areas, []string{"33", "73.06"}) {
		t.Errorf("%+v %v", now, err)
	}
	if len(now.Earlier) != 1 || now.Earlier[0].Name != "Sentra Satu" || !now.Earlier[0].Until.Equal(start) {
		t.Errorf("earlier names: %+v", now.Earlier)
	}
	if c := (directory.Candidate{Profile: now}); !c.Matches("sentra satu") || c.Matches("made up") {
		t.Error("it is not found by its old name, or by one it never had")
	}
}

func TestProfilesSpread(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	srk, mgl := open(t, s, "SRK"), open(t, s, "MGL")
	if _, err := srk.SetProfile(t.Context(), worker, 0, profile("Soeharso", 2)); !errors.Is(err, domain.Forbidden) {
		t.Errorf("a worker spoke for the balai: %v", err)
	}
	lines := srk.trail.Lines()
	if last := lines[len(lines)-1]; last.Outcome != "denied" {
		t.Errorf("the denial is not in the trail: %+v", last)
	}
	p, err := srk.SetProfile(t.Context(), head, 0, profile("Soeharso", 2))
	if err != nil || p.Version != 1 || !p.PlacesAt.Equal(start) {
		t.Fatalf("%+v %v", p, err)
	}
	if _, err := srk.SetProfile(t.Context(), head, 0, profile("other", 1)); !errors.Is(err, domain.Conflict) {
		t.Errorf("a stale edit was taken: %v", err)
	}
	for range 2 { // the second round has nothing new
		for _, b := range []*balai{srk, mgl} {
			if err := b.Exchange(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
	if v := s.entries["SRK"].Version; v != 1 {
		t.Errorf("published %d times", v)
	}
	known, err := mgl.Known()
	if err != nil || !slices.ContainsFunc(known, func(e directory.Entry) bool { return e.Owner == "SRK" }) {
		t.Fatalf("known after a restart: %+v %v", known, err)
	}
	all, err := mgl.All(t.Context(), worker)
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(all, func(c directory.Candidate) bool { return c.Profile.Code == "SRK" })
	if !all[i].Described || !all[i].Connected || all[i].Profile.Places[0].Free != 2 {
		t.Errorf("%+v", all[i])
	}
	if i := slices.IndexFunc(all, func(c directory.Candidate) bool { return c.Profile.Code == "QQQ" }); i < 0 {
		t.Error("a member that no list names is missing")
	}
	if connected := slices.IndexFunc(all, func(c directory.Candidate) bool { return c.Profile.Code == "" && c.Connected }); connected >= 0 || len(all) != 35 {
		t.Errorf("%d balai, or one without a node counts as connected", len(all))
	}
	for text, want := range map[string]string{
		"BBRSPDF": "Soeharso", "tan miyat": "Sentra Terpadu Pangudi Luhur", "naibonat kupang": "Sentra Efata",
		"rumbai": "Sentra Abiseka", "panasea": `BRSKPN Bambu Apus / Balai Residen "Panasea" (BRSKPN)`, "mgl": "Sentra Antasena",
	} {
		var found []string
		for _, c := range all {
			if c.Matches(text) {
				found = append(found, c.Profile.Name)
			}
		}
		if !slices.Equal(found, []string{want}) {
			t.Errorf("%q finds %q, want %s", text, found, want)
		}
	}
	if _, err := mgl.All(t.Context(), nobody); !errors.Is(err, domain.Forbidden) {
		t.Errorf("without a role: %v", err)
	}
}

// What cannot be read, or was signed for another, is as if nothing was said.
func TestBadProfilesAreLeftOut(t *testing.T) {
	good, _ := json.Marshal(directory.Profile{Code: "SRK", Name: "Soeharso", Components: []string{"K7"}})
	long, _ := json.Marshal(directory.Profile{Code: "SRK", Name: strings.Repeat("x", 600)})
	other, _ := json.Marshal(directory.Profile{Code: "GWA", Name: "Gau Mabaji"})
	for name, tt := range map[string]struct {
		body      []byte
		described bool
	}{
		"in order":               {good, true},
		"no JSON":                {[]byte("{"), false},
		"too long":               {long, false},
		"in the name of another": {other, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := &street{entries: map[domain.BalaiCode]directory.Entry{"SRK": {Owner: "SRK", Version: 1, Body: tt.body}}}
			mgl := open(t, s, "MGL")
			if err := mgl.Exchange(t.Context()); err != nil {
				t.Fatal(err)
			}
			all, err := mgl.All(t.Context(), worker)
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range all {
				if c.Profile.Code == "SRK" && c.Described != tt.described || c.Profile.Code == "GWA" && c.Described {
					t.Errorf("%+v", c)
				}
			}
		})
	}
}

// The best balai stands first, with the reasons; old figures are marked.
func TestSuggest(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	srk, gwa, mgl := open(t, s, "SRK"), open(t, s, "GWA"), open(t, s, "MGL")
	for b, p := range map[*balai]directory.Profile{srk: profile("Soeharso", 2), gwa: {Name: "Gau Mabaji", Region: "73.06", Clusters: []string{"lansia"}}} {
		if _, err := b.SetProfile(t.Context(), head, 0, p); err != nil {
			t.Fatal(err)
		}
		if err := b.Exchange(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if err := mgl.Exchange(t.Context()); err != nil {
		t.Fatal(err)
	}
	id := domain.CaseID(strings.Repeat("a", 32))
	b := caseload.Bundle{
		Case: domain.Case{ID: id, State: domain.Open, Lead: worker.User, Cluster: "disabilitas", Need: "kursi roda"},
		Person: domain.Person{Claims: []domain.IdentityDetail{
			{Kind: domain.DetailSex, Value: "P"}, {Kind: domain.DetailBorn, Value: "2015"}, {Kind: domain.DetailRegion, Value: "33.07.01"},
		}},
		Care: care.Care{Plans: []care.Record[care.Plan]{{Data: care.Plan{Number: 1, Goals: []care.Goal{
			{Problem: "tidak dapat berjalan", Aim: "bergerak sendiri", Component: "K7", Activity: "kursi roda", Base: "residensial"},
		}}}}},
	}
	consent := domain.Consent{Scope: domain.ForSharing, Recipient: "SRK", At: start.Add(-time.Hour)}
	err := mgl.store.Update(context.Background(), func(tx domain.Tx) error {
		return errors.Join(tx.Put(table.Cases, string(id), string(id), b.Case), tx.Put(table.Persons, string(id), "bundle", b),
			tx.Put(table.Consents, string(id), "k", consent), tx.Put(table.Plans, string(id), "plan", b.Care.Plans[0]))
	})
	if err != nil {
		t.Fatal(err)
	}
	a, err := mgl.Suggest(t.Context(), worker, id)
	if err != nil {
		t.Fatal(err)
	}
	first := a.Choices[0]
	if first.Code != "SRK" || !first.Consent || first.Free != 2 || first.Stale || len(first.Why) < 4 {
		t.Errorf("first %+v", first)
	}
	if gowa, _ := domain.First(a.Choices, func(c directory.Choice) bool { return c.Code == "GWA" }); a.Proposed != "SRK" ||
		first.Distance != 70 || gowa.Distance != 1050 || !slices.Contains(gowa.But, "is far from here") {
		t.Errorf("%s is proposed, %d km away; Gowa is %+v", a.Proposed, first.Distance, gowa)
	}
	if strings.Contains(a.Wanted, "K7") || a.Reason != "tidak dapat berjalan" || !strings.Contains(a.Wanted, "kursi roda") || len(a.Warnings) != 1 {
		t.Errorf("letter %+v", a)
	}
	for _, c := range a.Choices {
		for _, w := range append(slices.Clone(c.Why), c.But...) {
			if domain.Indonesian.Words(w) == w {
				t.Errorf("%q is not said in Indonesian", w)
			}
		}
		if c.Code == "MGL" {
			t.Error("a balai is told to refer to itself")
		}
	}
	if domain.Indonesian.Words(a.Warnings[0]) == a.Warnings[0] {
		t.Errorf("%q is not said in Indonesian", a.Warnings[0])
	}
	mgl.now = start.Add(25 * time.Hour)
	if a, err = mgl.Suggest(t.Context(), worker, id); err != nil || !a.Choices[0].Stale {
		t.Errorf("a day later: %+v %v", a.Choices[0], err)
	}
	advised := referral.Handoff{ID: "h", Box: referral.Out, Stage: "redirected", Redirect: "GWA", Created: start}
	for name, tt := range map[string]struct {
		before []referral.Handoff
		first  domain.BalaiCode
	}{
		"the balai that was asked advises another": {[]referral.Handoff{advised}, "GWA"},
		"and the case was offered since":           {[]referral.Handoff{{ID: "i", Box: referral.Out, Stage: "declined", Created: start.Add(time.Hour)}, advised}, "SRK"},
	} {
		err := mgl.store.Update(context.Background(), func(tx domain.Tx) error { return tx.Put(table.CaseHandoffs, string(id), "all", tt.before) })
		if err != nil {
			t.Fatal(err)
		}
		if a, err := mgl.Suggest(t.Context(), worker, id); err != nil || a.Choices[0].Code != tt.first || (a.After == "h") != (tt.first == "GWA") {
			t.Errorf("%s: %+v after %q, %v", name, a.Choices[0], a.After, err)
		}
	}
	if _, err := mgl.Suggest(t.Context(), nobody, id); !errors.Is(err, domain.Forbidden) {
		t.Errorf("without a role: %v", err)
	}
	if _, err := mgl.Suggest(t.Context(), worker, "none"); !errors.Is(err, domain.NotFound) {
		t.Errorf("no such case: %v", err)
	}
}

func TestFreePlacesForAnAgeBand(t *testing.T) {
	p := directory.Profile{Places: []directory.Places{
		{Sex: "L", AgeMin: 12, AgeMax: 17, Free: 1},
		{Sex: "P", AgeMin: 18, Free: 2},
		{AgeMin: 60, Free: 4},
	}}
	for _, tt := range []struct {
		sex, band string
		free      int
		sure      bool
	}{
		{"L", "6-17", 1, false},
		{"L", "0-5", 0, true},
		{"L", "18-59", 0, true},
		{"P", "60+", 6, true},
		{domain.NotYet, "18-59", 2, false},
		{"P", "", 6, false},
	} {
		if free, sure := p.FreeForBand(tt.sex, tt.band); free != tt.free || sure != tt.sure {
			t.Errorf("%+v: got %d, %v", tt, free, sure)
		}
	}
}
