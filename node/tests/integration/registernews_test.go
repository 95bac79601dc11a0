package integration_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/office/importexport"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

const (
	registerHeadings = "Nama;Tanggal Lahir;JK;Tanggal Masuk;Tanggal Keluar;Alasan Keluar;No HP;Alergi;Risiko;Keterangan\n"
	registerToday    = "2027-01-04"
)

// A registerRow is one stay in a balai's own spreadsheet.
type registerRow struct{ name, born, came, left, why, phone, allergy, risk, remark string }

func registerFile(rows ...registerRow) string {
	file := registerHeadings
	for _, r := range rows {
		file += strings.Join([]string{r.name, r.born, "L", r.came, r.left, r.why, r.phone, r.allergy, r.risk, r.remark}, ";") + "\n"
	}
	return file
}

// A registry is a balai that keeps importing its spreadsheet.
type registry struct {
	*nodetest.Balai
	t *testing.T
}

func withRegistry(t *testing.T, test func(registry)) {
	virtual.TestAt(t, time.Date(2027, 1, 4, 2, 0, 0, 0, time.UTC), func(t *testing.T) {
		r := registry{nodetest.Start(t, nil, "TMG").Of("TMG"), t}
		r.GrantAllToHead()
		test(r)
	})
}

func (r registry) rows(login string, u importexport.Upload) []importexport.ImportRow {
	var page domain.Page[importexport.ImportRow]
	r.Must(login, http.MethodGet, "/imports/"+string(u.ID)+"/rows?limit=100", nil, &page)
	return page.Items
}

func (r registry) run(u importexport.Upload, choice client.RunImportInput) importexport.Upload {
	if _, err := r.As("head").RunImport(r.t.Context(), string(u.ID), u.Version, choice); err != nil {
		r.t.Fatal(err)
	}
	return r.Imported(u.ID)
}

// A caseState is what an import can do to a case.
type caseState struct {
	domain.Case
	person domain.Person
	tasks  []care.Task
	notes  string
	signs  int
}

func (r registry) states() map[domain.CaseID]caseState {
	all := map[domain.CaseID]caseState{}
	for _, card := range r.Cases() {
		path := "/cases/" + string(card.ID)
		var o caseload.Overview
		var file care.File
		var notes domain.Page[domain.Note]
		var mark caseload.DangerView
		r.Must("head", http.MethodGet, path, nil, &o)
		r.Must("head", http.MethodGet, path+"/tasks", nil, &file)
		r.Must("head", http.MethodGet, path+"/notes", nil, &notes)
		r.Must("head", http.MethodGet, path+"/danger", nil, &mark)
		s := caseState{Case: o.Case, person: o.Person, signs: len(mark.Mark.Signs)}
		for _, task := range file.Care.Tasks {
			s.tasks = append(s.tasks, task.Data)
		}
		for _, n := range notes.Items {
			s.notes += n.Text + "\n"
		}
		all[card.ID] = s
	}
	return all
}

func (s caseState) newsTasks() []care.Task {
	return slices.DeleteFunc(slices.Clone(s.tasks), func(t care.Task) bool { return !strings.HasPrefix(t.What, "Daftar yang diimpor") })
}

func (r registry) only(name string) caseState {
	all := slices.DeleteFunc(slices.Collect(maps.Values(r.states())), func(s caseState) bool { return s.person.Name() != name })
	if len(all) != 1 {
		r.t.Fatalf("%s has %d cases", name, len(all))
	}
	return all[0]
}

func (r registry) tasks(login string) string {
	var page tasklist.TaskItems
	r.Must(login, http.MethodGet, "/errands?limit=100", nil, &page)
	text, _ := json.Marshal(page) // it was JSON a moment ago
	return string(text)
}

func (r registry) same(got any, want string) {
	r.t.Helper()
	if fmt.Sprint(got) != want {
		r.t.Errorf("got  %v\nwant %s", got, want)
	}
}

func TestARegistersNewsReachesTheWorkerOnce(t *testing.T) {
	withRegistry(t, func(r registry) {
		rows := []registerRow{
			{name: "Paimin Sutarjo", born: "13-05-1961", came: "20-03-2026", remark: "baik"},
			{name: "Karto Wiryo", born: "14-06-1952", came: "21-03-2026"},
			{name: "Slamet Riyanto", born: "15-07-1973", came: "22-03-2026"},
			{name: "Wagiman Hadi", born: "16-08-1984", came: "23-03-2026", remark: "suka berkebun"},
			{name: "Darmo Suwito", born: "17-09-1945", came: "24-03-2023", left: "25-04-2023"},
		}
		r.RunImport(r.Upload(registerFile(rows...)))
		r.Assign(r.only("Paimin Sutarjo").ID)
		rows[0].remark, rows[1].allergy = "baik, percobaan bunuh diri minggu lalu", "penisilin"
		rows[2].remark, rows[4].remark = "rutin minum ARV", "sudah wafat"
		u := r.Upload(registerFile(rows...))
		r.same([]int{u.Good, u.Doubles, u.News, u.Unchanged}, "[0 5 4 1]")
		r.same(u.Findings(r.rows("head", u)[1], domain.English),
			"[new, Alergi: penisilin is registered; the case's worker gets a task for today]")
		r.RunImport(u)

		for name, word := range map[string]string{"Paimin Sutarjo": "bunuh diri", "Karto Wiryo": "penisilin", "Darmo Suwito": "wafat"} {
			s := r.only(name)
			r.same([]any{len(s.newsTasks()), s.newsTasks()[0].Due, strings.Contains(s.notes, word)}, "[1 "+registerToday+" true]")
		}
		secret := r.only("Slamet Riyanto")
		r.same([]any{len(secret.newsTasks()), strings.Contains(fmt.Sprint(secret), "ARV"), strings.Contains(fmt.Sprint(secret), "HIV")},
			"[1 false false]")
		r.same(strings.Count(r.tasks("worker"), "memuat hal baru: risiko"), "1")
		r.same(strings.Count(r.tasks("supervisor")+r.tasks("head"), "memuat hal baru: kematian") > 0, "true")

		again := r.RunImport(r.Upload(registerFile(rows...)))
		r.same([]int{again.News, again.Unchanged, len(r.only("Paimin Sutarjo").newsTasks())}, "[0 5 1]")
	})
}

func TestTheComparisonTellsNothingOfACaseThatTheUploaderMayNotOpen(t *testing.T) {
	withRegistry(t, func(r registry) {
		row := registerRow{name: "Paimin Sutarjo", born: "13-05-1961", came: "20-03-2026", allergy: "udang"}
		r.RunImport(r.Upload(registerFile(row)))
		r.Assign(r.only(row.name).ID)
		r.Hire("lain", domain.Supervisor, "read", "write")
		r.Must("head", http.MethodPost, "/cases/"+string(r.only(row.name).ID)+"/assign", nodetest.At{
			Version: r.only(row.name).Version, Body: map[string]any{"lead": r.Worker(), "unit": "unit lain"},
		}, nil)
		var seen []string
		for _, row.allergy = range []string{"udang", "penisilin"} {
			u, err := r.As("lain").UploadTable(r.t.Context(), client.UploadTableInput{},
				client.File{Name: "a.csv", Content: strings.NewReader(registerFile(row))})
			if err != nil {
				r.t.Fatal(err)
			}
			if _, err := r.As("lain").MapImport(r.t.Context(), u.ID, u.Version, client.MapImportInput{Targets: u.Targets, Urgency: "normal", Basis: "public task"}); err != nil {
				r.t.Fatal(err)
			}
			done := r.RunImport(r.Imported(importexport.ImportID(u.ID)))
			shown := r.rows("lain", done)[0]
			seen = append(seen, fmt.Sprint(done.News, done.Unchanged, shown.Known, shown.News))
		}
		r.same(seen, "[0 0not compared[] 0 0not compared[]]")
		r.same(len(r.only(row.name).newsTasks()), "1")
	})
}

func TestAReadmissionIsImportedAndCanBeUndone(t *testing.T) {
	old := registerRow{name: "Paimin Sutarjo", born: "13-05-1961", came: "20-03-2022", left: "21-04-2023", why: "reunifikasi"}
	present := registerRow{name: old.name, born: old.born, came: "22-05-2026"}
	for name, files := range map[string][]string{
		"in one file": {registerFile(old, present)}, "the newest first": {registerFile(present, old)},
		"in the next file": {registerFile(old), registerFile(old, present)},
	} {
		t.Run(name, func(t *testing.T) {
			withRegistry(t, func(r registry) {
				var u importexport.Upload
				for _, file := range files {
					u = r.RunImport(r.Upload(file))
				}
				stays := slices.SortedFunc(maps.Values(r.states()), func(a, b caseState) int { return a.Opened.Compare(b.Opened) })
				r.same([]any{len(stays), stays[0].State, stays[1].State}, "[2 closed open]")
				r.same(stays[1].person.Cases, fmt.Sprint([]domain.CaseID{stays[0].ID, stays[1].ID}))
				r.same(r.Upload(files[len(files)-1]).Unchanged, "2")
				r.Must("head", http.MethodPost, "/imports/"+string(u.ID)+"/undo", nodetest.At{Version: u.Version}, nil)
				r.same([]int{r.Imported(u.ID).Kept, len(r.states())}, fmt.Sprint([]int{0, len(files) - 1}))
			})
		})
	}
}

func TestAReadmissionThatIsHeldBackSaysThatNobodyWasTold(t *testing.T) {
	withRegistry(t, func(r registry) {
		old := registerRow{name: "Paimin Sutarjo", born: "13-05-1961", came: "20-03-2022", left: "21-04-2023", why: "reunifikasi"}
		present := registerRow{name: old.name, born: old.born, came: "22-05-2026", risk: "putus sekolah"}
		r.RunImport(r.Upload(registerFile(old)))
		done := r.run(r.Upload(registerFile(old, present)), client.RunImportInput{OnlyReady: true})
		said := strings.Join(done.Findings(r.rows("head", done)[1], domain.English), "\n")
		r.same([]any{len(r.states()), strings.Contains(said, "nobody is told"), strings.Contains(said, "gets a task")}, "[1 true false]")
	})
}

func TestAnUndoKeepsALinkedCase(t *testing.T) {
	withRegistry(t, func(r registry) {
		sister := r.Open("Sumi Sutarjo", nil).ID
		u := r.RunImport(r.Upload(registerFile(registerRow{name: "Paimin Sutarjo", born: "13-05-1961"})))
		r.Must("supervisor", http.MethodPost, "/cases/"+string(sister)+"/relations",
			caseload.Relation{Other: r.only("Paimin Sutarjo").ID, Kind: "sibling"}, nil)
		r.Must("head", http.MethodPost, "/imports/"+string(u.ID)+"/undo", nodetest.At{Version: u.Version}, nil)
		r.same([]int{r.Imported(u.ID).Kept, len(r.states())}, "[1 2]")
	})
}

// drawRegister changes some rows, and adds new people, further stays, repeated rows and a row that is nobody.
func drawRegister(random *rand.Rand, before []registerRow) (rows []registerRow) {
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	change := func(r registerRow) registerRow {
		switch random.IntN(12) {
		case 0, 1:
			r.remark = pick("ingin bunuh diri", "rutin minum ARV", "sudah wafat", "suka berkebun", "alergi udang")
		case 2:
			r.allergy = pick("penisilin", "udang")
		case 3:
			r.risk = pick("bunuh diri", "putus sekolah")
		case 4:
			r.phone = fmt.Sprint("08120000", 1000+random.IntN(9000))
		case 5:
			if r.left == "" {
				r.left, r.why = r.came[:3]+"12"+r.came[5:], pick("reunifikasi", "meninggal")
			}
		}
		return r
	}
	for _, r := range before {
		rows = append(rows, change(r))
	}
	for i := range 5 {
		n := len(before) + i
		name := fmt.Sprintf("%s %s", []string{"Paimin", "Karto", "Slamet", "Wagiman", "Darmo", "Yosef"}[n%6],
			[]string{"Sutarjo", "Wiryo", "Hadi", "Lubis", "Gea"}[n/6%5])
		rows = append(rows, change(registerRow{name: name, born: fmt.Sprintf("%d-05-%d", 13+n%15, 1930+2*n), came: "20-03-2024"}))
	}
	again := rows[random.IntN(len(rows))]
	if again.left != "" {
		again.came, again.left, again.why = "22-05-2026", "", ""
	}
	return append(rows, change(again), registerRow{came: "20-03-2024", remark: "ingin bunuh diri"})
}

func TestAllThatAPreviewPromisesHappensAndNothingElse(t *testing.T) {
	long.Test(t)
	seeds := uint64(6)
	if wait.Proof() {
		seeds = 100
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withRegistry(t, func(r registry) {
				random := rand.New(rand.NewPCG(seed, 94))
				var rows []registerRow
				for range 3 {
					rows = drawRegister(random, rows)
					r.checkImport(registerFile(rows...), client.RunImportInput{OnlyReady: random.IntN(4) == 0})
					rows = rows[:len(rows)-1]
				}
			})
		})
	}
}

// checkImport reads the promises in the words of the preview. With OnlyReady, the marked rows promise what the result says.
func (r registry) checkImport(file string, choice client.RunImportInput) {
	before, u := r.states(), r.Upload(file)
	preview := r.rows("head", u)
	done := r.run(u, choice)
	result, after := r.rows("head", done), r.states()
	opened, told := 0, map[string][]importexport.RowNews{}
	for i, row := range preview {
		imports := row.State == importexport.RowGood && (!choice.OnlyReady || len(row.Doubts) == 0)
		if imports != (result[i].State == importexport.RowOpened) {
			r.t.Fatalf("row %d was %+v, and is %+v", row.No, row, result[i])
		}
		isNewsOfACase := row.For != "" && row.State == importexport.RowDouble
		if choice.OnlyReady && !isNewsOfACase {
			row = result[i]
		}
		promise := strings.Join(u.Findings(row, domain.English), "\n")
		if imports {
			opened++
		}
		made := after[result[i].Case]
		isAsked := slices.ContainsFunc(made.tasks, func(t care.Task) bool { return t.What == danger.ToCheck })
		marks, asks := strings.Contains(promise, "marks this person"), strings.Contains(promise, "gets a task to check it today")
		if marks != (made.signs > 0) && row.Known != "again" || asks && !marks && !isAsked || isAsked && !asks {
			r.t.Errorf("row %d promised %q, and its case has %d signs and %+v", row.No, promise, made.signs, made.tasks)
		}
		if strings.Contains(promise, "the case's worker gets a task") {
			told[row.Understood.Name] = append(told[row.Understood.Name], row.News...)
		}
	}
	r.same(len(after), fmt.Sprint(len(before)+opened))
	r.checkNews(before, after, told)
	if !choice.OnlyReady {
		again := r.Upload(file)
		r.same([]int{again.Good, again.News}, "[0 0]")
	}
}

func (r registry) checkNews(before, after map[domain.CaseID]caseState, told map[string][]importexport.RowNews) {
	dues := map[string][]domain.Day{}
	for id, is := range after {
		was, isOld := before[id]
		added := is.newsTasks()
		for _, old := range was.newsTasks() {
			at := slices.Index(added, old)
			added = slices.Delete(added, at, at+1)
		}
		for _, task := range added {
			dues[is.person.Name()] = append(dues[is.person.Name()], task.Due)
		}
		isOverwritten := is.Version != was.Version || is.State != was.State || is.signs > was.signs &&
			len(is.person.Cases) == len(was.person.Cases)
		if isOld && (isOverwritten || len(added) == 0 && is.notes == was.notes && is.Revision != was.Revision) {
			r.t.Errorf("the case was %+v, and is %+v", was, is)
		}
	}
	for name, news := range told {
		isUrgent := slices.ContainsFunc(news, func(n importexport.RowNews) bool { return n.Kind != registerimport.FactOther })
		if len(dues[name]) == 0 || slices.Contains(dues[name], registerToday) != isUrgent {
			r.t.Errorf("%s has the news %v, and tasks for %v", name, news, dues[name])
		}
	}
	r.same(slices.Sorted(maps.Keys(dues)), fmt.Sprint(slices.Sorted(maps.Keys(told))))
}
