package national_test

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/office/importexport"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/referrals/directory"
	"serasi/node/tests/featuretest"
	"serasi/replication/ledger"
)

const month report.Month = "2026-11"

var (
	head     = actor(domain.Head)
	ministry = actor(staffing.Ministry)
	today    = time.Date(2026, 12, 12, 3, 0, 0, 0, time.UTC)
)

func actor(role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("%032x", len(role))), Name: "Orang", Roles: []domain.Role{role}, StepUp: true, Via: "web"}
}

// A world is some balai whose features call each other directly, one step at a time.
type world struct {
	*testing.T
	passed  time.Duration // since today
	members []*balai
	listed  []directory.Candidate
	notices map[domain.BalaiCode][]byte
}

type balai struct {
	*national.Service
	w       *world
	code    domain.BalaiCode
	key     ed25519.PrivateKey
	periods []ledger.KeyPeriod
	budget  *peer.Budget
	store   *domaintest.Store
	reports *report.Service
	away    bool
	older   bool // it runs a release without this feature
	people  []person
	via     domain.BalaiCode // its go-between for everybody
	asked   map[domain.BalaiCode]int
}

var regions = []string{"11.06", "12", "31.75", "32.01", "33.72", "33.08", "53.71", "63.72", "73.06", "82.71"}

func newWorld(t *testing.T, members, withoutNode int) *world {
	w := &world{T: t, notices: map[domain.BalaiCode][]byte{}}
	for i := range members + withoutNode {
		p := directory.Profile{Name: fmt.Sprintf("Sentra Rekaan %d", i+1), Region: regions[i%len(regions)]}
		if i < members {
			p.Code = domain.BalaiCode(fmt.Sprintf("B%02d", i+1))
			seed := sha256.Sum256([]byte(p.Code))
			b := &balai{w: w, code: p.Code, key: ed25519.NewKeyFromSeed(seed[:])}
			b.periods = []ledger.KeyPeriod{{Key: b.key.Public().(ed25519.PublicKey), From: 1}}
			b.budget = peer.NewBudget(w.now, nil)
			b.start(new(domaintest.Store))
			w.members = append(w.members, b)
		}
		w.listed = append(w.listed, directory.Candidate{Profile: p, Connected: i < members})
	}
	w.settle()
	return w
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (b *balai) start(store *domaintest.Store) {
	base := featuretest.Base(b.code, store, b.w.now)
	var err error
	b.store, b.asked = store, map[domain.BalaiCode]int{}
	b.reports, err = report.New(report.Config{
		Base: base, Spread: importexport.WriteSheets, Calendar: func(domain.Tx) (care.Calendar, error) { return care.DefaultCalendar(), nil },
	})
	b.w.must(err)
	b.Service, err = national.New(national.Config{
		Base: base, Federation: "f0", Key: b.key, Members: b, Reports: b.reports, Spread: importexport.WriteSheets, ReadSheets: importexport.ReadSheets,
		Budget:     b.budget,
		KeyHistory: func(context.Context) (json.RawMessage, error) { return nil, nil },
		Directory:  func() ([]directory.Candidate, error) { return b.w.listed, nil },
		GoBetween:  func(domain.BalaiCode) domain.BalaiCode { return b.via },
	})
	b.w.must(err)
	store.Wrote = b.Wrote
}

// backup returns a store with what b holds now.
func (b *balai) backup() *domaintest.Store {
	kept := new(domaintest.Store)
	b.w.must(kept.Update(b.w.Context(), func(tx domain.Tx) (err error) {
		for key, row := range b.store.Rows() {
			err = errors.Join(err, tx.Put(key.Table, key.Owner, key.ID, raw(row)))
		}
		return err
	}))
	return kept
}

type raw []byte

func (r raw) MarshalJSON() ([]byte, error) { return r, nil }

func (w *world) of(code domain.BalaiCode) *balai {
	b, _ := domain.First(w.members, func(b *balai) bool { return b.code == code })
	return b
}

func (w *world) now() time.Time { return today.Add(w.passed) }

func (b *balai) Keys(code domain.BalaiCode) ledger.Keys {
	if other := b.w.of(code); other != nil {
		return ledger.Keys{Standing: ledger.Active, Periods: other.periods}
	}
	return ledger.Keys{}
}

func (b *balai) Announce(_ string, notice []byte) error {
	b.w.notices[b.code] = notice
	return nil
}

func (b *balai) Announcements(string) broadcast.View {
	var heard []domain.BalaiCode
	for _, other := range b.w.members {
		if other != b && !other.away && !b.away {
			heard = append(heard, other.code)
		}
	}
	return broadcast.View{Notices: maps.Clone(b.w.notices), Heard: heard, Member: true}
}

func (b *balai) Fetch(ctx context.Context, from domain.BalaiCode, _ peer.Call, name string, _ int64) ([]byte, error) {
	b.asked[from]++
	if !slices.Contains([]int{0, 7, 27}, len(name)) || b.w.of(from).older {
		b.w.Fatalf("%s asks for %q", b.code, name)
	}
	return b.w.of(from).Give(ctx, peer.Caller{Balai: b.code}, name)
}

func (w *world) settle() {
	w.Helper()
	for range 3 {
		for _, b := range w.members {
			if !b.older {
				w.must(b.Step(w.Context()))
			}
		}
	}
}

// A person is an invented case. Days count from the first of the month; out is 0 for who is still here.
type person struct {
	in, out           int
	cluster, category string
	services          []string
	to                domain.BalaiCode
}

func day(n int) time.Time { return time.Date(2026, 11, 1, 3, 0, 0, 0, time.UTC).AddDate(0, 0, n) }

// some are n people who were here all month.
func some(n int, cluster string) []person {
	return slices.Repeat([]person{{in: -40, cluster: cluster}}, n)
}

func (b *balai) admit(people ...person) {
	b.w.Helper()
	b.w.must(b.store.Update(b.w.Context(), func(tx domain.Tx) (err error) {
		for _, p := range people {
			b.people = append(b.people, p)
			err = errors.Join(err, b.write(tx, fmt.Sprintf("%032x", len(b.people)), p))
		}
		return err
	}))
}

func (b *balai) write(tx domain.Tx, id string, p person) (err error) {
	put := func(t table.Name, row string, v any) { err = errors.Join(err, tx.Put(t, id, row, v)) }
	c := domain.Case{ID: domain.CaseID(id), Person: domain.PersonID(id), State: domain.Open, Stage: domain.Implementation, Cluster: p.cluster, Opened: day(p.in), Changed: today}
	if p.category != "" {
		c.PPKS = []string{p.category}
	}
	put(table.Cases, id, c)
	put(table.Persons, id, domain.Person{ID: c.Person, Cases: []domain.CaseID{c.ID}, Created: c.Opened})
	put(table.Steps, "1", domain.HistoryEntry{Case: c.ID, Balai: b.code, At: day(p.in), What: domain.WasMoved, Stage: domain.Implementation})
	if p.out > 0 {
		put(table.Steps, "2", domain.HistoryEntry{Case: c.ID, Balai: b.code, At: day(p.out), What: domain.WasClosed})
	}
	for i, component := range p.services {
		put(table.Services, fmt.Sprint(i), care.Record[care.Service]{Data: care.Service{Component: component, Day: domain.DayOf(day(12))}})
	}
	if p.to != "" {
		h := referral.Handoff{ID: domain.HandoffID(id), Box: referral.Out, To: p.to, Stage: "received", Created: day(p.out - 1), Ended: day(p.out)}
		err = errors.Join(err, tx.Put(table.Handoffs, domain.NodeOwner, id, h))
	}
	return err
}

// count is the direct count, which knows nothing of the report.
func count(people []person) map[string]int {
	c := map[string]int{}
	for _, p := range people {
		cluster := p.cluster
		if p.category == "16" || p.category == "17" {
			cluster = "rahasia"
		}
		is := map[string]bool{
			national.Opening: p.in < 0, national.In: p.in >= 0, national.Out: p.out > 0, national.Closing: p.out == 0,
			"cluster." + cluster: p.out == 0, national.Moved: p.to != "",
		}
		for _, component := range p.services {
			is["k"+component[1:2]] = true
		}
		for code, yes := range is {
			if c[code] += 0; yes {
				c[code]++
			}
		}
	}
	return c
}

func (b *balai) sign(m report.Month) {
	b.w.Helper()
	r, err := b.reports.Get(b.w.Context(), head, m, false)
	b.w.must(err)
	_, err = b.reports.Sign(b.w.Context(), head, m, r.Hash)
	b.w.must(errors.Join(err, b.Step(b.w.Context())))
}

func (b *balai) correct() national.OwnMonth {
	b.w.Helper()
	own, err := b.Own(b.w.Context(), head, month)
	b.w.must(err)
	own, err = b.Correct(b.w.Context(), head, month, own.Hash)
	b.w.must(err)
	return own
}

func (b *balai) country() national.Country {
	b.w.Helper()
	c, err := b.Country(b.w.Context(), ministry, month)
	b.w.must(err)
	return c
}

func (b *balai) line(id string) national.CountryBalai {
	line, _ := domain.First(b.country().Balai, func(line national.CountryBalai) bool { return line.ID == id })
	return line
}

func flowOf(opening, in, out, closing int) map[string]int {
	return map[string]int{national.Opening: opening, national.In: in, national.Out: out, national.Closing: closing}
}

func (b *balai) enter(m report.Month, name string, figures map[string]int) {
	b.w.Helper()
	_, err := b.Enter(b.w.Context(), head, m, []national.BalaiTable{{Balai: name, Figures: figures}})
	b.w.must(err)
}

func (b *balai) statement(figures national.Figures) national.Statement {
	return national.Statement{
		Format: 1, Federation: "f0", Month: month, Balai: string(b.code), Name: string(b.code), Signer: b.code, Revision: 1, At: today, Figures: figures,
	}
}
