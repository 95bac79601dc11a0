package integration_test

import (
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestACorrectionRequestIsAnsweredWhereTheCaseIs(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil)
		r, ctx, first, second, holder := noticeRound{c, t}, t.Context(), c.Of("TMG"), c.Of("KPG"), c.Of("PLU")
		id := first.Open("Sumira", nil).ID
		_, there := given(c, first, second, id)
		_, there = given(c, second, holder, there)
		holder.Assign(there)
		c.Check()
		shows := func(b *nodetest.Balai, next, words string) (q client.SubjectRequest) {
			t.Helper()
			c.WaitFor(next+" at "+b.Code, func() bool {
				all, _ := b.As("dpo").ListRequests(ctx)
				q, _ = domain.First(all.Items, func(q client.SubjectRequest) bool { return q.Next == next })
				return q.ID != ""
			})
			if page := pageOf(t, b, "head", "/privasi/permintaan/"+q.Case+"/"+q.ID); !strings.Contains(page, words) {
				t.Errorf("the request's page at %s lacks %q", b.Code, words)
			}
			return q
		}
		r.ok(errOf(first.As("head").AskRequest(ctx, string(id), client.NewSubjectRequest{Kind: "perbaikan", From: "wali", Words: "nama"})))
		shows(first, "forwarded", "Kasus kini dipegang "+holder.Name())
		shows(holder, "correct", "Belum ada perubahan")
		holder.Claim(there, domain.DetailName, "Sumirah", domain.Documented, "KTP")
		q := shows(holder, "correct", "Sumirah")
		r.ok(errOf(holder.As("head").AnswerRequest(ctx, q.Case, q.ID, client.SubjectAnswer{Answer: "sudah sesuai KTP"})))
		shows(first, "answer", "Jawaban untuk pemohon")
	})
}
