package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/caselist"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/housekeeping"
)

// casesBefore is how many cases the balai has when Cases begins to measure.
const casesBefore = 20_000

// Cases measures opening cases as a running node does: the search for doubles, permission, number
// and register number, encryption under a new key, the audit line in its chain, one durable commit,
// and the search index. Each number of writers gets a balai of its own, because a run adds thousands.
func (b Bench) Cases(ctx context.Context, writers []int) error {
	people := inventPeople(150_000)
	for i, w := range writers {
		err := b.inScratch(func(dir string) error {
			cases, f, err := openCases(dir, search.New())
			if err != nil {
				return err
			}
			opened, err := b.opening(ctx, cases, f, people, w)
			if err = errors.Join(err, f.Close()); err != nil || i < len(writers)-1 {
				return err
			}
			return b.start(ctx, dir, opened)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// opening fills an empty balai and measures it. It returns how many cases there are in the end.
func (b Bench) opening(ctx context.Context, cases *caseload.Cases, f *datadir.Folder, people []person, writers int) (int, error) {
	by := newWorker()
	err := f.DB.Update(ctx, func(tx domain.Tx) error {
		return stored.As[domain.User](table.Users).Put(tx, domain.NodeOwner, by.User, domain.User{ID: by.User, Roles: by.Roles})
	})
	if err != nil {
		return 0, err
	}
	err = inParallel(casesBefore, func(i int) error {
		_, _, _, err := cases.Open(ctx, by, intakeOf(people[i]))
		return err
	})
	if err != nil {
		return 0, err
	}
	if err := cases.Rebuild(ctx, nil); err != nil { // until then, nobody looks for doubles
		return 0, err
	}
	var opened, doubles atomic.Int64
	out := b.Out
	b.Out = func(f Figure) {
		f.Note = fmt.Sprintf("%d of %d with possible doubles", doubles.Load(), f.Ops)
		out(f)
	}
	err = b.measure(ctx, "open a case, doubles looked for", writers, func(ctx context.Context, _, _ int) error {
		who := people[(casesBefore+int(opened.Add(1)))%len(people)]
		_, _, warnings, err := cases.Open(context.WithoutCancel(ctx), by, intakeOf(who))
		if slices.ContainsFunc(warnings, func(w domain.Warning) bool { return len(w.Cases) > 0 }) {
			doubles.Add(1)
		}
		return err
	})
	return casesBefore + int(opened.Load()), err
}

// start measures the start of a node that holds many cases: until it can serve
// them by number, and until it can search them; and the memory it then holds.
func (b Bench) start(ctx context.Context, dir string, cases int) error {
	began := time.Now()
	names := search.New()
	again, f, err := openCases(dir, names)
	if err != nil {
		return err
	}
	opened := time.Since(began)
	indexes, err := indexesOf(f, again, names)
	if err == nil {
		_, err = indexes.BeginLoad()(ctx)
	}
	ready := time.Since(began)
	runtime.GC()
	var mem runtime.MemStats
	runtime.ReadMemStats(&mem)
	runtime.KeepAlive(indexes) // the heap must include them
	if err == nil {
		b.Out(Figure{
			Name:    "start with these cases",
			Workers: 1,
			Ops:     cases,
			PerSec:  float64(cases) / ready.Seconds(),
			P50:     opened,
			P99:     ready,
			Note:    fmt.Sprintf("%d cases: p50 is until served, p99 until searched, without a checkpoint; heap %d MiB", cases, mem.HeapAlloc>>20),
		})
	}
	return errors.Join(err, f.Close())
}

func indexesOf(f *datadir.Folder, cases *caseload.Cases, names *search.Index) (housekeeping.Indexes, error) {
	noSheets := func(io.Writer, string, []report.Worksheet) error { return errors.ErrUnsupported }
	reports, err := report.New(report.Config{Base: f.Base(), Spread: noSheets, Calendar: caseload.CalendarOf})
	tasks := tasklist.Over(cases)
	lists := caselist.New(caselist.Config{Base: f.Base(), Cases: cases, Tasks: tasks})
	return housekeeping.Indexes{
		Checkpoint: housekeeping.NewCheckpoint(f), Cases: cases, Names: names, Tasks: tasks, Reports: reports, Lists: lists,
	}, err
}

// openCases opens a folder that has cases but no node.
func openCases(dir string, names *search.Index) (*caseload.Cases, *datadir.Folder, error) {
	root := filepath.Join(dir, "root")
	if err := vault.NewFile(root); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, nil, err
	}
	f, err := datadir.Create(datadir.Config{Dir: filepath.Join(dir, "node"), Key: "file:" + root})
	if err != nil {
		return nil, nil, err
	}
	f.Zone = time.FixedZone("WIB", 7*3600)
	conf := f.CaseConfig(names)
	conf.Balai = "BNC"
	cases, err := caseload.New(conf)
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	tasklist.Over(cases)
	return cases, f, nil
}

// FillInvented puts n invented cases into the folder of a stopped node.
func FillInvented(ctx context.Context, cfg datadir.Config, n int) error {
	cfg.Clock, cfg.Log = "", nil
	f, err := datadir.Open(cfg, nil)
	if err != nil {
		return err
	}
	cases, err := caseload.New(f.CaseConfig(search.New()))
	if err != nil {
		return errors.Join(err, f.Close())
	}
	by, people := newWorker(), inventPeople(n)
	err = inParallel(n, func(i int) error {
		_, _, _, err := cases.Open(ctx, by, intakeOf(people[i]))
		return err
	})
	return errors.Join(err, f.Close())
}

// inParallel calls f with each number below n, so many at once that they share commits.
func inParallel(n int, f func(i int) error) error {
	errs := make([]error, 64)
	var all sync.WaitGroup
	for w := range errs {
		all.Go(func() {
			for i := w; i < n && errs[w] == nil; i += len(errs) {
				errs[w] = f(i)
			}
		})
	}
	all.Wait()
	return cmp.Or(errs...)
}

func newWorker() domain.Actor {
	return domain.Actor{User: domain.UserID(datadir.NewID()), Roles: []domain.Role{domain.Worker}, Via: "bench"}
}

type person struct{ name, sex, year string }

// inventPeople runs before a measurement, so that its time does not count.
func inventPeople(n int) []person {
	people := make([]person, 0, n)
	for e := range search.Invented(7, n) {
		people = append(people, person{e.Names[0], e.Sex, strconv.Itoa(e.Born.First.Year())})
	}
	return people
}

func intakeOf(p person) domain.Intake {
	return domain.Intake{
		Claims: []domain.IdentityDetail{
			{Kind: domain.DetailSex, Value: p.sex, Standing: domain.Stated},
			{Kind: domain.DetailName, Value: p.name, Standing: domain.Stated, Source: "PM"},
			{Kind: domain.DetailBorn, Value: p.year, Standing: domain.Estimated},
		},
		Mode:    domain.SEP,
		Cluster: "disabilitas",
		PPKS:    []string{"09"},
		Ragam:   []string{"fisik"},
		Urgency: domain.NotUrgent,
		Basis:   domain.ByConsent,
		Source:  "datang sendiri",
		Need:    "Kursi roda dan fisioterapi setelah kecelakaan kerja.",
	}
}

// Search measures finding misspelt names among invented people, how many of
// those meant are among the first twenty, and the memory of it all.
func (b Bench) Search(ctx context.Context, people, queries int) error {
	began := time.Now()
	index := search.New()
	if err := index.Load(search.Invented(1, people)); err != nil {
		return fmt.Errorf("load the index: %w", err)
	}
	runtime.GC()
	var mem runtime.MemStats
	runtime.ReadMemStats(&mem)
	b.Out(Figure{
		Name:    "build the index",
		Workers: 1,
		Ops:     people,
		PerSec:  float64(people) / time.Since(began).Seconds(),
		Note:    fmt.Sprintf("%d people in %.1f s, heap %d MiB", people, time.Since(began).Seconds(), mem.HeapAlloc>>20),
	})
	asked := misspeltQueries(people, queries)
	var took []time.Duration
	found := 0
	whole := time.Now()
	for _, q := range asked {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		t := time.Now()
		hits := index.Find(search.Query{Text: q.text, Limit: 20})
		took = append(took, time.Since(t))
		if slices.ContainsFunc(hits, func(h search.Hit) bool { return q.bearers[h.ID] }) {
			found++
		}
	}
	f := figure("find a misspelt name", 1, took, time.Since(whole))
	f.Note = fmt.Sprintf("%.1f %% of %d among the first 20", 100*float64(found)/float64(max(len(asked), 1)), len(asked))
	b.Out(f)
	return nil
}

// A query is a misspelt name, and all who bear the name that was meant. Finding any
// of them counts, because the query cannot tell them apart.
type query struct {
	text    string
	bearers map[domain.CaseID]bool
}

func misspeltQueries(people, queries int) (asked []query) {
	step, i := max(people/queries, 1), 0
	bearers := map[string]map[domain.CaseID]bool{}
	for e := range search.Invented(1, people) {
		if i++; i%step == 0 && len(e.Names) > 0 {
			name := e.Names[0]
			if bearers[name] == nil {
				bearers[name] = map[domain.CaseID]bool{}
			}
			asked = append(asked, query{search.Misspell(name, uint64(i)), bearers[name]})
		}
	}
	for e := range search.Invented(1, people) {
		if len(e.Names) > 0 && bearers[e.Names[0]] != nil {
			bearers[e.Names[0]][e.ID] = true
		}
	}
	return asked
}

// CasesBefore is how many invented cases a node should have for OpenThrough.
func (Bench) CasesBefore() int { return casesBefore }

// OpenThrough measures a function that opens cases at a running node, with the intakes that Cases uses.
func (b Bench) OpenThrough(ctx context.Context, name string, writers []int, open func(context.Context, domain.Intake) error) error {
	people := inventPeople(150_000)
	var opened atomic.Int64
	for _, w := range writers {
		err := b.measure(ctx, name, w, func(ctx context.Context, _, _ int) error {
			return open(context.WithoutCancel(ctx), intakeOf(people[(casesBefore+int(opened.Add(1)))%len(people)]))
		})
		if err != nil {
			return err
		}
	}
	return nil
}
