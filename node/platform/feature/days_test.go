package feature_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// days is a balai with what its people know without it: who is who, and who has died.
type days struct {
	*balai
	ids    []domain.CaseID
	record map[domain.CaseID]domain.CaseID // the first case of the same record
	joined map[[2]domain.CaseID]bool       // of such first cases
	dead   map[domain.CaseID]bool          // the records in which a death was written
}

func newDays(t failer) *days {
	return &days{
		balai: newBalai(t), record: map[domain.CaseID]domain.CaseID{}, joined: map[[2]domain.CaseID]bool{}, dead: map[domain.CaseID]bool{},
	}
}

// records returns all records of the person of a case, in order.
func (d *days) records(id domain.CaseID) []domain.CaseID {
	found := []domain.CaseID{d.record[id]}
	for i := 0; i < len(found); i++ {
		for pair := range d.joined {
			if at := slices.Index(pair[:], found[i]); at >= 0 && !slices.Contains(found, pair[1-at]) {
				found = append(found, pair[1-at])
			}
		}
	}
	slices.Sort(found)
	return found
}

func (d *days) person(id domain.CaseID) domain.CaseID { return d.records(id)[0] }

func (d *days) isDead(id domain.CaseID) bool {
	return slices.ContainsFunc(d.records(id), func(r domain.CaseID) bool { return d.dead[r] })
}

// went reports whether an act was done. People may be refused, but the node must not fail.
func (d *days) went(err error) bool {
	d.Helper()
	for _, refusal := range []error{domain.Invalid, domain.Conflict, domain.Frozen, domain.Forbidden, domain.NotFound} {
		if errors.Is(err, refusal) && !strings.Contains(err.Error(), "follow room.") {
			return false
		}
	}
	d.is(nil, err)
	return true
}

func (d *days) comes(by domain.Actor, in domain.Intake) domain.CaseID {
	c, _, _, err := d.cases.Open(ctx, by, in)
	if !d.went(err) {
		return ""
	}
	if d.ids, d.record[c.ID] = append(d.ids, c.ID), c.ID; in.Again != "" && d.get(in.Again).Person == c.Person {
		d.record[c.ID] = d.record[in.Again]
	} else if in.Again != "" {
		d.joined[pairOf(c.ID, d.record[in.Again])] = true
	}
	return c.ID
}

func pairOf(a, b domain.CaseID) [2]domain.CaseID { return [2]domain.CaseID{min(a, b), max(a, b)} }

func (d *days) dies(id domain.CaseID, err error) {
	if d.went(err) {
		d.dead[d.record[id]] = true
	}
}

func (d *days) joins(id, other domain.CaseID, v domain.Verdict) {
	if d.get(id).NeedsGrant() || d.get(other).NeedsGrant() || !d.went(errorOf(d.cases.Judge(ctx, supervisor, id, other, domain.Judgement{Verdict: v}))) {
		return // what only a secret case joins stays apart for all others
	}
	pair := pairOf(d.record[id], d.record[other])
	if d.joined[pair] = true; v != domain.SameOne {
		delete(d.joined, pair)
	}
}

// play does one thing that the dice choose, to somebody, on a day up to two weeks ago.
func (d *days) play(t *rapid.T) {
	one := func(name string) domain.CaseID { return rapid.SampledFrom(d.ids).Draw(t, name) }
	id, day := one("case"), d.day(-rapid.SampledFrom([]int{0, 0, 0, 1, 3, 14}).Draw(t, "days ago"))
	admit := func() { d.went(d.admit(id, rapid.IntRange(0, len(d.beds)-1).Draw(t, "bed"), day)) }
	acts := map[string]func(){
		"open": func() { d.opens(t, "") },
		"open again": func() {
			if !d.get(id).NeedsGrant() {
				d.opens(t, id)
			}
		},
		"assess": func() { d.went(d.serve(id, day)) },
		"admit":  admit, "admit too": admit, "admit also": admit,
		"leave": func() { d.went(d.leave(id, day, "keluarga")) },
		"arrange": func() {
			if !d.isDead(id) { // a task for the burial would be right
				d.went(d.addTask(id, "Antar ke puskesmas"))
			}
			d.went(d.askDevice(id, rapid.SampledFrom([]domain.BalaiCode{"", "MGL"}).Draw(t, "workshop")))
			d.went(d.enrol(id))
			d.went(errorOf(d.propose("PKH", id)))
		},
		"relate": func() {
			d.went(d.relate(id, one("other"), rapid.SampledFrom([]string{"parent", "ward", "sibling"}).Draw(t, "kind")))
		},
		"join": func() { d.joins(id, one("other"), domain.SameOne) },
		"part": func() { d.joins(id, one("other"), domain.Undecided) },
		"hand over": func() {
			if !d.isDead(id) { // package handoff refuses that
				d.went(d.handOver(id))
			}
		},
		"correct the day of closing": func() {
			for _, s := range rows[domain.HistoryEntry](d.balai, table.Steps, id) {
				if s.What == domain.WasClosed {
					d.went(errorOf(d.cases.Redate(ctx, d.lead(id), id, d.get(id).Version, s.ID, day)))
				}
			}
		},
		"take a closure back": func() {
			if !d.isDead(id) {
				d.went(errorOf(d.cases.TakeBackClosure(ctx, d.lead(id), id, d.get(id).Version, "")))
			}
		},
		"close": func() { d.went(d.close(id, "tujuan tercapai", day)) },
		"die": func() {
			d.dies(id, rapid.SampledFrom([]func() error{
				func() error { return d.die(id, day) },
				func() error { return d.close(id, care.EndedByDeath, day) },
				func() error { return d.leave(id, day, care.LeftByDeath) },
			}).Draw(t, "way")())
		},
		"take a death back": func() {
			if d.went(errorOf(d.cases.TakeBackDeath(ctx, d.lead(id), id, "keliru"))) {
				for _, r := range d.records(id) {
					delete(d.dead, r)
				}
			}
		},
		"close an account": func() { d.closeAccount(rapid.SampledFrom([]domain.Actor{ani, budi, therapist}).Draw(t, "account")) },
		"close a day":      func() { d.closeDay(d.day(rapid.IntRange(0, 3).Draw(t, "days ahead"))) },
		"sleep":            func() { d.pass(rapid.SampledFrom([]int{1, 2, 9, 35}).Draw(t, "nights")) },
	}
	d.pass(0)
	acts[rapid.SampledFrom(slices.Sorted(maps.Keys(acts))).Draw(t, "act")]()
}

func (d *days) opens(t *rapid.T, former domain.CaseID) {
	in, by := intake(fmt.Sprint("Orang ", len(d.ids)), "1970"), rapid.SampledFrom([]domain.Actor{ani, budi}).Draw(t, "worker")
	in.Again, in.Urgency = former, rapid.SampledFrom([]domain.Urgency{domain.NotUrgent, domain.Within24h}).Draw(t, "urgency")
	in.At = d.now.AddDate(0, 0, -rapid.SampledFrom([]int{0, 5, 20}).Draw(t, "came"))
	if former != "" && d.get(former).Lead == by.User && d.get(former).State != domain.HandedOver && rapid.Bool().Draw(t, "secret") {
		secret(&in)
	}
	if !slices.ContainsFunc(d.present(), func(a domain.Actor) bool { return a.User == by.User }) {
		by, in.Confidentiality = supervisor, nil
	}
	d.comes(by, in)
}

func (d *days) closeAccount(a domain.Actor) {
	for _, u := range rows[domain.User](d.balai, table.Users, "") {
		if u.ID == a.User {
			must(d.accounts.Change(ctx, admin, u.ID, u.Version, access.UserPatch{Disabled: new(true)}))
		}
	}
}

func (d *days) closeDay(day domain.Day) {
	c := must(d.care.Calendar(ctx, head))
	c.Holidays = append(c.Holidays, care.Holiday{Day: day, Name: "Libur balai", Kind: care.HolidayKinds[len(care.HolidayKinds)-1]})
	d.went(errorOf(d.care.SetCalendar(ctx, head, c.Version, c)))
}

// faults returns what must never be true.
func (d *days) faults() []string {
	pages := map[domain.UserID][]todo.TaskItem{}
	for _, a := range d.present() {
		pages[a.User] = d.tasks(a)
	}
	return slices.Concat(d.bedFaults(), d.faultsForTheDead(pages), d.unseenUrgent(pages), d.monthFaults())
}

func (d *days) bedFaults() (faults []string) {
	var all []care.Record[care.Stay]
	for _, id := range d.ids {
		all = append(all, d.stays(id)...)
	}
	end := func(s care.Stay) domain.Day {
		if s.Until == "" {
			return "9999-12-31"
		}
		return s.Until
	}
	for i, a := range all {
		for _, b := range all[:i] {
			if a.Data.Until+b.Data.Until == "" && d.person(a.Case) == d.person(b.Case) {
				faults = append(faults, "two beds for "+d.get(a.Case).Number)
			}
			if a.Data.Bed == b.Data.Bed && max(a.Data.From, b.Data.From) < min(end(a.Data), end(b.Data)) {
				faults = append(faults, fmt.Sprintf("two in a bed: %+v and %+v", a.Data, b.Data))
			}
		}
	}
	return faults
}

// owedAfterADeath reports whether e is about ending the case, or about others.
func owedAfterADeath(e todo.TaskItem) bool {
	return strings.HasPrefix(e.Kind, "death ") || strings.Contains(e.Words, "bergantung padanya") || strings.HasPrefix(e.Words, "Beri tahu balai")
}

func (d *days) faultsForTheDead(pages map[domain.UserID][]todo.TaskItem) (faults []string) {
	for _, id := range d.ids {
		c := d.get(id)
		if (c.Died != "") != d.isDead(id) {
			faults = append(faults, fmt.Sprintf("for the dead: %s died on %q", c.Number, c.Died))
		}
		if !d.isDead(id) || c.State == domain.HandedOver {
			continue
		}
		for _, e := range slices.Concat(slices.Collect(maps.Values(pages))...) {
			if (e.Case == id || e.Number == c.Number) && !owedAfterADeath(e) {
				faults = append(faults, fmt.Sprintf("for the dead: %+v", e))
			}
		}
		provisions := care.CurrentProvisions(rows[care.Record[care.Provision]](d.balai, table.Provisions, id))
		underWay := slices.ContainsFunc(provisions, func(r care.Record[care.Provision]) bool { return r.Data.IsUnderWay() })
		if proposed := len(rows[struct{}](d.balai, table.Nominees, id)) > 0; underWay || proposed || d.hasBed(id) {
			faults = append(faults, fmt.Sprintf("for the dead: %s has a device or place %t, a proposal %t, or a bed", c.Number, underWay, proposed))
		}
	}
	return faults
}

// unseenUrgent looks for emergencies that nobody has looked into, and for people who lost their carer.
func (d *days) unseenUrgent(pages map[domain.UserID][]todo.TaskItem) (faults []string) {
	for _, id := range d.ids {
		c := d.get(id)
		emergency := c.State == domain.Open && c.Urgency == domain.Within24h && c.Stage == domain.Access
		bereft := slices.ContainsFunc(rows[care.Record[care.Task]](d.balai, table.Tasks, id), func(r care.Record[care.Task]) bool {
			return r.Data.Done.IsZero() && strings.Contains(r.Data.What, "mengurusnya")
		})
		if !emergency && !bereft || d.isDead(id) || c.State == domain.HandedOver {
			continue
		}
		if !slices.ContainsFunc(d.present(), func(a domain.Actor) bool { return d.canActOn(a, c, pages[a.User]) }) {
			faults = append(faults, "urgent and unseen: "+c.Number)
		}
	}
	return faults
}

// canActOn counts, for a secret case, whoever can give it a worker or somebody a grant.
func (d *days) canActOn(a domain.Actor, c domain.Case, page []todo.TaskItem) (can bool) {
	d.is(nil, d.store.View(func(tx domain.Tx) error {
		may := func(act domain.Action, c *domain.Case) bool { return d.base.Authorizer.Check(tx, a, act, c) == nil }
		can = slices.ContainsFunc(page, func(e todo.TaskItem) bool {
			return e.Case == c.ID && (may(domain.AddToCase, &c) || may(domain.Entrust, &c)) ||
				e.Secret && c.NeedsGrant() && may(domain.GrantSecrecy, nil)
		})
		return nil
	}))
	return can
}

func (d *days) monthFaults() []string {
	served := map[domain.CaseID]bool{}
	for _, id := range d.ids {
		if d.get(id).State == domain.Open && !d.isDead(id) && caseload.Beneficiary(rows[domain.HistoryEntry](d.balai, table.Steps, id)) {
			served[d.person(id)] = true
		}
	}
	month := d.month()
	figure := func(code string) int { return int(month.Figure(code).Value) }
	if figure("close") == len(served) && figure("open")+figure("in")-figure("out") == len(served) {
		return nil
	}
	return []string{fmt.Sprintf("the month has %d + %d - %d = %d of %d people", figure("open"), figure("in"), figure("out"), figure("close"), len(served))}
}

func TestRandomDaysOfABalai(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newDays(t)
		for range 3 {
			d.opens(t, "")
		}
		for range 3 {
			for range 12 {
				d.play(t)
			}
			if faults := d.faults(); len(faults) > 0 {
				t.Fatal(strings.Join(faults, "\n"))
			}
		}
	})
}

// A rule that never fails may not be looking. Each fault is written past the use cases.
func TestTheDaysNoticeFaults(t *testing.T) {
	plants := map[string]func(d *days, a, b domain.CaseID){
		"two beds":     func(d *days, a, b domain.CaseID) { d.joined[pairOf(a, b)] = true },
		"the month":    func(d *days, a, b domain.CaseID) { d.joined[pairOf(a, b)] = true },
		"for the dead": func(d *days, a, _ domain.CaseID) { d.dead[a] = true },
		"two in a bed": func(d *days, a, b domain.CaseID) {
			s := d.stays(a)[0]
			s.Case, s.Data.From, s.Data.Until = b, d.day(-1), d.day(1)
			d.put(table.Stays, b, string(s.ID), s)
		},
		"urgent and unseen": func(d *days, _, _ domain.CaseID) {
			in := intake("Lasmi", "1970")
			in.Urgency = domain.Within24h
			d.comes(budi, in)
			for _, a := range []domain.Actor{budi, supervisor, head} {
				d.closeAccount(a)
			}
		},
	}
	for want, plant := range plants {
		d := newDays(t)
		a, b := d.comes(ani, intake("Yatmi", "1970")), d.comes(ani, intake("Wartini", "1970"))
		d.is(nil, errors.Join(d.serve(a, ""), d.serve(b, ""), d.admit(a, 0, d.day(0)), d.admit(b, 1, d.day(0))))
		d.want("[]", d.faults())
		if plant(d, a, b); !strings.Contains(strings.Join(d.faults(), "\n"), want) {
			t.Errorf("not noticed: %s", want)
		}
	}
}
