package report_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/report"
)

func TestWithoutTheGrantSecretCategoriesAreOneRow(t *testing.T) {
	w := newWorld(t)
	month := report.MonthOf(w.now)
	for _, category := range []string{"11", "16", "18"} {
		w.serve(w.open("P", "1990", domain.Intake{PPKS: []string{category}}))
	}
	seen := func(grants ...domain.ConfidentialityGroup) (rows string) {
		by := head
		by.Grants = grants
		r, err := w.desk.Get(t.Context(), by, month, false)
		w.must(err)
		for _, f := range r.Breakdown(report.ByPPKS) {
			rows += fmt.Sprintf("%s:%d ", f.Group, f.Closing)
		}
		for _, c := range r.Corrections {
			if strings.HasPrefix(c.Code, "ppks/") && strings.HasSuffix(c.Code, "/closing") {
				rows += fmt.Sprintf("%s:%s>%s ", c.Code, c.Was, c.Now)
			}
		}
		for _, group := range []string{"16", report.SecretGroup} {
			behind, err := w.desk.Behind(t.Context(), by, month, "ppks/"+group+"/closing", "")
			w.must(err)
			rows += fmt.Sprintf("[%d]", behind.Total)
		}
		return rows
	}
	want := func(got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("the reader sees %q, want %q", got, want)
		}
	}
	want(seen(), "11:1 rahasia:2 [0][2]")
	want(seen(domain.SecretHIV), "11:1 16:1 rahasia:1 [1][1]")
	want(seen(domain.ConfidentialityGroups...), "11:1 16:1 18:1 [1][0]")

	then := w.now
	w.now = w.now.AddDate(0, 1, 0)
	r, err := w.desk.Get(t.Context(), head, month, false)
	w.must(err)
	_, err = w.desk.Sign(t.Context(), head, month, r.Hash)
	w.must(err)
	w.now = then
	w.serve(w.open("P", "1990", domain.Intake{PPKS: []string{"17"}}))
	want(seen(), "11:1 rahasia:2 ppks/rahasia/closing:2>3 [0][2]")
}
