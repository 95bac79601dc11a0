package report_test

import (
	"os"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/report"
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

func TestTheFileSaysOfEachFigureWhatThePageSays(t *testing.T) {
	w := newWorld(t)
	w.serve(w.open("P", "1990-08-17", domain.Intake{Source: "diantar keluarga"}))
	typed := map[string]string{"functioning": "40", "aftercare.due": "2", "aftercare.done": "5"}
	_, err := w.desk.Enter(t.Context(), head, 0, report.Entries{Month: "2026-01", Values: typed})
	w.must(err)
	w.warns("2026-01", map[string]int{"check.aftercare": 3})
	file, err := w.desk.Download(t.Context(), head, "2026-01", "csv", false, domain.English)
	w.must(err)
	for _, want := range []string{
		"median time to answer,,hours,none", "Social functioning improved,40,%,entered by hand", ",1,people,", "Age,adults,", "Sex,female,",
		"How people came,brought by the family,",
	} {
		if !strings.Contains(string(file.Content), want) {
			t.Errorf("the file lacks %q:\n%s", want, file.Content)
		}
	}
}
