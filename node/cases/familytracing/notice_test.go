package familytracing_test

import (
	"encoding/json"
	"fmt"
	"os"
	"testing"

	"serasi/node/cases/familytracing"
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

func TestNoticesPairAndPeopleDecide(t *testing.T) {
	for _, atOnce := range []bool{false, true} {
		w := newWorld(t)
		here, there := w.srk.open("sex", "P"), w.bks.open(sutinah...)
		w.bks.post(w.bks.open(), familytracing.Sought, "30-44", "")
		w.bks.post(w.bks.open(), familytracing.Found, "60-74", "")
		older, sought := w.bks.post(w.bks.open(), familytracing.Sought, "75+", ""), w.bks.post(there, familytracing.Sought, "60-74", "rambut putih")
		found := w.srk.post(here, familytracing.Found, "60-74", "tahi lalat")
		if len(found.Pairs) != 2 || found.Pairs[0].ID != sought.ID || len(w.srk.board()) != 5 {
			t.Fatalf("%+v", found.Pairs)
		}
		w.equal(w.srk.wants(), "[tracing pairs]")
		w.is(w.srk.Judge(t.Context(), lead, here, found.ID, familytracing.Judgement{Balai: "BKS", Notice: older.ID}), nil)
		if w.settle(); w.travelled("says") {
			t.Fatal("a no travels")
		}
		w.is(w.srk.Judge(t.Context(), lead, here, found.ID, familytracing.Judgement{Balai: "BKS", Notice: sought.ID, Maybe: true}), nil)
		if atOnce {
			w.is(w.bks.Judge(t.Context(), lead, there, sought.ID, familytracing.Judgement{Balai: "SRK", Notice: found.ID, Maybe: true}), nil)
			w.settle()
		} else {
			if w.settle(); w.travelled("tahi") || w.travelled("rambut") || len(w.srk.wants()) > 0 {
				t.Fatal(w.wire, w.srk.wants())
			}
			w.equal(w.bks.contact(there, familytracing.Deciding).Slip.ID, found.ID)
			w.bks.agree(there, "rambut putih")
		}
		w.equal(w.bks.contact(there, familytracing.Joined).Theirs.Marks, "tahi lalat")
		joined := w.srk.contact(here, familytracing.Joined)
		w.equal(joined.Theirs.Marks, "rambut putih")
		w.is(w.srk.Reunite(t.Context(), lead, here, joined.ID, familytracing.Reunion{}), nil)
		w.settle()
		w.equal(len(w.srk.board()), 3)
	}
}

func TestNoBalaiHidesAnothersNoticeByTakingItsID(t *testing.T) {
	w := newWorld(t)
	here := w.srk.open()
	sought, found := w.bks.post(w.bks.open(), familytracing.Sought, "60-74", ""), w.srk.post(here, familytracing.Found, "60-74", "")
	w.stated["OLD"] = w.stated["BKS"]
	w.is(w.srk.Judge(t.Context(), lead, here, found.ID, familytracing.Judgement{Balai: "OLD", Notice: sought.ID}), nil)
	if pairs := w.srk.file(here).Notices[0].Pairs; len(pairs) != 1 || pairs[0].Balai != "BKS" {
		t.Errorf("%+v", pairs)
	}
}

func TestNobodyIsFoundLongBeforeTheyWereLost(t *testing.T) {
	w := newWorld(t)
	w.bks.post(w.bks.open(), familytracing.Sought, "60-74", "")
	here := w.srk.open()
	for month, pairs := range map[string]int{"2025-12": 0, "2026-01": 1, "2026-03": 1} {
		p := familytracing.Posting{Traits: familytracing.Traits{Kind: familytracing.Found, Sex: "P", Age: "60-74", Province: "73", Month: month}}
		w.equal(len(must(w.srk.Post(t.Context(), lead, here, p)).Pairs), pairs)
	}
	for _, bad := range []familytracing.Traits{
		{},
		{Kind: "found", Sex: "P", Age: "60-74", Province: "29", Month: "2026-01"},
		{Kind: "found", Sex: "P", Age: "60-74", Province: "33", Month: "2026-04"},
	} {
		_, err := w.srk.Post(t.Context(), lead, here, familytracing.Posting{Traits: bad})
		w.is(err, domain.Invalid)
	}
}

func TestNoticesEndByThemselves(t *testing.T) {
	w := newWorld(t)
	here := w.srk.open()
	w.srk.post(here, familytracing.Found, "60-74", "")
	w.pass(familytracing.NoticeDays)
	w.equal(len(w.bks.board()), 1)
	w.now = w.now.AddDate(0, 0, 1)
	w.equal(len(w.bks.board()), 0) // although its balai has said nothing
	w.settle()
	w.equal(w.srk.file(here).Notices[0].Ended, "2026-06-01")
}

func TestADeathAndAClosingEndTheSearchAndNotTheContact(t *testing.T) {
	w := newWorld(t)
	here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
	w.srk.ask(here)
	w.srk.post(here, familytracing.Found, "60-74", "")
	w.bks.agree(there, "")
	w.srk.agree(here, "")
	death := feature.Death{Case: w.srk.edit(here, func(c *domain.Case) { c.Died = "2026-03-02" }), Noted: w.now}
	raise(w.srk, death)
	w.pass(1)
	w.equal([]any{w.bks.board(), w.srk.file(here).Questions[0].Ended}, "[[] 2026-03-02]")

	w.srk.post(here, familytracing.Found, "60-74", "") // for the next of kin
	raise(w.srk, death)
	w.settle()
	w.equal(len(w.bks.board()), 1)
	raise(w.srk, feature.ClosedCase{Case: w.srk.edit(here, func(c *domain.Case) { c.State = domain.Closed })})
	w.settle()
	w.equal(len(w.bks.board()), 0)
	w.bks.contact(there, familytracing.Joined)
}

// The file has what the first release with tracing states, and the texts that it blinds. Other balai may still run it.
func TestFormat1IsStillRead(t *testing.T) {
	w := newWorld(t)
	var golden struct {
		Statement json.RawMessage
		Keys      []string
	}
	w.is(json.Unmarshal(must(os.ReadFile("testdata/format-1.json")), &golden), nil)
	w.stated["BKS"] = golden.Statement
	w.equal(w.srk.board(), "[{{0123456789abcdef0123456789abcdef {sought P 60-74 32 2025-12} 2026-04-01} BKS }]")
	w.equal(must(w.srk.Budgets(t.Context(), lead))[0], "{SRK 16 0 0 5 BKS}")
	w.equal(familytracing.KeyTexts(familytracing.Keys{NIK: nik, KK: kk, Name: "Hj. Siti Choiriyah", Year: "1955", Mother: "Karsijem"}), golden.Keys)
}

func FuzzWhatABalaiStatesAndSays(f *testing.F) {
	var golden struct{ Statement json.RawMessage }
	if err := json.Unmarshal(must(os.ReadFile("testdata/format-1.json")), &golden); err != nil {
		f.Fatal(err)
	}
	f.Add([]byte(golden.Statement))
	f.Add([]byte(`{"id":"0123456789abcdef0123456789abcdef","blinded":"AAAA"}`))
	f.Add([]byte(`{"to":"0123456789abcdef0123456789abcdef","from":"0123456789abcdef0123456789abcdef","who":{"phone":"0271"},"details":{}}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		w := newWorld(t)
		here := w.srk.open(sutinah...)
		w.srk.post(here, familytracing.Found, "60-74", "")
		w.stated["OLD"] = body
		for _, kind := range []string{"question", "contact"} {
			_ = w.bks.tell(t.Context(), "SRK", fmt.Appendf(nil, `{"courier":%q,"kind":"tracing %s","body":%s}`, w.newID(), kind, body))
		}
		w.settle()
		must(w.srk.Budgets(t.Context(), lead))
		for _, pair := range w.srk.file(here).Notices[0].Pairs {
			if !domain.IsID(pair.ID) || pair.Kind != familytracing.Sought {
				t.Errorf("%+v is paired", pair)
			}
		}
	})
}
