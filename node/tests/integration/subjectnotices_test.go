package integration_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A noticeRound is balai between which a person's wishes travel.
type noticeRound struct {
	*nodetest.Cluster
	t *testing.T
}

func (r noticeRound) ok(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// noticeStates are that of the balai itself, and those of all holders in alphabetical order.
func noticeStates(w client.Wish) string {
	var lines []string
	for _, l := range w.Lines {
		lines = append(lines, strings.TrimSpace(fmt.Sprint(l.Holder, l.Ways, " ", l.State, " ", l.Ground)))
	}
	slices.Sort(lines)
	return strings.Join(append([]string{w.State}, lines...), ", ")
}

// stands waits until the one wish of a kind at a balai stands so.
func (r noticeRound) stands(b *nodetest.Balai, kind, want string) (found client.Wish) {
	r.t.Helper()
	var last string
	r.WaitFor(fmt.Sprintf("the %s at %s to stand at %q", kind, b.Code, want), func() bool {
		list, _ := b.As("dpo").ListWishes(r.t.Context(), client.ListWishesQuery{})
		found, _ = domain.First(list.Items, func(w client.Wish) bool { return w.Kind == kind })
		if now := noticeStates(found); now != last {
			last = now
			r.t.Logf("%s at %s: %s", kind, b.Code, now)
		}
		return last == want
	})
	return found
}

// erases has the head agree to an erasure that waits, and a second person confirm it if it is of a case.
func (r noticeRound) erases(b *nodetest.Balai, stands string) {
	r.t.Helper()
	id, erasure := r.stands(b, "erasure", stands).ID, ""
	r.onceDocumentsAreConfirmed(func() error {
		v, err := b.As("head").DecideWish(r.t.Context(), id, client.WishDecision{})
		erasure = v.Erasure
		return err
	})
	if erasure != "" {
		dpo := b.SignIn("dpo")
		r.onceDocumentsAreConfirmed(func() error { return errOf(dpo.ConfirmErasure(r.t.Context(), erasure)) })
	}
}

// onceDocumentsAreConfirmed repeats a step of an erasure. A restored node lists its documents again for the
// responsible balai, and refuses to erase them until that balai has answered.
func (r noticeRound) onceDocumentsAreConfirmed(step func() error) {
	r.t.Helper()
	var err error
	r.WaitFor("the documents to be confirmed", func() bool {
		err = step()
		return err == nil || !strings.Contains(err.Error(), "has not yet received everything")
	})
	r.ok(err)
}

func (r noticeRound) erase(b *nodetest.Balai, id domain.CaseID) {
	r.t.Helper()
	over, err := b.Case(id)
	r.ok(err)
	b.Close(over.Case)
	e, err := b.As("head").AskErasure(r.t.Context(), string(id), client.NewErasure{Reason: "permintaan penerima manfaat", Letter: "7/2026"})
	r.ok(err)
	r.ok(errOf(b.SignIn("dpo").ConfirmErasure(r.t.Context(), e.ID)))
	r.Erased(over.Case)
}

// nowhere stops all balai, and looks for a word in each row and file.
func (r noticeRound) nowhere(word string) {
	r.Check()
	for _, b := range r.Balai {
		b.Stop()
		b.Inside(func(tx domain.Tx) error { return (&bench{t: r.t}).nothingSays(tx, word) })
		for _, folder := range []string{"blobs", "packets"} {
			if files, err := filepath.Glob(filepath.Join(b.Dir, folder, "*")); err != nil || len(files) > 0 {
				r.t.Errorf("left at %s in %s: %v, %v", b.Code, folder, files, err)
			}
		}
	}
}

// A case went through three balai and a hospital, and a fourth balai declined it. The person withdraws, and
// asks for erasure while the balai in between is off and the first is restored from an old backup.
func TestAnErasureReachesEverybodyWhoHadTheCase(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnErasureReachesEverybodyWhoHadTheCase)
}

func testAnErasureReachesEverybodyWhoHadTheCase(t *testing.T) {
	c := nodetest.Start(t, behindRouters("BTR"), "SRK", "MGL", "GWA", "BTR", "BKS")
	r, ctx := noticeRound{c, t}, t.Context()
	mgl, btr, srk, gwa := c.Of("MGL"), c.Of("BTR"), c.Of("SRK"), c.Of("GWA")
	id := mgl.Open(rare+" Kencana", nil).ID
	mgl.Consent(id, client.ConsentInput{Scope: "processing", Purpose: "agar " + rare + " pulih", How: "written", GivenBy: "person"})
	mgl.Document(id, "letter", "surat "+rare, "isi "+rare)
	mgl.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	r.ok(errOf(mgl.As("head").ReferOutside(ctx, string(id), client.NewOutside{
		Partner: "M00001", Reason: rare + " demam", Wanted: "periksa", Basis: "vital interest", BasisWhy: "darurat",
	})))
	h := mgl.Offer(id, "GWA", map[string]any{"reason": rare + " sakit"})
	gwa.WaitStage(h.ID, "offered")
	gwa.Act(h.ID, "decline", map[string]any{"reason": "penuh", "text": rare + " belum dapat"})
	mgl.WaitStage(h.ID, "declined")
	old := mgl.Backup()
	_, id = given(c, mgl, btr, id)
	btr.Assign(id)
	btr.Note(id, "progress", rare+" tidur")
	_, id = given(c, btr, srk, id)
	srk.Assign(id)

	consents, err := srk.As("head").ListConsents(ctx, string(id))
	r.ok(err)
	r.ok(errOf(srk.As("worker").WithdrawConsent(ctx, string(id), consents.Items[0].ID)))
	r.stands(srk, "withdrawal", "done, BTR[file] done, GWA[referral] done, M00001[letter] to write, MGL[file] done")

	btr.Stop()
	r.erase(srk, id)
	r.erases(mgl, "waiting, GWA[referral] waiting, M00001[letter] to write")
	r.stands(srk, "erasure", "done, BTR[file] sent, GWA[referral] waiting, M00001[letter] to write, MGL[file] done")

	mgl.Stop()
	mgl.Restore(old)
	mgl.Start()
	mgl.WaitLevel()
	r.stands(srk, "erasure", "done, BTR[file] sent, GWA[referral] waiting, M00001[letter] to write, MGL[file] waiting")
	there := r.stands(mgl, "erasure", "waiting, GWA[referral] waiting, M00001[letter] to write")
	paper, err := mgl.As("dpo").GetWishLetter(ctx, there.ID, "M00001")
	if r.ok(err); paper.Name != rare+" Kencana" || len(paper.Papers) != 1 {
		t.Errorf("the hospital cannot tell whom the letter is about: %+v", paper)
	}
	r.ok(errOf(mgl.As("head").NoteWishReply(ctx, there.ID, "M00001", client.WishReply{State: "refused", Ground: "law"})))
	r.ok(errOf(mgl.As("head").NoteWishReply(ctx, r.stands(mgl, "withdrawal", "done, GWA[referral] done, M00001[letter] to write").ID, "M00001", client.WishReply{State: "done"})))
	r.erases(mgl, "waiting, GWA[referral] waiting, M00001[letter] refused law")
	r.erases(gwa, "waiting")
	btr.Start()
	r.erases(btr, "waiting")

	r.stands(srk, "withdrawal", "done, BTR[file] done, GWA[referral] done, M00001[letter] done, MGL[file] done")
	notice := r.stands(srk, "erasure", "done, BTR[file] done, GWA[referral] done, M00001[letter] refused law, MGL[file] done")
	sheet, err := srk.As("dpo").GetWishSheet(ctx, notice.ID)
	last := r.stands(btr, "erasure", "done").BackupsEnd
	if r.ok(err); sheet.Open != 0 || sheet.Refusals != 1 || sheet.BackupsEnd.Before(last) || !last.After(notice.BackupsEnd) {
		t.Errorf("the sheet, when the last backup ends at %v: %+v", last, sheet)
	}
	r.nowhere(rare)
}

// What a balai was given without the file goes too: a service referral, an order, and a request that it passed on.
func TestAnErasureReachesWhoeverGotAPart(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnErasureReachesWhoeverGotAPart)
}

func testAnErasureReachesWhoeverGotAPart(t *testing.T) {
	p := newPostRound(t)
	r, ctx, srk, mgl, gwa := noticeRound{p.Cluster, t}, t.Context(), p.srk, p.mgl, p.Of("GWA")
	asked, err := gwa.As("head").TakeDownPublicRequest(ctx, client.Submission{Need: "kruk untuk " + rare, Name: rare})
	r.ok(err)
	r.ok(errOf(gwa.As("head").PassPublicRequest(ctx, asked.ID, 1, client.RequestPassing{To: "SRK"})))
	var came client.PublicRequest
	r.WaitFor("the request", func() bool {
		page, _ := srk.As("head").ListPublicRequests(ctx, client.ListPublicRequestsQuery{})
		came, _ = domain.First(page.Items, func(client.PublicRequest) bool { return true })
		return came.ID != ""
	})
	var opened struct{ Case domain.Case }
	srk.Must("worker", http.MethodPost, "/public-requests/"+came.ID+"/case", nodetest.At{Version: came.Version, Body: map[string]string{"name": rare}}, &opened)
	id := opened.Case.ID
	r.WaitFor("GWA to hear that its request was answered", func() bool { // until then it refuses to erase it
		_, err := gwa.As("head").GetPublicRequest(ctx, asked.ID)
		return client.IsStatus(err, http.StatusNotFound)
	})
	r.ok(errOf(srk.As("worker").AskDevice(ctx, string(id), client.DeviceRequest{Device: "kruk", Measures: "90 cm", To: "MGL"})))
	h, err := srk.As("head").OfferReferral(ctx, string(id), client.Terms{To: "MGL", Reason: rare, Wanted: "fisioterapi", Basis: "vital interest", BasisWhy: "darurat"})
	r.ok(err)
	referred := domain.HandoffID(h.ID)
	mgl.WaitStage(referred, "offered")
	mgl.Act(referred, "accept", nil)
	srk.WaitStage(referred, "accepted")
	all, err := srk.As("head").ListHolders(ctx, string(id))
	if r.ok(err); len(all.Holders) != 2 {
		t.Fatalf("the holders: %+v", all)
	}

	srk.Claim(id, domain.DetailName, "Ayu "+rare, domain.Documented, "KTP")
	r.ok(errOf(mgl.As("head").DecideWish(ctx, r.stands(mgl, "correction", "waiting").ID, client.WishDecision{})))
	if there, here := mgl.Handoff(referred).Summary.Initials, srk.Handoff(referred).Summary.Initials; there == here || !strings.HasPrefix(there, "A") {
		t.Errorf("the initials are %q there, and were %q", there, here)
	}
	r.stands(srk, "correction", "done, MGL[referral] done")

	r.erase(srk, id)
	waiting := r.stands(mgl, "erasure", "waiting")
	if _, err := mgl.As("head").DecideWish(ctx, waiting.ID, client.WishDecision{}); !client.IsStatus(err, http.StatusConflict) {
		t.Errorf("an erasure while the service goes on: %v", err)
	}
	mgl.Act(referred, "start", nil)
	mgl.WaitStage(referred, "in-service")
	mgl.Act(referred, "report", map[string]any{"reason": "selesai", "text": rare + " sudah dilatih"})
	mgl.WaitStage(referred, "reported")
	r.erases(mgl, "waiting")
	if left, err := mgl.As("head").ListDevices(ctx, client.ListDevicesQuery{Show: "pesanan"}); err != nil || len(left.Items) > 0 {
		t.Errorf("the workshop still has the order: %+v, %v", left.Items, err)
	}
	r.erases(gwa, "waiting")
	r.stands(srk, "erasure", "done, GWA[request origin] done, MGL[referral order] done")
	r.nowhere(rare)
}

// Both ends come back from a file that is older than the wishes. Their backup peers have the revocations, and among them whom to tell.
func TestANoticeOutlivesARestoreOfBothEnds(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testANoticeOutlivesARestoreOfBothEnds)
}

func testANoticeOutlivesARestoreOfBothEnds(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	r, ctx, mgl, gwa := noticeRound{c, t}, t.Context(), c.Of("MGL"), c.Of("GWA")
	first := mgl.Open(rare, nil)
	mgl.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	toHospital := client.NewOutside{Partner: "M00001", Reason: "demam", Wanted: "periksa", Basis: "vital interest", BasisWhy: "darurat"}
	r.ok(errOf(mgl.As("head").ReferOutside(ctx, string(first.ID), toHospital)))
	_, id := given(c, mgl, gwa, first.ID)
	gwa.Assign(id)
	gwa.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Puskesmas Contoh", "kind": "rumah sakit"}, nil)
	files := []nodetest.Saved{mgl.Backup(), gwa.Backup()}

	mgl.Must("head", http.MethodPut, "/cases/"+string(first.ID)+"/restriction", map[string]string{"why": "atas permintaannya"}, nil)
	r.stands(gwa, "restriction", "done")
	e, err := mgl.As("head").AskErasure(ctx, string(first.ID), client.NewErasure{Reason: "permintaan penerima manfaat", Letter: "7/2026"})
	r.ok(err)
	r.ok(errOf(mgl.SignIn("dpo").ConfirmErasure(ctx, e.ID)))
	c.Erased(first)
	r.ok(errOf(gwa.As("head").DecideWish(ctx, r.stands(gwa, "erasure", "waiting").ID, client.WishDecision{Refuse: "care"})))
	const before = "done, GWA[file] refused care, M00001[letter] to write"
	notice := r.stands(mgl, "erasure", before)
	r.ok(errOf(mgl.As("head").NoteWishReply(ctx, notice.ID, "M00001", client.WishReply{State: "numbered"})))
	paper, err := mgl.As("dpo").GetWishLetter(ctx, notice.ID, "M00001")
	r.ok(err)
	var register struct{ Items []letter.RegisterEntry }
	mgl.Must("head", http.MethodGet, "/letters/register", nil, &register)
	if !slices.ContainsFunc(register.Items, func(e letter.RegisterEntry) bool {
		return e.Kind == letter.PrivacyLetter && e.Number == paper.Issued.Number
	}) {
		t.Errorf("the letter %+v is not in the register: %+v", paper.Issued, register)
	}

	for i, b := range []*nodetest.Balai{mgl, gwa} {
		b.WaitKept()
		b.WaitKept() // a revocation follows its batch
		b.Stop()
		if got, err := b.ComeBack(nodetest.Comeback{Key: files[i], WithFile: true}); err != nil || !got.HasRevocations {
			t.Fatalf("%s came back as %+v: %v", b.Code, got, err)
		}
		b.Start()
		b.WaitLevel()
		r.stands(gwa, "erasure", "refused")
		r.stands(mgl, "erasure", before)
	}
	again, err := mgl.As("dpo").GetWishLetter(ctx, notice.ID, "M00001")
	if r.ok(err); again.Issued != paper.Issued || again.To.Name != "RSUD Contoh" || again.Name != "" {
		t.Errorf("the letter was %+v, and is %+v", paper, again)
	}
	limit, err := gwa.As("head").GetRestriction(ctx, string(id))
	if r.ok(err); limit.From != "MGL" {
		t.Errorf("the restriction from afar: %+v", limit)
	}
	r.ok(gwa.As("head").GoOnWhileBehind(ctx))                             // its file is older than the backup peers' copy
	r.ok(errOf(gwa.As("head").ReferOutside(ctx, string(id), toHospital))) // care goes on
	c.Check()
}
