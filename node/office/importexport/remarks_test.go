package importexport_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/importexport"
)

func TestRemarksThatAreNotUnderstoodAreAskedAbout(t *testing.T) {
	w := newWorld(t)
	w.run()
	const file = "Nama;Umur;Keterangan\nAndi;30;kontrol tiap bulan di poli Melati\nSiti;30;butuh kursi roda\n"
	u := w.upload(file)
	if u.OpenQuestions() != 1 || fmt.Sprint(u.Questions[0].Examples) != "[kontrol tiap bulan di poli Melati]" {
		t.Fatalf("asked %+v", u.Questions)
	}
	w.reads(u, "secrecy", "- !; -")
	u = w.answer(u, "remarks-C", "some")
	w.reads(u, "secrecy", "- !; -")
	w.reads(w.answer(u, "remarks-C", "no"), "secrecy", "-; -")

	u = w.upload(file) // the next file may have other remarks
	w.reads(u, "secrecy", "- !; -")
	u = w.answer(u, "remarks-C", "HIV")
	w.reads(u, "secrecy", "HIV; -")
	seen, err := w.desk.Get(t.Context(), head, u.ID, importexport.GetOptions{})
	if err != nil || len(seen.Questions[0].Examples) != 0 {
		t.Errorf("a colleague sees %+v, %v", seen.Questions, err)
	}
	for _, answer := range []string{"no", "NAPZA"} {
		m := importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults, Answers: []importexport.ImportAnswer{{Key: "remarks-C", Answer: answer}}}
		if _, err := w.desk.Map(t.Context(), head, u.ID, u.Version, m); !isKind(err, domain.Forbidden) {
			t.Errorf("a colleague answers %s: %v", answer, err)
		}
	}
	rows := w.rows(w.start(u, importexport.RunChoice{}), importexport.RowOpened)
	if a, b := w.file(rows[0].Case).Case, w.file(rows[1].Case).Case; fmt.Sprint(a.Confidentiality, b.Confidentiality) != "[HIV] []" {
		t.Errorf("opened with %v and %v", a.Confidentiality, b.Confidentiality)
	}
}
