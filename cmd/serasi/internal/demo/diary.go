package demo

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
	"serasi/testdata"
)

// diary is what has happened at the big balai before the demo begins, and what
// all five do on the day of the demo. It is a list of calls to their REST APIs:
// a page of the past is played while the clock of the balai shows that day.
type diary struct {
	Scenes map[string][]entry // entries that recur, for somebody
	Days   []struct {
		Day     int // days from today
		Threads [][]entry
	}
	Together [][]entry // with all balai there
}

// entry is one line of a diary: a call, somebody who comes, or a scene. Its
// words may name in braces what earlier entries kept, or a day: {-12}, {+3},
// {now}, {today}, {month -1}.
type entry struct {
	At, As   string            // balai, if not the first; role
	Do       string            // method and path
	Seen     string            // version the caller saw, or the path that tells it and the field
	Say      json.RawMessage   // body
	File     string            // a table, in place of a body
	Keep     map[string]string // names for fields of the answer
	Soon     bool              // retry until its record has arrived from another balai
	Refused  bool              // the call waits for a second person, so 403 is the right answer
	Register string            // key of an invented person
	Scene    string
	With     map[string]string // words for the scene
}

// diaryPlayer plays the entries of a diary. Threads run side by side.
type diaryPlayer struct {
	*Cluster
	ctx    context.Context
	scenes map[string][]entry
	people map[string]invented
	today  time.Time
	now    time.Time // on the clock of the balai

	known sync.Map // what {name} stands for
}

func (d *Cluster) newDiaryPlayer(ctx context.Context) (*diaryPlayer, *diary, error) {
	var all diary
	if err := readTestdata("people/diary.json", &all); err != nil {
		return nil, nil, err
	}
	now := time.Now().In(format.WIB)
	s := &diaryPlayer{Cluster: d, ctx: ctx, scenes: all.Scenes, people: map[string]invented{}, today: now, now: now}
	d.mu.Lock()
	for role, id := range d.State.Nodes[0].Users {
		s.known.Store("@"+role, id)
	}
	d.mu.Unlock()
	list, err := people()
	for _, p := range list {
		s.people[p.Key] = p
	}
	return s, &all, err
}

// playPast plays the past of the first balai, and then gives it today's date. The year is nil without --year.
func (d *Cluster) playPast(ctx context.Context) (*pastYear, error) {
	s, all, err := d.newDiaryPlayer(ctx)
	if err != nil {
		return nil, err
	}
	first := d.State.Nodes[0]
	year, err := d.beginYear(ctx)
	if err != nil {
		return nil, err
	}
	if err := s.setUp(first); err != nil {
		return nil, err
	}
	for _, page := range all.Days {
		if s.now = s.today; page.Day < 0 {
			day := workday(s.today, page.Day)
			s.now = time.Date(day.Year(), day.Month(), day.Day(), 17, 0, 0, 0, format.WIB)
		}
		if err := year.workUntil(ctx, s.now); err != nil {
			return nil, err
		}
		if err := d.setPastClock(s.now); err != nil {
			return nil, err
		}
		if err := s.play(page.Threads); err != nil {
			return nil, fmt.Errorf("day %d: %w", page.Day, err)
		}
	}
	d.stateMu.Lock()
	defer d.stateMu.Unlock()
	for key := range s.people {
		if id, there := s.known.Load(key); there {
			d.State.Cases[key] = id.(string)
		}
	}
	return year, os.Remove(first.clock)
}

// setPastClock sets the clock of the first balai, and tells the start page how much of its past is entered.
func (d *Cluster) setPastClock(now time.Time) error {
	left := time.Until(now)
	d.pastPercent.Store(100 - int32(100*left.Hours()/d.foundingOffset().Hours()))
	return moveClock(d.State.Nodes[0].clock, left)
}

// moveClock makes a node with such a file read the time of another day.
func moveClock(file string, by time.Duration) error {
	return files.WriteUnflushed(file, []byte(by.Round(time.Second).String()), 0o600)
}

// SetClocks makes the nodes that start from now on believe that it is another time.
func (d *Cluster) SetClocks(now time.Time) error {
	d.day = now
	return d.moveClocks()
}

// moveClocks moves the clocks of nodes that are to believe it is another day.
func (d *Cluster) moveClocks() error {
	if d.day.IsZero() {
		return nil
	}
	return poll.InParallel(d.State.Nodes, func(n *Node) error {
		n.clock = d.clockOf(n.Code)
		return moveClock(n.clock, time.Until(d.day))
	})
}

// now is the time as the nodes have it.
func (d *Cluster) now() time.Time {
	if d.day.IsZero() {
		return time.Now()
	}
	return d.day.Add(time.Since(d.began))
}

// playTogether plays what takes more than one balai.
func (d *Cluster) playTogether(ctx context.Context) error {
	s, all, err := d.newDiaryPlayer(ctx)
	if err != nil {
		return err
	}
	for key, id := range d.State.Cases {
		s.known.Store(key, id)
	}
	if err := s.playWorkshop(); err != nil {
		return err
	}
	return s.play(all.Together)
}

func (s *diaryPlayer) play(threads [][]entry) error {
	return poll.InParallel(threads, func(thread []entry) error { return s.run(thread, nil) })
}

func (s *diaryPlayer) run(entries []entry, with map[string]string) error {
	for _, e := range entries {
		var err error
		switch {
		case e.Scene != "":
			words := map[string]string{}
			for k, v := range e.With {
				if words[k], err = s.fill(v, with); err != nil {
					return err
				}
			}
			err = s.run(s.scenes[e.Scene], words)
		case e.Register != "":
			err = s.registerPerson(e)
		default:
			err = s.call(e, with)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// registerPerson registers somebody, with all that was written up to now.
func (s *diaryPlayer) registerPerson(e entry) error {
	role := cmp.Or(e.As, Worker)
	c := s.Session(s.State.Nodes[0].Code, role)
	p := s.people[e.Register].upTo(s.now.Add(-time.Hour))
	mother, _ := s.known.Load(p.Mother)
	id, _ := mother.(string)
	intake := p.intake(id, "")
	if role == desk { // the front desk opens a case but writes nothing in it
		p.Notes, p.Consents, p.Documents = nil, nil, nil
	}
	o, err := s.register(s.ctx, c, p, intake, "diary-"+p.Key)
	if err != nil {
		return fmt.Errorf("%s: %w", e.Register, err)
	}
	s.known.Store(p.Key, o.Case.ID)
	return nil
}

// call makes the call of an entry.
func (s *diaryPlayer) call(e entry, with map[string]string) (err error) {
	c := s.Session(cmp.Or(e.At, s.State.Nodes[0].Code), e.As)
	fill := func(text string) string {
		filled, one := s.fill(text, with)
		err = errors.Join(err, one)
		return filled
	}
	method, path, _ := strings.Cut(fill(e.Do), " ")
	r := client.Request{Method: method, Path: client.Prefix + path}
	if body := fill(string(e.Say)); body != "" {
		r.Body = json.RawMessage(body)
	}
	if e.File != "" {
		r.File = &client.File{Name: "penjangkauan.csv", Media: "text/csv", Content: strings.NewReader(fill(e.File))}
	}
	seen := fill(e.Seen)
	if err != nil {
		return err
	}
	if from, field, elsewhere := strings.Cut(seen, " "); elsewhere {
		var there any
		if err := c.Do(s.ctx, client.Request{Path: client.Prefix + from}, &there); err != nil {
			return err
		}
		seen = fieldAt(there, field)
	}
	if seen != "" {
		r.IfMatch = `"` + seen + `"`
	}
	var answer any
	err = s.until(s.ctx, e.Do, func() (bool, error) {
		err := c.Do(s.ctx, r, &answer)
		if e.Soon && (client.IsStatus(err, http.StatusNotFound) || client.IsStatus(err, http.StatusConflict)) {
			return false, nil
		}
		return err == nil, err
	})
	if e.Refused && client.IsStatus(err, http.StatusForbidden) {
		return nil
	}
	if e.Refused && err == nil {
		err = errors.New("the node did not ask for a second person")
	}
	if err != nil {
		return fmt.Errorf("%s: %s: %w", e.As, e.Do, err)
	}
	for name, field := range e.Keep {
		s.known.Store(fill(name), fieldAt(answer, field))
	}
	return err
}

var braces = regexp.MustCompile(`\{[^{}"]+\}`)

// fill puts what is known in the place of what stands in braces, the innermost
// first.
func (s *diaryPlayer) fill(text string, with map[string]string) (string, error) {
	var err error
	for err == nil && braces.MatchString(text) {
		text = braces.ReplaceAllStringFunc(text, func(name string) string {
			name = name[1 : len(name)-1]
			if word, there := with[name]; there {
				return word
			}
			if word, there := s.known.Load(name); there {
				return word.(string)
			}
			word, ok := dayWord(name, s.today, s.now)
			if !ok {
				err = fmt.Errorf("nothing is called {%s}", name)
			}
			return word
		})
	}
	return text, err
}

// dayWord reads a day as diaries write it.
func dayWord(word string, today, now time.Time) (string, bool) {
	switch word {
	case "today":
		return today.Format(time.DateOnly), true
	case "now":
		return now.Format(time.DateOnly), true
	}
	if n, ok := strings.CutPrefix(word, "month "); ok {
		months, err := strconv.Atoi(n)
		return time.Date(today.Year(), today.Month()+time.Month(months), 1, 0, 0, 0, 0, format.WIB).Format("2006-01"), err == nil
	}
	n, clock, timed := strings.Cut(word, " ")
	days, err := strconv.Atoi(n)
	day := workday(today, days).Format(time.DateOnly)
	if timed {
		day += "T" + clock + ":00+07:00"
	}
	return day, err == nil
}

// workday is n days from today, or the next day further away that is no weekend.
func workday(today time.Time, n int) time.Time {
	day, step := today.AddDate(0, 0, n), 1
	if n < 0 {
		step = -1
	}
	for n != 0 && (day.Weekday() == time.Saturday || day.Weekday() == time.Sunday) {
		day = day.AddDate(0, 0, step)
	}
	return day
}

// fieldAt returns a field of an answer: plan.current.version, items.0.id.
func fieldAt(from any, field string) string {
	for name := range strings.SplitSeq(field, ".") {
		switch in := from.(type) {
		case map[string]any:
			from = in[name]
		case []any:
			if i, err := strconv.Atoi(name); err == nil && i < len(in) {
				from = in[i]
			}
		}
	}
	return fmt.Sprint(from)
}

// setUp opens the houses of the first balai and enters its partners, so that the
// diary can name them.
func (s *diaryPlayer) setUp(n *Node) error {
	office, err := s.office(n.Code)
	if err != nil {
		return err
	}
	c := s.Session(n.Code, Head)
	for _, h := range office.Houses {
		made, err := c.AddHouse(s.ctx, h)
		if err != nil {
			return fmt.Errorf("houses: %w", err)
		}
		for _, b := range made.Beds {
			s.known.Store("bed "+b.Name, b.ID)
		}
	}
	for _, p := range office.Partners {
		made, err := c.AddPartner(s.ctx, p)
		if err != nil {
			return fmt.Errorf("partners: %w", err)
		}
		s.known.Store("partner "+made.Name, made.Code)
	}
	return nil
}

// office is what a balai has: houses, partners, and what it tells the others.
type office struct {
	Profile  client.Profile
	Houses   []client.HousePlan
	Partners []client.PartnerBody
}

// officesWritten is the day of which offices.json speaks. Its days move with
// today, so that some agreement always ends soon.
var officesWritten = time.Date(2026, 12, 1, 0, 0, 0, 0, format.WIB)

var anyDay = regexp.MustCompile(`\b\d{4}-\d{2}-\d{2}\b`)

func (s *diaryPlayer) office(code string) (o office, err error) {
	b, err := testdata.Files.ReadFile("people/offices.json")
	if err != nil {
		return o, err
	}
	days := int(s.today.Sub(officesWritten).Hours() / 24)
	b = anyDay.ReplaceAllFunc(b, func(day []byte) []byte {
		at, err := time.Parse(time.DateOnly, string(day))
		if err != nil {
			return day
		}
		return at.AddDate(0, 0, days).AppendFormat(nil, time.DateOnly)
	})
	var all map[string]office
	if err := json.Unmarshal(b, &all); err != nil {
		return o, fmt.Errorf("read the offices: %w", err)
	}
	return all[code], nil
}

// clockOf is the file that moves the clock of a node while it is founded.
func (d *Cluster) clockOf(code string) string { return filepath.Join(d.Dir, code+".clock") }
