package directory_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/directory"
)

// tell brings a message to the house of a balai, if it can be reached.
func (s *street) tell(ctx context.Context, from, to domain.BalaiCode, text []byte) error {
	s.mu.Lock()
	d := s.houses[to]
	s.texts = append(s.texts, text)
	s.mu.Unlock()
	if d == nil {
		return errors.New("cannot be reached")
	}
	if to == s.earlier && bytes.Contains(text, []byte(`"end"`)) {
		return domain.Invalid.Because("this is neither a question nor an answer")
	}
	return d.post.Hear(ctx, from, text)
}

var messages atomic.Int64

func newMessageID() string { return fmt.Sprintf("%032x", messages.Add(1)) }

// Deliver does once what the directory and its courier do in the background.
func (b *balai) Deliver(ctx context.Context) error {
	return errors.Join(b.FollowSearches(ctx), b.post.Watch(ctx), b.post.Deliver(ctx))
}

func (b *balai) Hear(ctx context.Context, from domain.BalaiCode, body []byte) error {
	return b.post.Hear(ctx, from, fmt.Appendf(nil, `{"courier":%q,"kind":"place","body":%s}`, newMessageID(), body))
}

func ok(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Several balai are asked for a place without a name. One is away, and gets the
// question when it is back; answers find their way too, each once.
func TestAskingAroundWithoutAName(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	mgl, srk := open(t, s, "MGL"), open(t, s, "SRK")
	id := domain.CaseID(strings.Repeat("c", 32))
	b := caseload.Bundle{Case: domain.Case{
		ID: id, Number: "MGL-2026-00007", State: domain.Open, Lead: worker.User,
		Cluster: "anak", Urgency: domain.Within3d, Need: "kursi roda untuk Rekaan",
	}}
	for kind, value := range map[domain.DetailKind]string{
		domain.DetailName: "Rara Rekaan", domain.DetailNIK: "3307014708150001", domain.DetailBorn: "2015-08-07", domain.DetailSex: "P",
		domain.DetailRegion: "33.07.01", domain.DetailMother: "Ibu Rekaan", domain.DetailPhone: "0811000111",
	} {
		b.Person.Claims = append(b.Person.Claims, domain.IdentityDetail{Kind: kind, Value: value, Standing: domain.Stated, At: start})
	}
	ok(t, mgl.store.Update(t.Context(), func(tx domain.Tx) error {
		return errors.Join(tx.Put(table.Cases, string(id), string(id), b.Case), tx.Put(table.Persons, string(id), "bundle", b))
	}))

	if _, err := mgl.AskAround(t.Context(), nobody, id, []domain.BalaiCode{"SRK"}); !errors.Is(err, domain.Forbidden) {
		t.Errorf("somebody without a role asked: %v", err)
	}
	for name, to := range map[string][]domain.BalaiCode{"nobody": nil, "itself": {"MGL"}, "twice": {"SRK", "SRK"}, "no node": {"BTR"}} {
		if _, err := mgl.AskAround(t.Context(), worker, id, to); !errors.Is(err, domain.Invalid) {
			t.Errorf("asked %s: %v", name, err)
		}
	}
	_, err := mgl.AskAround(t.Context(), worker, id, []domain.BalaiCode{"GWA", "SRK"})
	ok(t, err)
	for range 2 { // the second round brings nothing twice
		ok(t, mgl.Deliver(t.Context()))
	}
	heard, err := srk.Heard(t.Context(), worker)
	ok(t, err)
	if len(heard) != 1 || heard[0].From != "MGL" || heard[0].Question.AgeBand != "6-17" || heard[0].Question.Sex != "P" || heard[0].Question.Region != "33.07" {
		t.Fatalf("at SRK: %+v", heard)
	}
	for _, text := range s.texts {
		for _, secret := range []string{"Rekaan", "3307014708150001", "2015-08", "00007", string(id), "0811", "33.07.01"} {
			if strings.Contains(string(text), secret) {
				t.Errorf("the question tells %s: %s", secret, text)
			}
		}
	}

	gwa := open(t, s, "GWA") // it is back
	ok(t, mgl.Deliver(t.Context()))
	if heard, err := gwa.Heard(t.Context(), worker); err != nil || len(heard) != 1 {
		t.Errorf("at GWA, which was away: %+v, %v", heard, err)
	}

	if _, err := srk.AnswerInquiry(t.Context(), worker, heard[0].ID, directory.PlaceAnswer{Answer: directory.HasPlace}); !errors.Is(err, domain.Invalid) {
		t.Errorf("a place from no day on: %v", err)
	}
	_, err = srk.AnswerInquiry(t.Context(), worker, heard[0].ID, directory.PlaceAnswer{Answer: directory.HasPlace, From: "2026-03-11", Text: "wali ikut"})
	ok(t, err)
	for range 2 {
		ok(t, srk.Deliver(t.Context()))
	}
	asked, err := mgl.Inquiries(t.Context(), worker, id)
	ok(t, err)
	if len(asked) != 1 || asked[0].Asked[0].Answer != nil || asked[0].Asked[0].Arrived.IsZero() || asked[0].Asked[1].Answer == nil || asked[0].Asked[1].Answer.Text != "wali ikut" {
		t.Errorf("at MGL: %+v", asked)
	}

	// A balai that was not asked cannot answer, and nonsense is refused.
	ok(t, mgl.Hear(t.Context(), "QQQ", []byte(`{"id":"`+asked[0].ID+`","answer":{"answer":"no"}}`)))
	if after, err := mgl.Inquiries(t.Context(), worker, id); err != nil || after[0].Asked[0].Answer != nil || after[0].Asked[1].Answer.Answer != directory.HasPlace {
		t.Errorf("a stranger answered: %+v, %v", after, err)
	}
	for name, text := range map[string]string{
		"no id": `{"question":{"urgency":"3d"}}`, "text in a band": `{"id":"` + asked[0].ID + `","question":{"urgency":"3d","ageBand":"Rara"}}`,
		"too long": `{"id":"` + asked[0].ID + `","answer":{"answer":"no","text":"` + strings.Repeat("x", 50_000) + `"}}`,
		"neither":  `{"id":"` + asked[0].ID + `"}`,
	} {
		if err := srk.Hear(t.Context(), "MGL", []byte(text)); !errors.Is(err, domain.NotFound) { // refused for good
			t.Errorf("%s: %v", name, err)
		}
	}

	srk.now = srk.now.Add(91 * 24 * time.Hour)
	ok(t, srk.Deliver(t.Context()))
	if heard, err := srk.Heard(t.Context(), worker); err != nil || len(heard) != 0 {
		t.Errorf("an old question stays: %+v, %v", heard, err)
	}
}
