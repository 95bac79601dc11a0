package tasklist

import (
	"encoding/hex"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
	"unique"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/todo"
)

// A kept is an entry as the index holds it. Every open case has one, and what waits in one case differs
// from that in the next by little more than an id, a number and two times. So a kept holds those, and shares
// the rest with all that are like it. What is not taken out stays in the shared part, which then has one
// user: a new field of a Task or a Due may cost memory, but cannot get lost.
type kept struct {
	id      domain.CaseID // of the case that it is about; "": none
	number  string
	changed int64 // see takeOut
	shared  unique.Handle[common]
	tasks   []keptTask
	dues    []keptDue
	rare    *rare // nil in most cases

	seat     int32    // in its audience; Index.mu guards it
	age      ageGroup // Index.mu guards it
	firstDue deadline // of its own waits and tasks
	nextDue  deadline // see nextDueOf; Index.mu guards it
}

// common is what many entries have in common.
type common struct {
	lead, by        domain.UserID
	unit, cluster   string
	confidentiality string // the groups, joined by spaces
	state           domain.State
	changed         time.Time
	urgency         domain.Urgency

	died, isCase, followsStaff, unclassed bool
}

// rare is what few entries have.
type rare struct {
	at     row // unless it is the row of a case
	news   []todo.Task
	watch  *watch
	rounds *rounds
	bed    care.ID

	arrival *arrival
}

type keptTask struct {
	like       *todo.Task
	since, due int64
}

type keptDue struct {
	like unique.Handle[care.Due]
	id   [16]byte
}

// own stands in a shared text for the id or the number that the kept holds.
const own = "\x00"

// keep returns nil for nil.
func (s *likeTasks) keep(at row, t *entry) *kept {
	if t == nil {
		return nil
	}
	k := &kept{id: t.on.id, age: t.age, firstDue: t.firstDue}
	c := common{
		lead: t.on.lead, by: t.on.by, unit: t.on.unit, cluster: t.on.cluster, confidentiality: joined(t.on.confidentiality), state: t.on.state,
		changed: t.on.changed, urgency: t.urgency,
		died: t.on.died, isCase: t.isCase, followsStaff: t.followsStaff, unclassed: t.unclassed,
	}
	k.changed = takeOut(&c.changed)
	k.shared = unique.Make(c)
	hasCare := t.watch != nil || t.rounds != nil || t.bed != "" || t.arrival != nil
	if !t.isCase || len(t.news) > 0 || hasCare {
		k.rare = &rare{at, t.news, t.watch, t.rounds, t.bed, t.arrival}
	}
	k.tasks, k.dues = make([]keptTask, len(t.tasks)), make([]keptDue, len(t.dues))
	for i, w := range t.tasks {
		k.takeOutCase(&w.Case, &w.Number)
		if k.id != "" {
			w.Path = strings.Replace(w.Path, string(k.id), own, 1)
		}
		k.tasks[i].since, k.tasks[i].due = takeOut(&w.Since), takeOut(&w.Due)
		k.tasks[i].like = s.like(w)
	}
	for i, d := range t.dues {
		k.takeOutCase(&d.Case, &d.Number)
		if id, err := hex.DecodeString(string(d.ID)); err == nil && len(id) == len(k.dues[i].id) && hex.EncodeToString(id) == string(d.ID) {
			k.dues[i].id, d.ID = [16]byte(id), own
		}
		k.dues[i].like = unique.Make(d)
	}
	return k
}

// slabs are where the entries lie that were read together.
type slabs struct {
	kept  rowcache.Slab[kept]
	tasks rowcache.Slab[keptTask]
	dues  rowcache.Slab[keptDue]
	texts rowcache.TextSlab
}

func (s *slabs) copy(k kept) *kept {
	k.id, k.number = domain.CaseID(s.texts.Copy(string(k.id))), s.texts.Copy(k.number)
	k.tasks, k.dues = s.tasks.Copy(k.tasks...), s.dues.Copy(k.dues...)
	return &s.kept.Copy(k)[0]
}

// drop lets go of what people wrote, which a slab would hold on to. The caller holds Index.mu.
func (k *kept) drop() {
	clear(k.tasks)
	clear(k.dues)
	k.tasks, k.dues, k.rare = nil, nil, nil
}

func (k *kept) takeOutCase(id *domain.CaseID, number *string) {
	if k.id == "" || *id != k.id {
		return
	}
	if *id = own; k.number == "" {
		k.number = *number
	}
	if *number == k.number && *number != "" {
		*number = own
	}
}

func (k *kept) putInCase(id *domain.CaseID, number *string) {
	if *id == own {
		*id = k.id
	}
	if *number == own {
		*number = k.number
	}
}

// takeOut leaves only the zone in t, and returns the moment. It returns 0 and leaves t alone if
// nanoseconds cannot count it.
func takeOut(t *time.Time) int64 {
	const latest = 7e9 // seconds: some time in 2191
	if s := t.Unix(); s <= 0 || s > latest {
		return 0
	}
	at := t.UnixNano()
	*t = time.Unix(0, 0).In(t.Location())
	return at
}

// putIn undoes takeOut.
func putIn(t time.Time, at int64) time.Time {
	if at == 0 {
		return t
	}
	return time.Unix(0, at).In(t.Location())
}

func joined(groups []domain.ConfidentialityGroup) (text string) {
	for _, group := range groups {
		text += " " + string(group)
	}
	return text
}

func groupsIn(text string) (groups []domain.ConfidentialityGroup) {
	for group := range strings.FieldsSeq(text) {
		groups = append(groups, domain.ConfidentialityGroup(group))
	}
	return groups
}

// likeTasks finds the shared part of a task. The zero value is ready, and many goroutines may use it.
type likeTasks struct {
	mu    sync.Mutex
	count int
	known map[[3]string][]*todo.Task
}

func (s *likeTasks) like(w todo.Task) *todo.Task {
	const most, mostAlike = 4096, 8
	key := [3]string{w.Kind, w.Path, string(w.Urgency)}
	if len(w.For.Users) > 0 {
		key[2] += string(w.For.Users[0])
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, like := range s.known[key] {
		if reflect.DeepEqual(like, &w) {
			return like
		}
	}
	// What somebody wrote must leave the memory with its case.
	if w.Case == own && w.Words == "" && w.Name == "" && w.Where == "" && len(s.known[key]) < mostAlike {
		if s.count++; s.known == nil || s.count > most {
			s.count, s.known = 1, map[[3]string][]*todo.Task{}
		}
		s.known[key] = append(s.known[key], &w)
	}
	return &w
}

// on is the case that k is about.
func (k *kept) on() subject {
	c := k.shared.Value()
	return subject{
		id: k.id, lead: c.lead, by: c.by, unit: c.unit, cluster: c.cluster, confidentiality: groupsIn(c.confidentiality), state: c.state,
		changed: putIn(c.changed, k.changed), died: c.died,
	}
}

func (k *kept) more() rare {
	if k.rare == nil {
		return rare{at: rowOf(k.id)}
	}
	return *k.rare
}

// allTasks returns a list that the caller may change.
func (k *kept) allTasks() []todo.Task {
	list := make([]todo.Task, len(k.tasks))
	for i, held := range k.tasks {
		w := &list[i]
		*w = *held.like
		k.putInCase(&w.Case, &w.Number)
		if k.id != "" {
			w.Path = strings.Replace(w.Path, own, string(k.id), 1)
		}
		w.Since, w.Due = putIn(w.Since, held.since), putIn(w.Due, held.due)
	}
	return list
}

// hasTask saves whoever passes all entries from unfolding each.
func (k *kept) hasTask(kind string) bool {
	return slices.ContainsFunc(k.tasks, func(w keptTask) bool { return w.like.Kind == kind })
}

// duesWhere returns the tasks that want accepts. It does not show want their ids and their case.
func (k *kept) duesWhere(want func(care.Due) bool) (list []care.Due) {
	for _, held := range k.dues {
		d := held.like.Value()
		if !want(d) {
			continue
		}
		if k.putInCase(&d.Case, &d.Number); d.ID == own {
			d.ID = care.ID(hex.EncodeToString(held.id[:]))
		}
		list = append(list, d)
	}
	return list
}

func anyDue(care.Due) bool { return true }

// keptRows holds a kept for each row. Nearly all are cases, whose key is a third of a row.
type keptRows struct {
	cases  map[domain.CaseID]*kept
	others map[row]*kept
}

func newKeptRows() keptRows { return keptRows{map[domain.CaseID]*kept{}, map[row]*kept{}} }

func (m keptRows) get(r row) *kept {
	if id := domain.CaseID(r.id); r == rowOf(id) {
		return m.cases[id]
	}
	return m.others[r]
}

// set removes the row if k is nil.
func (m keptRows) set(r row, k *kept) {
	id := domain.CaseID(r.id)
	switch isCase := r == rowOf(id); {
	case isCase && k == nil:
		delete(m.cases, id)
	case isCase:
		m.cases[k.id] = k
	case k == nil:
		delete(m.others, r)
	default:
		m.others[r] = k
	}
}

func (m keptRows) all(yield func(*kept) bool) {
	for _, k := range m.cases {
		if !yield(k) {
			return
		}
	}
	for _, k := range m.others {
		if !yield(k) {
			return
		}
	}
}
