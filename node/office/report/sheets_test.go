package report_test

import (
	"os"
	"strings"
	"testing"

	"serasi/node/domain"
)

func TestListsAreWholeAndInWords(t *testing.T) {
	w, people := newWorld(t), 2
	if os.Getenv("PROOF") != "" {
		people = 2001 // the first release stopped at 2,000
	}
	for range people {
		w.serve(w.open("P", "1990-08-17", domain.Intake{PPKS: []string{"11", "12"}}))
	}
	list, err := w.desk.People(t.Context(), head, "2026-01", "in", "csv", domain.Indonesian)
	w.must(err)
	if n := strings.Count(string(list.Content), "11 Gelandangan; 12 Pengemis"); n != people {
		t.Errorf("%d of %d people are listed with both categories", n, people)
	}
	if n := strings.Count(string(list.Content), ",3 Asesmen komprehensif,"); n != people {
		t.Errorf("%d of %d people have their stage in words: %.300s", n, people, list.Content)
	}
	month, err := w.desk.Download(t.Context(), head, "2026-01", "csv", false, domain.Indonesian)
	if err != nil || !strings.Contains(string(month.Content), "\nJenis kelamin,") {
		t.Errorf("%s, %v", month.Content, err)
	}
}
