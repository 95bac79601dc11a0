package integration_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

const wrongNIK, rightNIK = "3372014504490001", "3372014504490007"

// pagesOf signs in, and returns what gets a page, or posts a form to it, and looks for texts in the answer.
func (r noticeRound) pagesOf(b *nodetest.Balai, login string) func(path string, form url.Values, texts ...string) {
	browser := newHomeBrowser(r.t)
	browser.send(http.MethodPost, b.URL()+"/masuk", url.Values{"login": {login}, "password": {nodetest.Password}})
	return func(path string, form url.Values, texts ...string) {
		r.t.Helper()
		method := http.MethodPost
		if form == nil {
			method = http.MethodGet
		}
		status, page := browser.send(method, b.URL()+path, form)
		for _, text := range texts {
			if !strings.Contains(page, text) {
				r.t.Errorf("%s %s (%d) lacks %q", method, path, status, text)
			}
		}
	}
}

// hasTasks returns the path of the first.
func (r noticeRound) hasTasks(b *nodetest.Balai, login, kind string, want int) string {
	r.t.Helper()
	list, err := b.As(login).ListErrands(r.t.Context(), client.ListErrandsQuery{Kind: kind})
	r.ok(err)
	if len(list.Items) != want {
		r.t.Fatalf("%s has %d tasks %q, want %d", login, len(list.Items), kind, want)
	}
	return append(list.Items, client.Errand{})[0].Path
}

// signReport returns the id of a signed social report.
func (r noticeRound) signReport(b *nodetest.Balai, id domain.CaseID, to string) string {
	ctx := r.t.Context()
	v, err := b.As("worker").BeginLetter(ctx, client.BeginLetterInput{Kind: "report", Case: string(id)})
	r.ok(err)
	v, err = b.As("worker").EditLetter(ctx, v.Letter.ID, v.Letter.Version, client.LetterPatchInput{To: &client.Addressee{Name: to}})
	r.ok(err)
	v, err = b.As("worker").ActOnLetter(ctx, v.Letter.ID, "submit", v.Letter.Version, client.ActOnLetterInput{})
	r.ok(err)
	r.ok(errOf(b.As("head").ActOnLetter(ctx, v.Letter.ID, "sign", v.Letter.Version, client.ActOnLetterInput{Through: true})))
	return v.Letter.ID
}

// An office has the NIK on a list, and another in a social report. The hospital's letter has none.
func TestACorrectedNIKReachesTheOfficesThatHaveIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil, "SRK"), t}, t.Context()
		srk := r.Of("SRK")
		head, id := srk.As("head"), srk.Open("Wagiyem Usul", nil).ID
		srk.Claim(id, domain.DetailNIK, wrongNIK, domain.Stated, "")
		srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Dinsos Contoh", "kind": "dinsos"}, nil)
		srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
		r.ok(errOf(head.ReferOutside(ctx, string(id), client.NewOutside{
			Partner: "M00002", Reason: "demam", Wanted: "periksa", Basis: "vital interest", BasisWhy: "darurat",
		})))
		drafts, err := head.ProposePeople(ctx, client.NewProposal{
			Programme: "PBI-JK", Partner: "M00001", Cases: []string{string(id)}, Basis: "public task", BasisWhy: "jaminan kesehatan",
		})
		r.ok(err)
		proposal, err := head.SignProposal(ctx, drafts.Items[0].ID, drafts.Items[0].Version, client.ProposalSigning{})
		r.ok(err)
		report := r.signReport(srk, id, "Dukcapil Contoh")
		registry := "S" + strings.ToUpper(report[:7])

		srk.Claim(id, domain.DetailNIK, rightNIK, domain.Documented, "KTP")
		notice := r.stands(srk, "correction", "done, M00001[proposal] to write, "+registry+"[letter] to write")
		page := r.pagesOf(srk, "head")
		page("/privasi/terusan/"+notice.ID+"/surat/M00001", nil, "Dinsos Contoh", "NIK yang benar", rightNIK)
		page("/privasi/terusan/"+notice.ID+"/surat/"+registry, nil, "Dukcapil Contoh", "NIK yang benar", rightNIK)
		page("/usulan/"+proposal.ID+"/lampiran", nil, "Tertulis "+wrongNIK+", sekarang "+rightNIK)
		page("/surat/"+report, nil, "Tertulis "+wrongNIK+", sekarang "+rightNIK)
	})
}

func TestCorrectionsTravelInBothDirections(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil, "SRK", "MGL", "GWA"), t}, t.Context()
		srk, mgl, gwa := r.Of("SRK"), r.Of("MGL"), r.Of("GWA")
		accept := func(b *nodetest.Balai, want string) {
			t.Helper()
			var waiting client.Wish
			r.WaitFor("a correction at "+b.Code, func() bool {
				list, _ := b.As("head").ListWishes(ctx, client.ListWishesQuery{})
				waiting, _ = domain.First(list.Items, func(w client.Wish) bool { return w.State == "waiting" })
				return waiting.ID != ""
			})
			v, err := b.As("head").DecideWish(ctx, waiting.ID, client.WishDecision{})
			r.ok(err)
			if v.State != "done" || len(v.News.Claims) != 1 || v.News.Claims[0].Value != want {
				t.Fatalf("%s: %+v, want %s", b.Code, v, want)
			}
		}
		r.ok(errOf(gwa.As("head").SetPromises(ctx, 0, client.Promises{Items: []client.Promise{{Device: "kruk", Days: 9}}})))
		first := srk.Open("Wagiyem Usul", nil).ID
		srk.Claim(first, domain.DetailNIK, wrongNIK, domain.Stated, "")
		srk.Claim(first, domain.DetailSex, "L", domain.Stated, "")
		_, id := given(r.Cluster, srk, mgl, first)
		mgl.Assign(id)
		later := time.Now().Add(2 * time.Second) // a claim of the offer's own second counts as part of the file
		r.WaitFor("a later second", func() bool { return time.Now().After(later) })
		r.ok(errOf(mgl.As("worker").AskDevice(ctx, string(id), client.DeviceRequest{Device: "kruk", Measures: "90 cm", To: "GWA"})))
		terms := client.Terms{To: "GWA", Reason: "uji", Wanted: "fisioterapi", Basis: "vital interest", BasisWhy: "darurat"}
		h, err := mgl.As("head").OfferReferral(ctx, string(id), terms)
		r.ok(err)
		referred := domain.HandoffID(h.ID)
		gwa.WaitStage(referred, "offered")
		mgl.WaitStage(referred, "offered")
		orderSays := func(sex string) func() bool {
			return func() bool {
				list, _ := gwa.As("head").ListDevices(ctx, client.ListDevicesQuery{})
				return len(list.Items) == 1 && list.Items[0].Sex == sex
			}
		}
		r.WaitFor("the order", orderSays("L"))

		mgl.Claim(id, domain.DetailPhone, "0800 0000 0001", domain.Stated, "")
		mgl.Claim(id, domain.DetailPhone, "0800 0000 0002", domain.Stated, "") // the first balai never had a number
		mgl.Claim(id, domain.DetailNIK, rightNIK, domain.Documented, "KTP")
		accept(srk, rightNIK)
		r.stands(mgl, "correction", "done, SRK[file] done")

		mgl.Claim(id, domain.DetailSex, "P", domain.Documented, "KTP")
		accept(srk, "P")
		accept(gwa, "P")
		r.WaitFor("the corrected order", orderSays("P"))
		if sex := gwa.Handoff(referred).Summary.Sex; sex != "P" {
			t.Errorf("the referral still says %q", sex)
		}
	})
}

func TestTheRightPersonIsAskedForConsent(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil, "SRK", "MGL"), t}, t.Context()
		srk := r.Of("SRK")
		page := r.pagesOf(srk, "worker")
		for _, tt := range []struct {
			age                  int
			gave, mustGive, task string
		}{{16, "person", "guardian", tasklist.AskGuardian}, {19, "guardian", "person", tasklist.AskAdult}} {
			id := srk.Open("Rendi "+tt.gave, nil).ID
			srk.Claim(id, domain.DetailBorn, time.Now().AddDate(-tt.age, 0, 0).Format(time.DateOnly), domain.Verified, "akta")
			old, err := srk.As("worker").AddConsent(ctx, string(id), client.ConsentInput{
				Scope: "sharing", Recipient: "MGL", Purpose: "rujukan", How: "written", GivenBy: tt.gave, At: time.Now().AddDate(-2, 0, 0),
			})
			r.ok(err)
			byConsent := client.Terms{To: "MGL", Reason: "uji", Wanted: "fisioterapi", Basis: "consent"}
			if _, err := srk.As("head").OfferReferral(ctx, string(id), byConsent); !client.IsStatus(err, http.StatusUnprocessableEntity) {
				t.Fatalf("at %d, on the word of the %s: %v", tt.age, tt.gave, err)
			}
			urgent := client.Terms{To: "MGL", Reason: "uji", Wanted: "periksa", Basis: "vital interest", BasisWhy: "darurat"}
			r.ok(errOf(srk.As("head").OfferReferral(ctx, string(id), urgent)))

			aunt, err := srk.As("worker").AddSomeone(ctx, string(id), client.SomeoneDetails{Name: "Sumarni", Relation: "bibi"})
			r.ok(err)
			yes := client.NewsAnswer{Answer: "progress", GivenBy: "person", How: "spoken"}
			if _, err := srk.As("worker").RecordNewsAnswer(ctx, string(id), aunt.ID, yes); (err == nil) != (tt.age >= 18) {
				t.Errorf("at %d, the person's own yes to updates: %v", tt.age, err)
			}

			path := r.hasTasks(srk, "worker", tt.task, 1)
			page(path, nil, `value="`+old.ID+`"`)
			page(path, url.Values{"consents": {old.ID}, "givenBy": {tt.mustGive}, "how": {"spoken"}})
			r.hasTasks(srk, "worker", tt.task, 0)
			r.ok(errOf(srk.As("head").OfferReferral(ctx, string(id), byConsent)))
		}
	})
}

func TestRenamingTheBalaiAsksForANewLetterhead(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		r, ctx := noticeRound{nodetest.Start(t, nil, "SRK"), t}, t.Context()
		srk := r.Of("SRK")
		page := r.pagesOf(srk, "head")
		setLetterhead := func(version int, lines string) {
			page("/surat/pengaturan", url.Values{"bagian": {"kop"}, "_versi": {fmt.Sprint(version)}, "kop.lines": {lines}, "kop.place": {"Solo"}})
		}
		const ownWording = "KEMENTERIAN SOSIAL\n" // the default letterhead follows the name by itself
		setLetterhead(0, ownWording+strings.ToUpper(srk.Name()))
		for version, name := range []string{"Sentra Harapan Baru", "Sentra Harapan"} {
			r.hasTasks(srk, "head", directory.NewLetterhead, 0)
			p, err := srk.As("head").OwnProfile(ctx)
			r.ok(err)
			p.Name = name
			r.ok(errOf(srk.As("head").SetOwnProfile(ctx, p.Version, p)))
			lines := ownWording + strings.ToUpper(name)
			page(r.hasTasks(srk, "head", directory.NewLetterhead, 1), nil, lines+"</textarea>")
			setLetterhead(version+1, lines)
		}
		r.hasTasks(srk, "head", directory.NewLetterhead, 0)
	})
}
