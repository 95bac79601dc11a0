package housekeeping_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/caselist"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/platform/memindex"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/housekeeping"
)

var (
	worker    = actor(1, domain.Worker)
	colleague = actor(2, domain.Worker)
	head      = actor(3, domain.Head)
	names     = []string{"Paimin Wongso", "Siti Aminah", "Tarno Sutejo", "Dewi Lestari"}
)

func actor(n int, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("%032x", n)), Roles: []domain.Role{role}, Via: "test", StepUp: true}
}

// A history is a balai that does random work, and crashes.
type history struct {
	*testing.T
	random  *rand.Rand
	key     string
	hours   atomic.Int64 // since it began
	ids     atomic.Int64
	cases   []domain.CaseID
	earlier []byte // a checkpoint
}

// A run is a node from its start to its crash.
type run struct {
	*history
	housekeeping.Indexes
	folder *datadir.Folder
	loaded memindex.Stats
}

func (h *history) must(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

func (h *history) now() time.Time {
	return time.Date(2026, 3, 2, int(h.hours.Load()), 0, 0, 0, time.UTC)
}

func (h *history) open(dir string) *run {
	cfg := datadir.Config{Dir: dir, Key: "file:" + h.key}
	cfg.Tuning.MinFree = 1
	f, err := datadir.Create(cfg)
	h.must(err)
	f.Clock, f.Zone = h.now, time.FixedZone("WIB", 7*3600)
	r := &run{history: h, folder: f}
	r.Names, r.Checkpoint = search.New(), housekeeping.NewCheckpoint(f)
	r.Checkpoint.MinOwners = 0
	conf := f.CaseConfig(r.Names)
	conf.Balai, conf.NewID = "SRK", func() string { return fmt.Sprintf("%032x", 100+h.ids.Add(1)) }
	r.Cases, err = caseload.New(conf)
	h.must(err)
	r.Tasks = tasklist.Over(r.Cases)
	noSheets := func(io.Writer, string, []report.Worksheet) error { return errors.ErrUnsupported }
	r.Lists = caselist.New(caselist.Config{Base: conf.Base, Cases: r.Cases, Tasks: r.Tasks})
	r.Reports, err = report.New(report.Config{Base: conf.Base, Spread: noSheets, Calendar: caseload.CalendarOf})
	h.must(err)
	return r
}

func (h *history) start(dir string) *run {
	r := h.open(dir)
	var err error
	r.loaded, err = r.BeginLoad()(h.Context())
	h.must(err)
	return r
}

// crashImage copies the files of the open store, whose last commits are only in the journal.
func (r *run) crashImage() string {
	from, to := r.folder.Config.Dir, r.TempDir()
	r.must(r.folder.DB.Update(r.Context(), func(domain.Tx) error { // nothing else writes meanwhile
		err := os.CopyFS(filepath.Join(to, "kek"), os.DirFS(filepath.Join(from, "kek")))
		for _, name := range []string{"node.db", "journal-a", "journal-b", "store.lock", "aside"} {
			if content, missing := os.ReadFile(filepath.Join(from, name)); missing == nil {
				err = errors.Join(err, os.WriteFile(filepath.Join(to, name), content, 0o600))
			}
		}
		return err
	}))
	return to
}

// spoilCheckpoint sometimes damages the file, or replaces it with an earlier one.
func (h *history) spoilCheckpoint(dir string) {
	file := filepath.Join(dir, "aside")
	content, err := os.ReadFile(file)
	fault, where := h.random.IntN(10), int(h.random.Float64()*float64(len(content)))
	switch {
	case err != nil:
		return
	case fault == 0:
		content = content[:where]
	case fault == 1:
		content[where] ^= 1
	case fault == 2:
		content = h.earlier
	case fault < 6:
		h.earlier = content
	}
	h.must(os.WriteFile(file, content, 0o600))
}

func (r *run) put(t table.Name, owner, id string, row any) error {
	return r.folder.DB.Update(r.Context(), func(tx domain.Tx) error { return tx.Put(t, owner, id, row) })
}

func (r *run) putAccount(a domain.Actor, disabled bool) error {
	return r.put(table.Users, domain.NodeOwner, string(a.User), domain.User{ID: a.User, Roles: a.Roles, Disabled: disabled})
}

func (r *run) claims() []domain.IdentityDetail {
	return []domain.IdentityDetail{
		{Kind: domain.DetailName, Value: names[r.random.IntN(len(names))], Standing: domain.Stated},
		{Kind: domain.DetailBorn, Value: fmt.Sprintf("2008-%02d-15", 3+r.random.IntN(9)), Standing: domain.Stated}, // soon 18
	}
}

func (r *run) openCase(by domain.Actor, again domain.CaseID) error {
	in := domain.Intake{Claims: r.claims(), Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Again: again}
	c, _, _, err := r.Cases.Open(r.Context(), by, in)
	if err == nil {
		r.cases = append(r.cases, c.ID)
	}
	return err
}

func errOf[T any](_ T, err error) error { return err }

// steps are the kinds of work on a case. Those that concern all cases come last.
func (r *run) steps(c domain.Case) []func() error {
	ctx, by, day := r.Context(), worker, domain.DayOf(r.now())
	by.User = c.Lead
	return []func() error{
		func() error { return r.openCase(colleague, "") },
		func() error { return r.openCase(by, c.ID) },
		func() error { return errOf(r.Cases.MoveStage(ctx, by, c.ID, c.Version, c.Stage+1, "menyusul", "")) },
		func() error {
			return errOf(r.Cases.AddNote(ctx, by, c.ID, domain.Note{Kind: "conference", Text: "rapat"}))
		},
		func() error {
			return errOf(r.Cases.Care().AddTask(ctx, by, c.ID, care.Task{What: "telepon", Due: day.Plus(5)}))
		},
		func() error { return errOf(r.Cases.Close(ctx, by, c.ID, c.Version, "reunifikasi", "")) },
		func() error {
			return r.Cases.Drafts().Save(ctx, by, "catatan", c.ID, map[string][]string{"text": {"belum"}})
		},
		func() error {
			_, _, err := r.Cases.AddClaims(ctx, by, c.ID, r.claims())
			return err
		},
		func() error { return errOf(r.SaveIfDue(ctx)) },

		func() error {
			c.From = "MGL" // its tasks now depend on who else is known here
			return r.put(table.Cases, string(c.ID), string(c.ID), c)
		},
		func() error {
			c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} // the other cases of the person lose its claims
			return r.put(table.Cases, string(c.ID), string(c.ID), c)
		},
		func() error { return r.putAccount(colleague, r.random.IntN(2) == 0) },
		func() error {
			return r.put(table.Houses, domain.NodeOwner, "h", care.Dormitory{ID: "h", Beds: []care.Bed{{ID: "1"}}})
		},
		func() error {
			r.cases = slices.DeleteFunc(r.cases, func(id domain.CaseID) bool { return id == c.ID })
			return errors.Join(r.folder.DB.Shred(ctx, string(c.ID)), r.openCase(worker, ""))
		},
	}
}

const usualSteps, allSteps = 9, 14

// work tries one random step, and reports which. The rules of casework refuse some.
func (r *run) work() (step int, done bool) {
	r.hours.Add(1)
	var c domain.Case
	r.must(r.folder.DB.View(func(tx domain.Tx) (err error) {
		c, err = domain.CaseOf(tx, r.cases[r.random.IntN(len(r.cases))])
		return err
	}))
	step = r.random.IntN(allSteps+2*usualSteps) - 2*usualSteps
	if step < 0 {
		step = -step % usualSteps
	}
	err := r.steps(c)[step]()
	if kind, _ := domain.Explain(err); err != nil && kind == domain.Internal {
		r.Fatalf("step %d: %v", step, err)
	}
	return step, err == nil
}

// counts is what people get from the case list.
func (r *run) counts() (all string) {
	for _, by := range []domain.Actor{worker, colleague, head} {
		for _, axes := range [][]string{{"status", "stage"}, {"age", "worker"}, {"served", "reason"}} {
			count, err := r.Lists.Count(r.Context(), by, caselist.Query{By: axes}, domain.English)
			r.must(err)
			all += fmt.Sprintln(count)
		}
	}
	return all
}

// compareUpdated checks the indexes of the list and of tasks, after the work of a run, against new ones.
func (r *run) compareUpdated() {
	rebuilt := r.open(r.crashImage())
	defer rebuilt.discard()
	if got, want := r.counts(), rebuilt.counts(); got != want {
		r.Fatalf("the case list:\nupdated %s\nrebuilt %s", got, want)
	}
	for _, by := range []domain.Actor{worker, colleague, head} {
		if got, want := r.tasksOf(by), rebuilt.tasksOf(by); got != want {
			r.Fatalf("the tasks of %s:\nupdated %s\nrebuilt %s", by.User, got, want)
		}
	}
}

func (r *run) tasksOf(by domain.Actor) string {
	tasks, err1 := r.Tasks.TaskItems(r.Context(), by, tasklist.TaskQuery{})
	cases, err2 := r.Tasks.Worklist(r.Context(), by, tasklist.WorklistQuery{})
	text, err3 := json.Marshal([]any{tasks, cases})
	r.must(errors.Join(err1, err2, err3))
	return string(text)
}

// answers is what people get from the indexes.
func (r *run) answers() map[string]string {
	ctx, all := r.Context(), map[string]string{"counts": r.counts()}
	asJSON := func(answer any, err error) string {
		r.must(err)
		text, err := json.Marshal(answer)
		r.must(err)
		return string(text)
	}
	for _, name := range names {
		all["search for "+name] = asJSON(r.Names.Find(search.Query{Text: name, Limit: search.MaxPage}), nil)
	}
	for i, by := range []domain.Actor{worker, colleague, head} {
		all[fmt.Sprint("cases of ", i)] = asJSON(r.Cases.List(ctx, by, domain.Query{}))
		all[fmt.Sprint("tasks of ", i)] = asJSON(r.Tasks.TaskItems(ctx, by, tasklist.TaskQuery{}))
		all[fmt.Sprint("day of ", i)] = asJSON(r.Tasks.Day(ctx, by))
		all[fmt.Sprint("worklist of ", i)] = asJSON(r.Tasks.Worklist(ctx, by, tasklist.WorklistQuery{}))
	}
	for back := range 2 {
		month := report.MonthOf(r.now()).Add(-back)
		all["report "+string(month)] = asJSON(r.Reports.Get(ctx, head, month, false))
	}
	return all
}

// compareWithRebuild uses the indexes' own ways to read all cases, which do not pass through package memindex.
func (r *run) compareWithRebuild(crash int) {
	rebuilt := r.open(r.crashImage())
	r.must(rebuilt.Cases.Rebuild(r.Context(), nil))
	got := r.answers()
	for question, want := range rebuilt.answers() {
		if got[question] != want {
			r.Fatalf("%s after crash %d:\nloaded  %s\nrebuilt %s", question, crash, got[question], want)
		}
	}
	rebuilt.discard()
}

func (r *run) discard() { r.must(errors.Join(r.folder.Close(), os.RemoveAll(r.folder.Config.Dir))) }

func TestAStartAfterACrashEqualsAFullRebuild(t *testing.T) {
	reused, done := 0, map[int]bool{}
	for seed := range uint64(3) {
		h := &history{T: t, random: rand.New(rand.NewPCG(seed, 1)), key: filepath.Join(t.TempDir(), "root")}
		h.must(vault.NewFile(h.key))
		r := h.start(t.TempDir())
		h.must(errors.Join(r.putAccount(worker, false), r.putAccount(colleague, false), r.putAccount(head, false)))
		h.must(errors.Join(r.openCase(worker, ""), r.openCase(worker, ""), r.openCase(colleague, "")))
		for crash := range 15 {
			for range h.random.IntN(14) {
				if step, ok := r.work(); ok {
					done[step] = true
				}
			}
			image := r.crashImage()
			r.compareUpdated() // after the image, because reading tasks writes audit lines into their cases
			r.discard()
			h.spoilCheckpoint(image)
			h.hours.Add(h.random.Int64N(30 * 24))
			r = h.start(image)
			reused += r.loaded.Reused
			r.compareWithRebuild(crash)
		}
		r.discard()
	}
	if reused < 50 || len(done) < allSteps {
		t.Errorf("the histories show too little: %d records were reused, and these steps succeeded: %v", reused, done)
	}
}
