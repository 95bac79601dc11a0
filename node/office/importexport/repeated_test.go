package importexport_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/cases/search"
	"serasi/node/cases/search/casesearch"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/platform/access"
)

// newPilot is a balai with the real search index, whose head has all grants, and whose supervisor has none.
func newPilot(t testing.TB) (w *world, granted domain.Actor) {
	w, granted = newWorld(t), head
	index, base := search.New(), w.conf.Base
	base.Store = w.db
	var err error
	w.cases, err = caseload.New(caseload.Config{Base: base, Index: casesearch.Over(index), Blobs: w.db})
	w.must(err)
	w.must(w.cases.Rebuild(t.Context(), nil))
	w.conf.Cases, w.conf.FindDuplicates, w.conf.RemoveFromIndex = w.cases, casesearch.Over(index).Doubles, index.Remove
	w.desk, err = importexport.New(w.conf)
	w.must(err)
	for _, by := range []domain.Actor{head, chief} {
		w.put(table.Users, "", string(by.User), domain.User{ID: by.User, Name: by.Name, Roles: by.Roles, Unit: by.Unit})
	}
	for _, group := range domain.ConfidentialityGroups {
		w.put(table.Grants, "", string(head.User)+"/"+string(group), access.Grant{User: head.User, Group: group, Until: w.now.AddDate(5, 0, 0)})
	}
	granted.Grants = domain.ConfidentialityGroups
	return w, granted
}

// An importer takes uploads through their steps.
type importer struct {
	*world
	by domain.Actor
}

func (i importer) after(u importexport.Upload, err error) importexport.Upload {
	i.Helper()
	i.must(err)
	i.must(i.desk.Finish(i.Context()))
	u, err = i.desk.Get(i.Context(), i.by, u.ID, importexport.GetOptions{})
	i.must(err)
	return u
}

func (i importer) check(file string) importexport.Upload {
	return i.answer(i.after(i.desk.Upload(i.Context(), i.by, "", "daftar", strings.NewReader(file))))
}

func (i importer) answer(u importexport.Upload, answers ...importexport.ImportAnswer) importexport.Upload {
	m := importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults, Answers: answers}
	return i.after(i.desk.Map(i.Context(), i.by, u.ID, u.Version, m))
}

func (i importer) run(u importexport.Upload) importexport.Upload {
	return i.after(i.desk.Start(i.Context(), i.by, u.ID, u.Version, importexport.RunChoice{}))
}

func (i importer) enter(file string) importexport.Upload { return i.run(i.check(file)) }

func (i importer) undo(u importexport.Upload) importexport.Upload {
	return i.after(i.desk.Undo(i.Context(), i.by, u.ID, u.Version))
}

func (i importer) rows(u importexport.Upload) []importexport.ImportRow {
	page, err := i.desk.Rows(i.Context(), i.by, u.ID, "", "", 1000)
	i.must(err)
	return page.Items
}

func personQuestions(u importexport.Upload) []importexport.ImportQuestion {
	return slices.DeleteFunc(slices.Clone(u.Questions), func(q importexport.ImportQuestion) bool { return q.About != importexport.AskPerson })
}

// written counts the cases, notes and tasks.
func (w *world) written() [3]int {
	return [3]int{w.count(table.Cases), w.count(table.Notes), w.count(table.Tasks)}
}

func (w *world) textOf(id domain.CaseID, tables ...table.Name) (text string) {
	for _, t := range tables {
		w.must(w.db.View(func(tx domain.Tx) error {
			rows, err := stored.As[any](t).Rows(tx, id)
			text += fmt.Sprint(rows)
			return err
		}))
	}
	return text
}

func (w *world) equal(what string, got, want any) {
	w.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.Errorf("%s:\n got %v\nwant %v", what, got, want)
	}
}

const (
	pilotHeadings = "No. Induk,Nama,NIK,L/P,Umur,Alamat,Tempat Ditemukan,Tanggal Masuk,Jenis PPKS,Lama Tinggal,Alergi\n"
	pilotRegister = pilotHeadings + `011/PM/2025,Sumiyati,,P,74,Dusun Krajan,,2025-02-14,Lanjut usia telantar,,
012/PM/2025,Bagas Wicaksana,3372011706950004,L,31,Jl. Kenari 8,,2025-06-16,Korban NAPZA,,
013/PM/2025,Mr. X,,L,45,,Terminal Tirtonadi,2025-08-19,Gelandangan,,
014/PM/2025,Karto Dimejo,3372012203480002,L,78,Jl. Nangka 2,,2025-09-22,Lanjut usia telantar,14 bulan,
`
)

func TestASupervisorWithoutTheGrantImportsTheRegisterAgain(t *testing.T) {
	w, granted := newPilot(t)
	first, second := importer{w, granted}, importer{w, chief}
	cases := first.rows(first.enter(pilotRegister))
	before := w.written()
	u := second.check(pilotRegister)
	second.after(w.desk.Start(t.Context(), chief, u.ID, u.Version, importexport.RunChoice{Doubles: true}))
	w.equal("after the same file, with possible duplicates", w.written(), before)

	later := strings.NewReplacer("NAPZA,,", "NAPZA,,penisilin", "14 bulan", "15 bulan", "480002", "480003").Replace(pilotRegister) +
		"058/PM/2026,Sumiyati,,P,71,Dusun Ngemplak,,2026-10-20,Lanjut usia telantar,,udang\n"
	second.enter(later)
	w.equal("cases, notes and tasks", w.written(), [3]int{before[0] + 1, before[1] + 3, before[2] + 1})
	w.equal("the namesake's allergy in the first file", strings.Contains(w.textOf(cases[0].Case, table.Notes), "udang"), false)
	w.equal("a task in the confidential case", strings.Contains(w.textOf(cases[1].Case, table.Tasks), "alergi"), true)
}

func TestAnUploaderWithoutTheGrantSeesTheSameEitherWay(t *testing.T) {
	seen := map[bool]string{}
	for isKnown, hidden := range map[bool]string{true: "012/PM/2025,Bagas Wicaksana", false: "099/PM/2025,Yosef Kolimon"} {
		w, granted := newPilot(t)
		importer{w, granted}.enter(pilotHeadings + hidden + ",,L,31,Jl. Kenari 8,,2025-06-16,Korban NAPZA,,\n")
		i := importer{w, chief}
		look := func(u importexport.Upload) importexport.Upload {
			text, err := json.Marshal([]any{u, i.rows(u)})
			w.must(err)
			seen[isKnown] += string(text) + "\n"
			return u
		}
		u := look(i.run(look(i.check(pilotRegister))))
		w.equal("cases", w.count(table.Cases), map[bool]int{true: 4, false: 5}[isKnown])
		row := importer{w, granted}.rows(u)[1]
		if _, err := w.cases.Get(t.Context(), chief, row.Case+row.For); !isKind(err, domain.NotFound) {
			t.Errorf("the uploader opens the confidential case: %v", err)
		}
		look(i.undo(u))
		w.equal("cases after the undo", w.count(table.Cases), 1)
	}
	w := world{TB: t}
	w.equal("what the uploader sees of a known person", seen[true], seen[false])
}

func TestANodeThatIsBehindStartsNoImportOfPeople(t *testing.T) {
	w, granted := newPilot(t)
	u := importer{w, granted}.check(pilotRegister)
	behind := restorestate.Behind{Peers: map[domain.BalaiCode]time.Time{"KRT": {}}}
	w.must(w.db.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Settings, domain.NodeOwner, restorestate.BehindRow.ID, behind)
	}))
	if _, err := w.desk.Start(t.Context(), granted, u.ID, u.Version, importexport.RunChoice{}); !isKind(err, domain.Conflict) {
		t.Errorf("the start: %v", err)
	}
}

func TestAPlainRowOfAHiddenCaseIsUnknownOnce(t *testing.T) {
	w, granted := newPilot(t)
	const plain = pilotHeadings + "012/PM/2025,Bagas Wicaksana,,L,31,,,2025-06-16,Gelandangan,,penisilin\n"
	first, second := importer{w, granted}, importer{w, chief}
	hidden := first.rows(first.enter(pilotRegister))[1].Case
	second.undo(second.enter(plain))
	w.equal("asked about a double that was undone", strings.Contains(w.textOf(hidden, table.Tasks), "dua kali"), false)
	double := second.rows(second.enter(plain))[0]
	for _, word := range []string{"penisilin", "hal baru: alergi", double.Number} {
		w.equal("the hidden case has "+word, strings.Contains(w.textOf(hidden, table.Notes, table.Tasks), word), true)
	}
	shown, err := w.cases.Doubles(t.Context(), chief, double.Case)
	w.must(err)
	w.equal("what the plain case shows", []any{shown, w.textOf(double.Case, table.Tasks)}, "[[] []]")
	before := w.written()
	second.enter(plain)
	w.equal("after the same file", w.written(), before)

	granted.Roles = chief.Roles
	w.done(w.cases.Judge(t.Context(), granted, hidden, double.Case, domain.Judgement{Verdict: domain.Different, Why: "Hanya senama."}))
	w.equal("asked after the verdict", strings.Contains(w.textOf(hidden, table.Tasks), "dua kali"), false)
}

func TestAConfidentialReadmissionIsImportedOnceWithoutTheGrant(t *testing.T) {
	const headings, person = "Nama;Tgl Lahir;Jenis PPKS;Tgl Masuk;Tgl Keluar\n", "Bagas Wicaksana;1995-06-17;Korban NAPZA;"
	const old, present = person + "2022-03-20;2023-04-21\n", person + "2026-05-22;\n"
	for _, files := range [][]string{{old + present}, {present + old}, {old, old + present}, {old, present, old + present}} {
		w, granted := newPilot(t)
		i := importer{w, chief}
		var uploads []importexport.Upload
		for _, file := range files {
			uploads = append(uploads, i.enter(headings+file))
		}
		before := w.written()
		i.enter(headings + old + present)
		importer{w, granted}.enter(headings + present + old)
		w.equal(fmt.Sprint("cases, notes and tasks of ", files), w.written(), [3]int{2, before[1], before[2]})
		if len(files) == 1 {
			i.undo(uploads[0])
			w.equal("cases after the undo", w.count(table.Cases), 0)
		}
	}
}

func TestARunThatIsInterruptedDoublesNobody(t *testing.T) {
	w, granted := newPilot(t)
	lines := []string{"Nama;L/P;Tempat Ditemukan;Jenis PPKS"}
	for row := range 240 { // pairs that nothing tells apart
		lines = append(lines, fmt.Sprint("Mr. X;L;Terminal ", row%120, []string{";Gelandangan", ";Korban NAPZA"}[row%2]))
	}
	importer{w, granted}.enter(strings.Join(lines[:61], "\n"))
	u := importer{w, chief}.check(strings.Join(lines, "\n"))
	u, err := w.desk.Start(t.Context(), chief, u.ID, u.Version, importexport.RunChoice{})
	w.must(err)
	stops := 0
	u = w.interrupted(u, &stops)
	w.equal("stopped, imported, unchanged, cases", []any{stops > 2, u.Opened, u.Unchanged, w.count(table.Cases)}, "[true 210 30 240]")
}

func TestWhoseARowIs(t *testing.T) {
	const headings = "No. Induk;Nama;NIK;Tgl Lahir;Alamat;Tgl Masuk;Tgl Keluar\n"
	const register = headings + `011/A;Soetedjo;3372012203480002;;;2025-02-14;
012/A;Paimin;;1961-05-13;;2025-02-15;
013/A;Paimin;3372011706950004;;;2025-02-16;
;Sumiyati;;;Dusun Krajan;2025-02-17;
015/A;Wagiman;;1950-06-20;;2020-02-18;2021-02-18
016/A;Karto;;;;;
`
	w, granted := newPilot(t)
	i := importer{w, granted}
	cases := i.rows(i.enter(register))
	for row, want := range map[string]string{
		"11-a;SOETEDJO;;;;;":                    "0",
		";Sutejo;3372012203480002;;;;":          "0",
		"011/A;Soetedjo;3372012203480007;;;;":   "0",
		";Paimin;;1961-05-13;;;":                "1",
		";Sumiyati;;;Dusun Krajan;2025-02-17;":  "3",
		"016/A;Karto;;;;;2026-11-19":            "5 leaving",
		"090/A;Wagiman;;1950-06-20;;2026-02-18": "again",
		";Soetedjo;;;;2025-02-14;":              "asked",
		";Sumiyati;;;;;":                        "asked",
		";Sumiyati;;;Dusun Ngemplak;;":          "asked",
		"011/A;Suroso;;;;;":                     "asked",
		";Suroso;3372012203480002;;;;":          "asked",
		"077/A;Paimin;;1961-05-13;;;":           "asked",
		"012/A;Paimin;3372011706950004;;;;":     "asked",
		"078/A;Yosef Kolimon;;;;;":              "new",
	} {
		u := i.check(headings + row + "\n")
		r, got := i.rows(u)[0], "new"
		switch {
		case len(personQuestions(u)) > 0:
			got = "asked"
		case r.Known == "again":
			got = r.Known
		case r.Known != "":
			got = fmt.Sprint(slices.IndexFunc(cases, func(c importexport.ImportRow) bool { return c.Case == r.For }))
		}
		if slices.ContainsFunc(r.News, func(n importexport.RowNews) bool { return n.Kind == registerimport.FactLeaving }) {
			got += " leaving"
		}
		w.equal(row, got, want)
	}
}

func TestAnAnswerAboutARowIsKeptUntilItsImportIsUndone(t *testing.T) {
	w, granted := newPilot(t)
	i := importer{w, granted}
	known := i.rows(i.enter("Nama;Umur\nSumiyati;74\n"))[0]
	const file = "Nama;Umur;Alergi;Keterangan\nSumiyati;71;udang;percobaan bunuh diri\n"
	u := i.check(file)
	q := personQuestions(u)[0]
	w.equal("the question", []any{q.Examples, q.Choices[0].EN},
		"[[Sumiyati 71 Keterangan: percobaan bunuh diri Alergi: udang] The same person as in case "+known.Number+"]")
	w.equal("the stored question names the case", strings.Contains(w.stored(table.Imports), known.Number), false)
	u = i.run(i.answer(u, importexport.ImportAnswer{Key: q.Key, Answer: q.Choices[0].Code}))
	w.equal("cases, and unchanged rows", []int{w.count(table.Cases), i.check(file).Unchanged}, "[1 1]")
	i.undo(u)
	i.run(i.answer(i.check(file), importexport.ImportAnswer{Key: q.Key, Answer: "other"}))
	w.equal("cases, and unchanged rows", []int{w.count(table.Cases), i.check(file).Unchanged}, "[2 1]")
	w.must(w.db.Shred(t.Context(), string(known.Case)))
	w.equal("remembered after an erasure", w.count(table.RegisterRows), 1)
}

func TestTheRunChecksAgain(t *testing.T) {
	w, granted := newPilot(t)
	i := importer{w, granted}
	first, second := i.check(pilotRegister), i.check(pilotRegister)
	claims := []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Sumiyati", Standing: domain.Stated}}
	in := domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Claims: claims}
	_, _, _, err := w.cases.Open(t.Context(), worker, in)
	w.must(err)
	first, second = i.run(first), i.run(second)
	w.equal("opened, held, unchanged, cases", []int{first.Opened, first.Doubles, second.Unchanged, w.count(table.Cases)}, "[3 1 3 4]")
}

func TestOnlyUrgentNewsGivesATask(t *testing.T) {
	w, granted := newPilot(t)
	i := importer{w, granted}
	const row = "No. Induk;Nama;Keterangan\n011/A;Paimin;"
	i.enter(row + "baik\n")
	for remark, tasks := range map[string]int{
		"suka berkebun": 0, "sudah 4 bulan": 0,
		"ingin bunuh diri": 1, "alergi udang": 1, "fenitoin 100mg": 1, "sudah wafat": 1, "sudah pulang": 1, "rutin minum ARV": 1,
	} {
		before := w.count(table.Tasks)
		i.enter(row + remark + "\n")
		i.enter(row + remark + "\n")
		w.equal(remark, w.count(table.Tasks)-before, tasks)
	}
}

// enterAsBefore opens a case as an import of 0.7 did, which remembered no row.
func (w *world) enterAsBefore(u importexport.Upload, line string) (c domain.Case) {
	l, _, _ := importexport.ReadPerson(u, w.now, strings.Split(line, ",")...)
	w.must(w.db.Update(w.Context(), func(tx domain.Tx) (err error) {
		c, _, err = w.cases.Enter(tx, head, l)
		return err
	}))
	return c
}

func TestCasesOfAnEarlierReleaseAreKnownAndTheirDoublesReported(t *testing.T) {
	w, granted := newPilot(t)
	i := importer{w, granted}
	file := strings.NewReplacer("011/PM/2025", "", "013/PM/2025", "").Replace(pilotRegister)
	u, lines := i.check(file), strings.Split(file, "\n")[1:5]
	var first []domain.Case
	for _, line := range lines {
		first = append(first, w.enterAsBefore(u, line))
	}
	w.now = w.now.AddDate(0, 2, 0)
	w.equal("unchanged rows", i.check(file).Unchanged, 4)
	doubles := []domain.Case{w.enterAsBefore(u, lines[1]), w.enterAsBefore(u, lines[2])}
	w.must(w.desk.ReportEarlierDoubles(t.Context()))
	w.equal("tasks", w.count(table.Tasks), 2)
	for n, double := range doubles {
		shown, err := w.cases.Doubles(t.Context(), granted, first[n+1].ID)
		w.must(err)
		w.equal("asked and listed", []any{strings.Contains(w.textOf(first[n+1].ID, table.Tasks), double.Number), len(shown)}, "[true 1]")
	}
}

func TestAMiddleNameIsPartOfTheName(t *testing.T) {
	w, granted := newPilot(t)
	i := importer{w, granted}
	for _, headings := range []string{"First Name,Middle Name,Last Name", "Nama Depan,Nama Tengah,Nama Belakang"} {
		rows := i.rows(i.check(headings + "\nTiurma,Uli,Simbolon\nYosef,,Kolimon\n"))
		w.equal(headings, rows[0].Understood.Name+", "+rows[1].Understood.Name, "Tiurma Uli Simbolon, Yosef Kolimon")
	}
}

// BenchmarkRepeatedImport uploads, checks and runs a register whose people are all known.
func BenchmarkRepeatedImport(b *testing.B) {
	for _, n := range []int{600, 6000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			w, granted := newPilot(b)
			i, file := importer{w, granted}, []string{"No. Induk;Nama;L/P;Umur;Alamat;Tgl Masuk;Lama Tinggal"}
			for row := range n {
				name := givenNames[row%len(givenNames)] + " " + letters(row)
				file = append(file, fmt.Sprintf("%05d/PM;%s;L;%d;Jl. Melati %d;2025-03-20;3 bulan", row+1, name, 20+row%60, row))
			}
			i.enter(strings.Join(file, "\n"))
			for b.Loop() {
				w.equal("unchanged rows", i.enter(strings.Join(file, "\n")).Unchanged, n)
			}
		})
	}
}
