package access_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// office is a ward with somebody who keeps its privacy.
type office struct {
	*ward
	*privacy.Service
	shredded []string
	forgot   []domain.CaseID
	broken   error                    // what the next erasure fails with
	beside   map[domain.CaseID]string // whose key holds something else of a case
}

func newOffice(t *testing.T, groups ...domain.ConfidentialityGroup) *office {
	t.Helper()
	o := &office{ward: newWard(t, groups...)}
	var err error
	o.Service, err = privacy.New(privacy.Config{
		Accounts: o.ward.Accounts, Zone: time.FixedZone("WIB", 7*3600), Shred: o.shred,
		RemoveFromIndex: func(id domain.CaseID) { o.forgot = append(o.forgot, id) },
		TableHooks: func() feature.TableHookList {
			return feature.TableHookList{{Search: func(_ domain.Tx, see func(feature.Row)) error {
				for id, key := range o.beside {
					see(feature.Row{Who: feature.Who{Cases: []domain.CaseID{id}}, Key: key})
				}
				return nil
			}}}
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// shred erases as the store does, or fails once.
func (o *office) shred(_ context.Context, owners ...string) error {
	if err := o.broken; err != nil {
		o.broken = nil
		return err
	}
	o.shredded = append(o.shredded, owners...)
	o.store.mu.Lock()
	defer o.store.mu.Unlock()
	for k := range o.store.rows {
		if slices.Contains(owners, k.owner) && k.owner != domain.NodeOwner {
			o.store.set(k, nil)
		}
	}
	return nil
}

// put stores a case and its person.
func (o *office) put(c domain.Case, cases ...domain.CaseID) {
	o.t.Helper()
	c.Person = "p"
	who := domain.Person{ID: "p", Cases: cases, Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Sri Rahayu"}}}
	err := o.store.Update(o.t.Context(), func(tx domain.Tx) error {
		if err := tx.Put(table.Persons, string(c.ID), "p", who); err != nil {
			return err
		}
		return tx.Put(table.Cases, string(c.ID), string(c.ID), c)
	})
	if err != nil {
		o.t.Fatal(err)
	}
}

var (
	asked = privacy.NewSubjectRequest{Kind: privacy.AskCopy, From: "wali", Words: "minta salinan berkas"}
	erase = privacy.NewErasure{Reason: revocation.ErasureReasons[0], Letter: "12/2026"}
)

func TestRequestsRunAgainstTheClock(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	_, err := o.AskRequest(ctx, o.asing, wardCase, asked)
	wants(t, "asked by a worker", err, domain.Forbidden)
	first, err := o.AskRequest(ctx, o.dpo, wardCase, asked)
	if err != nil || first.Due.Sub(first.At) != 72*time.Hour || first.Number != o.c.Number {
		t.Fatalf("%+v, %v", first, err)
	}
	late := asked
	late.At = o.clock.now().Add(-71 * time.Hour)
	second, err := o.AskRequest(ctx, o.supervisor, wardCase, late)
	if err != nil {
		t.Fatal(err)
	}
	if o.told(o.head, access.NoticeRequest) != 2 {
		t.Error("the head was not told of both")
	}
	list, err := o.Requests(ctx, o.dpo)
	if err != nil || len(list) != 2 || list[0].ID != second.ID {
		t.Errorf("the most urgent is not the first: %+v, %v", list, err)
	}
	o.clock.pass(2 * time.Hour)
	if !second.Overdue(o.clock.now()) || first.Overdue(o.clock.now()) {
		t.Error("overdue is wrong")
	}
	done := privacy.SubjectAnswer{Answer: "salinan diserahkan hari ini"}
	_, err = o.AnswerRequest(ctx, o.dpo, wardCase, second.ID, done)
	wants(t, "before the copy is made", err, domain.Conflict)
	copied := o.dpo.Did(domain.Export, "archive subject")
	copied.Case, copied.At = wardCase, o.clock.now()
	record(t, o.store, copied)
	if _, err := o.AnswerRequest(ctx, o.dpo, wardCase, second.ID, done); err != nil {
		t.Fatal(err)
	}
	_, err = o.AnswerRequest(ctx, o.dpo, wardCase, second.ID, done)
	wants(t, "answered twice", err, domain.Conflict)
	_, err = o.AnswerRequest(ctx, o.dpo, wardCase, "x", done)
	wants(t, "no such request", err, domain.NotFound)
}

func TestARestrictionStopsWhatGoesOut(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	why := privacy.NewRestriction{Why: "wali keberatan"}
	if _, err := o.Restrict(ctx, o.dpo, wardCase, why); err != nil {
		t.Fatal(err)
	}
	leaves := func() error {
		return o.store.View(func(tx domain.Tx) error {
			_, err := disclosure.AuthorizeDisclosure(tx, wardCase, disclosure.CarriedOut(), time.Time{})
			return err
		})
	}
	wants(t, "restricted", leaves(), domain.Forbidden)
	wants(t, "the head can still take an offer back", o.may(o.head, domain.Offer), "")
	wants(t, "the lead works on", o.may(o.budi, domain.WriteCase), "")
	r, found, err := o.Restriction(ctx, o.budi, wardCase)
	if err != nil || !found || r.Why != why.Why {
		t.Errorf("%+v, %v, %v", r, found, err)
	}
	_, _, err = o.Restriction(ctx, o.asing, wardCase)
	wants(t, "seen by somebody else", err, domain.Forbidden)
	again, err := o.Restrict(ctx, o.supervisor, wardCase, privacy.NewRestriction{Why: "alasan yang lain"})
	if err != nil || again.Why != why.Why {
		t.Errorf("restricted twice: %+v, %v", again, err)
	}
	for range 2 {
		wants(t, "lift", o.Lift(ctx, o.dpo, wardCase), "")
	}
	wants(t, "after it", leaves(), "")
}

func TestWithoutTheGrantNobodyReadsWhyACaseIsHeldOrRestricted(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	_, err := o.Restrict(ctx, o.dpo, wardCase, privacy.NewRestriction{Why: "takut statusnya diketahui"})
	wants(t, "restrict", err, "")
	_, err = o.Hold(ctx, o.dpo, wardCase, privacy.NewHold{Needed: "sidang perdagangan orang", Paper: "B-12/TPPO"})
	wants(t, "hold", err, "")
	wants(t, "secret", o.store.Update(ctx, func(tx domain.Tx) error {
		c, err := domain.CaseOf(tx, wardCase)
		c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretTPPO}
		return errors.Join(err, tx.Put(table.Cases, string(c.ID), string(c.ID), c))
	}), "")
	for _, by := range []domain.Actor{o.dpo, o.supervisor, o.head} {
		for _, granted := range []bool{false, true} {
			if by.Grants = nil; granted {
				by.Grants = []domain.ConfidentialityGroup{domain.SecretTPPO}
			}
			r, restricted, err1 := o.Restriction(ctx, by, wardCase)
			again, err2 := o.Restrict(ctx, by, wardCase, privacy.NewRestriction{Why: "alasan yang lain"})
			h, held, err3 := o.Held(ctx, by, wardCase)
			if err := errors.Join(err1, err2, err3); err != nil || !restricted || !held {
				t.Fatalf("%v: restricted %v, held %v, %v", by.Roles, restricted, held, err)
			}
			for _, words := range []string{r.Why, again.Why, h.Needed, h.Paper} {
				if (words != "") != granted {
					t.Errorf("%v with grants %v reads %q", by.Roles, by.Grants, words)
				}
			}
		}
	}
}

func TestAPersonIsToldRolesAndPurposes(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	for range 2 {
		if _, err := o.Team(ctx, o.budi, wardCase); err != nil {
			t.Fatal(err)
		}
	}
	_, err := o.Team(ctx, o.asing, wardCase)
	wants(t, "somebody else", err, domain.Forbidden)
	o.clock.pass(24 * time.Hour)
	if _, err := o.BreakGlass(ctx, o.asing, wardCase, emergency); err != nil {
		t.Fatal(err)
	}
	looks, err := o.Looks(ctx, o.budi, wardCase)
	if err != nil {
		t.Fatal(err)
	}
	want := []privacy.Look{
		{Day: "2026-03-03", Role: domain.Worker, What: privacy.LookEmergency, Times: 1},
		{Day: "2026-03-02", Role: domain.Worker, What: privacy.LookRefused, Times: 1},
		{Day: "2026-03-02", Role: domain.Worker, What: privacy.LookRead, Times: 2},
	}
	slices.SortFunc(looks, func(a, b privacy.Look) int { return a.Times - b.Times })
	slices.SortFunc(want, func(a, b privacy.Look) int { return a.Times - b.Times })
	for _, l := range want {
		if !slices.Contains(looks, l) {
			t.Errorf("%+v is missing of %+v", l, looks)
		}
	}
	if len(looks) != len(want) {
		t.Errorf("%d looks, want %d: %+v", len(looks), len(want), looks)
	}
	_, err = o.Looks(ctx, o.asing, wardCase)
	wants(t, "printed by somebody else", err, domain.Forbidden)
}

// What people wrote about a secret case is for those with its grant. That there is
// something to watch over is not hidden.
func TestWordsAboutASecretCaseAreHidden(t *testing.T) {
	o := newOffice(t, domain.SecretHIV)
	ctx := t.Context()
	o.asing.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	g, err := o.BreakGlass(ctx, o.asing, wardCase, emergency)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := o.AskRequest(ctx, o.dpo, wardCase, asked); err != nil {
		t.Fatal(err)
	}
	for by, words := range map[*domain.Actor]bool{&o.supervisor: false, &o.head: false, &o.dpo: true} {
		glass, err1 := o.Emergencies(ctx, *by)
		requests, err2 := o.Requests(ctx, *by)
		if err := errors.Join(err1, err2); err != nil || len(glass) != 1 || len(requests) != 1 {
			t.Fatalf("%v sees %v and %v, %v", by.Roles, glass, requests, err)
		}
		if (glass[0].Why != "") != words || (requests[0].Words != "") != words {
			t.Errorf("%v reads %q and %q", by.Roles, glass[0].Why, requests[0].Words)
		}
	}
	verdict := access.GlassReview{Verdict: access.Justified, Words: "sudah benar begitu"}
	_, err = o.JudgeEmergency(ctx, o.supervisor, wardCase, g.ID, verdict)
	wants(t, "judged unseen", err, domain.Forbidden)
	_, err = o.JudgeEmergency(ctx, o.dpo, wardCase, g.ID, verdict)
	wants(t, "judged by the officer", err, "")
}

func TestABreachNamesThoseAffected(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	o.put(o.c, wardCase)
	from := o.clock.now()
	if _, err := o.Team(ctx, o.budi, wardCase); err != nil {
		t.Fatal(err)
	}
	o.clock.pass(time.Hour)
	breach := privacy.NewBreach{
		Kinds: []string{"identitas"}, How: "telepon petugas hilang dengan sesi terbuka", Known: o.clock.now(), From: from, To: o.clock.now(), User: o.budi.User,
	}
	_, err := o.NoteIncident(ctx, o.budi, breach)
	wants(t, "noted by a worker", err, domain.Forbidden)
	i, err := o.NoteIncident(ctx, o.dpo, breach)
	if err != nil || i.Due.Sub(i.Known) != 72*time.Hour {
		t.Fatalf("%+v, %v", i, err)
	}
	_, who, err := o.Affected(ctx, o.dpo, i.ID)
	if err != nil || len(who) != 1 || who[0].Case != wardCase || who[0].Times != 1 || who[0].Name != "S. R." {
		t.Errorf("the officer sees %+v, %v", who, err)
	}
	if _, who, err = o.Affected(ctx, o.head, i.ID); err != nil || who[0].Name != "Sri Rahayu" {
		t.Errorf("the head sees %+v, %v", who, err)
	}
	for name, narrow := range map[string]func(*privacy.NewBreach){
		"another account": func(b *privacy.NewBreach) { b.User = o.psi.User },
		"another token":   func(b *privacy.NewBreach) { b.Token = "00000000000000000000000000000001" },
		"another case":    func(b *privacy.NewBreach) { b.Case = "000000000000000000000000000000c9" },
		"another time":    func(b *privacy.NewBreach) { b.From, b.To = from.Add(-2*time.Hour), from.Add(-time.Hour) },
	} {
		b := breach
		narrow(&b)
		other, err := o.NoteIncident(ctx, o.dpo, b)
		if err != nil {
			t.Fatal(err)
		}
		if _, who, err := o.Affected(ctx, o.dpo, other.ID); err != nil || len(who) != 0 {
			t.Errorf("%s: %+v, %v", name, who, err)
		}
	}
	yes, now := true, o.clock.now()
	_, err = o.ChangeIncident(ctx, o.dpo, i.ID, 1, privacy.BreachPatch{Closed: &yes})
	wants(t, "closed before anybody was told", err, domain.Invalid)
	i, err = o.ChangeIncident(ctx, o.dpo, i.ID, 1, privacy.BreachPatch{ToldAgency: &now, ToldPeople: &now, Closed: &yes})
	if err != nil || !i.Told() {
		t.Fatalf("%+v, %v", i, err)
	}
	_, err = o.ChangeIncident(ctx, o.dpo, i.ID, 1, privacy.BreachPatch{Closed: &yes})
	wants(t, "a stale edit", err, domain.Conflict)
	if both, ok := domain.BothVersions(err); !ok || both.Current == nil {
		t.Error("the two versions are not shown")
	}
}

// Of a file that got out, its fingerprint finds the cases that keep it, and who
// may have given it out.
func TestABreachOfOneDocument(t *testing.T) {
	o := newOffice(t)
	ctx := t.Context()
	from := o.clock.now()
	const leaked, other = "000000000000000000000000000000d1", "000000000000000000000000000000d2"
	digest := strings.Repeat("ab", 32)
	line := func(id domain.CaseID, doc domain.DocumentID, act domain.Action, what string) domain.AuditEntry {
		return domain.AuditEntry{
			User: o.budi.User, Act: string(act), What: what, Case: id, Document: doc, Outcome: domain.Done, At: o.clock.now(),
		}
	}
	lines := map[string]domain.AuditEntry{
		"opened":                  line("000000000000000000000000000000c1", leaked, domain.ReadCase, "document content"),
		"another one opened":      line("000000000000000000000000000000c2", other, domain.ReadCase, "document content"),
		"not known which":         line("000000000000000000000000000000c3", "", domain.ReadCase, "document content"),
		"copied whole":            line("000000000000000000000000000000c4", "", domain.Export, "archive"),
		"only read":               line("000000000000000000000000000000c5", "", domain.ReadCase, "case"),
		"a case that has no copy": line("000000000000000000000000000000c6", "", domain.Export, "archive"),
	}
	err := o.store.Update(ctx, func(tx domain.Tx) error {
		for what, l := range lines {
			if err := (access.AuditTrail{}).Record(tx, l); err != nil {
				return err
			}
			if what == "a case that has no copy" {
				continue
			}
			for id, sum := range map[domain.DocumentID]string{leaked: digest, other: strings.Repeat("cd", 32)} {
				if err := tx.Put(table.Documents, string(l.Case), string(id), domain.Document{ID: id, Case: l.Case, Digest: sum}); err != nil {
					return err
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	breach := privacy.NewBreach{
		Kinds: []string{"dokumen"}, How: "surat beredar di percakapan warga", Known: from, From: from, To: o.clock.now(),
	}
	affected := func(digest string) (cases []string) {
		t.Helper()
		breach.Digest = digest
		i, err := o.NoteIncident(ctx, o.dpo, breach)
		if err != nil {
			t.Fatal(err)
		}
		_, who, err := o.Affected(ctx, o.dpo, i.ID)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range who {
			cases = append(cases, strings.TrimLeft(string(a.Case), "0"))
		}
		slices.Sort(cases)
		return cases
	}
	if got, want := affected(strings.ToUpper(digest[:16])), []string{"c1", "c3", "c4"}; !slices.Equal(got, want) {
		t.Errorf("affected %v, want %v", got, want)
	}
	if got := affected(""); len(got) != len(lines) {
		t.Errorf("the control: without a document %v", got)
	}
	breach.Digest = strings.Repeat("ef", 32)
	_, err = o.NoteIncident(ctx, o.dpo, breach)
	wants(t, "a file that nobody has", err, domain.Invalid)
	breach.Digest = "abc"
	_, err = o.NoteIncident(ctx, o.dpo, breach)
	wants(t, "no fingerprint", err, domain.Invalid)
}

// A long trail is read in pieces, and nothing of it is left out.
func TestABreachReadsTheWholeTrail(t *testing.T) {
	o := newOffice(t)
	o.put(o.c, wardCase)
	from := o.clock.now()
	err := o.store.Update(t.Context(), func(tx domain.Tx) error {
		for n := range 2500 {
			line := domain.AuditEntry{User: o.budi.User, Act: string(domain.ReadCase), Outcome: domain.Done, At: o.clock.now()}
			if n == 0 {
				line.Case = wardCase
			}
			if err := (access.AuditTrail{}).Record(tx, line); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	i, err := o.NoteIncident(t.Context(), o.dpo, privacy.NewBreach{
		Kinds: []string{"identitas"}, How: "seluruh jejak diperiksa sampai awal", Known: from, From: from, To: o.clock.now(),
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, who, err := o.Affected(t.Context(), o.dpo, i.ID); err != nil || len(who) != 1 {
		t.Errorf("%+v, %v", who, err)
	}
}

func TestPrivacyConfigSaysAllThatIsMissing(t *testing.T) {
	_, err := privacy.New(privacy.Config{})
	if err == nil || !strings.HasSuffix(err.Error(), ": Accounts, RemoveFromIndex, Shred, Zone") {
		t.Errorf("built of nothing: %v", err)
	}
}
