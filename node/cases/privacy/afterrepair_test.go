package privacy_test

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/revocation"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

const (
	herName = "Sumirah Wulandari"
	herNIK  = "3372014103800001"
	today   = domain.Day("2026-03-10")
)

var head, dpo, worker = actor("a", domain.Head), actor("b", domain.DPO), actor("c", domain.Worker)

func actor(digit string, role domain.Role) domain.Actor {
	id := domain.UserID(strings.Repeat(digit, 32))
	return domain.Actor{User: id, Name: string(role), Roles: []domain.Role{role}, Unit: "satu", StepUp: true}
}

// A damagedBalai has one closed case, and a searched table whose rows a test can lose and repair. As in the node's
// store, a search passes over a lost row without an error, and a lost key cannot be destroyed.
type damagedBalai struct {
	*featuretest.Balai
	*privacy.Service
	t   *testing.T
	her domain.Case

	rows, lost map[string]feature.Row
	isDamaged  bool
	unreadable table.Name // reading a row of it fails
	searchErr  error      // of the searched table, after its readable rows
	owedErr    error
	shredErr   error       // of the next Shred only
	erased     feature.Who // as the table's hook was told last
}

type damagedStore struct {
	*domaintest.Store
	b *damagedBalai
}

type damagedTx struct {
	domain.Tx
	b *damagedBalai
}

func (s damagedStore) Update(ctx context.Context, f func(domain.Tx) error) error {
	return s.Store.Update(ctx, func(tx domain.Tx) error { return f(damagedTx{tx, s.b}) })
}

func (tx damagedTx) Get(t table.Name, owner, id string, into any) (bool, error) {
	if t == tx.b.unreadable {
		return false, rowcache.ErrDamaged
	}
	return tx.Tx.Get(t, owner, id, into)
}

func newDamagedBalai(t *testing.T) *damagedBalai {
	clock := func() time.Time { return today.In(time.UTC).Add(3 * time.Hour) }
	b := &damagedBalai{Balai: featuretest.New(t, "SRK", clock), t: t, rows: map[string]feature.Row{}, lost: map[string]feature.Row{}}
	accounts, err := access.New(access.Config{Store: damagedStore{b.Store, b}, Clock: clock})
	b.ok(err)
	b.Service, err = privacy.New(privacy.Config{
		Accounts: accounts, Zone: time.UTC, Shred: b.shred, RemoveFromIndex: func(domain.CaseID) {},
		TableHooks: b.tableHooks, Damaged: func() bool { return b.isDamaged },
	})
	b.ok(err)
	claims := []domain.IdentityDetail{
		{Kind: domain.DetailName, Value: herName}, {Kind: domain.DetailNIK, Value: herNIK}, {Kind: domain.DetailBorn, Value: "1980-03-01"},
	}
	intake := domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Claims: claims}
	b.her, _, _, err = b.Cases.Open(t.Context(), worker, intake)
	b.ok(err)
	_, err = b.Cases.Close(t.Context(), worker, b.her.ID, b.her.Version, "mengundurkan diri", "")
	b.ok(err)
	return b
}

func (b *damagedBalai) ok(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err, domain.FieldErrors(err))
	}
}

func (b *damagedBalai) tableHooks() feature.TableHookList {
	return feature.TableHookList{{
		Table: table.Visitors,
		Search: func(_ domain.Tx, see func(feature.Row)) error {
			for _, id := range slices.Sorted(maps.Keys(b.rows)) {
				see(b.rows[id])
			}
			return b.searchErr
		},
		Erase: func(_ context.Context, erased feature.Who, rows []feature.Row) error {
			b.erased = erased
			for _, r := range rows {
				if r.Key == "" {
					delete(b.rows, r.ID)
				}
			}
			return nil
		},
		OwedTo: func(domain.Tx, domain.Case) ([]domain.BalaiCode, error) { return nil, b.owedErr },
	}}
}

func (b *damagedBalai) shred(_ context.Context, owners ...string) (err error) {
	if err, b.shredErr = b.shredErr, nil; err != nil {
		return err
	}
	b.Store.Drop(func(k domaintest.Key) bool { return slices.Contains(owners, k.Owner) })
	maps.DeleteFunc(b.rows, func(_ string, r feature.Row) bool { return slices.Contains(owners, r.Key) })
	for _, r := range b.lost {
		if slices.Contains(owners, r.Key) {
			return rowcache.ErrDamaged
		}
	}
	return nil
}

// row has its id as its number too, by which a test knows its trace.
func row(id string, who feature.Who) feature.Row {
	return feature.Row{Who: who, ID: id, Number: id, Day: today.Plus(-1)}
}

func named(name string) feature.Who { return feature.Who{Names: []string{name}} }

func (b *damagedBalai) add(rows ...feature.Row) {
	for _, r := range rows {
		b.rows[r.ID] = r
	}
}

func (b *damagedBalai) lose(rows ...feature.Row) {
	b.isDamaged = true
	for _, r := range rows {
		b.lost[r.ID] = r
	}
}

func (b *damagedBalai) repair() {
	maps.Copy(b.rows, b.lost)
	clear(b.lost)
	b.isDamaged, b.searchErr, b.owedErr, b.unreadable = false, nil, nil, ""
}

func (b *damagedBalai) repairAndStart() privacy.Erasure {
	b.t.Helper()
	b.repair()
	b.ok(b.FinishErasures(b.t.Context()))
	return b.erasure()
}

func (b *damagedBalai) ask() privacy.Erasure {
	b.t.Helper()
	e, err := b.AskErasure(b.t.Context(), head, b.her.ID, privacy.NewErasure{Reason: revocation.ErasedOnRequest, Letter: "1"})
	b.ok(err)
	return e
}

func (b *damagedBalai) confirm(by domain.Actor, e privacy.Erasure) privacy.Erasure {
	b.t.Helper()
	e, err := b.ConfirmErasure(b.t.Context(), by, e.ID)
	b.ok(err)
	return e
}

func (b *damagedBalai) spare(e privacy.Erasure, number string) {
	b.t.Helper()
	trace, _ := domain.First(e.Traces, func(t feature.Trace) bool { return t.Number == number })
	_, err := b.Spare(b.t.Context(), dpo, e.ID, privacy.SparedTraces{Traces: []string{trace.ID}})
	b.ok(err)
}

func (b *damagedBalai) erasure() privacy.Erasure {
	b.t.Helper()
	all, err := b.Erasures(b.t.Context(), dpo)
	b.ok(err)
	return all[0]
}

func (b *damagedBalai) wantRows(want ...string) {
	b.t.Helper()
	if got := slices.Sorted(maps.Keys(b.rows)); !slices.Equal(got, want) {
		b.t.Errorf("the rows left are %q, want %q", got, want)
	}
}

func (b *damagedBalai) wantTraces(e privacy.Erasure, want ...string) {
	b.t.Helper()
	var got []string
	for _, t := range e.Traces {
		got = append(got, t.Number)
	}
	if !slices.Equal(got, want) {
		b.t.Errorf("the traces are %q, want %q", got, want)
	}
}

// keptForRepair counts the rows that an erasure has left for the search after the repair.
func (b *damagedBalai) keptForRepair() (n int) {
	for k := range b.Store.Rows() {
		if k.ID == "erased identity" || strings.HasPrefix(k.ID, "erasure after repair ") {
			n++
		}
	}
	return n
}

func (b *damagedBalai) isAskedToConfirm(by domain.Actor) bool {
	b.t.Helper()
	tasks, err := tasktest.IndexOver(b.Cases).TaskItems(b.t.Context(), by, tasklist.TaskQuery{})
	b.ok(err)
	return slices.ContainsFunc(tasks.Items, func(item todo.TaskItem) bool { return item.Kind == tasklist.ToConfirm })
}

func TestErasureDoesNotWaitForUnrelatedDamage(t *testing.T) {
	b := newDamagedBalai(t)
	b.add(row("hers", feature.Who{NIKs: []string{herNIK}}))
	b.lose(row("a stranger's", named("Paimin")))
	b.searchErr, b.owedErr = rowcache.ErrDamaged, rowcache.ErrDamaged
	b.put(func(c *domain.Case) { c.Handle = "" })
	e := b.confirm(dpo, b.ask())
	if e.Done.IsZero() || !e.AwaitsRepair {
		t.Errorf("want an erasure that is done and awaits the repair, got %+v", e)
	}
	b.wantRows()
	for key, value := range b.Store.Rows() {
		for _, secret := range []string{"sumirah", "wulandari", herNIK, "1980-03-01"} {
			if strings.Contains(strings.ToLower(string(value)), secret) {
				t.Errorf("%v still holds %s", key, secret)
			}
		}
	}
	b.ok(b.FinishErasures(t.Context()))
	if b.keptForRepair() != 2 {
		t.Fatal("a start before the repair has given up the search")
	}
	if e = b.repairAndStart(); e.AwaitsRepair || e.AwaitsReview() || b.keptForRepair() > 0 {
		t.Errorf("something is left after the repair: %+v", e)
	}
	b.wantRows("a stranger's")
}

// put changes her stored case.
func (b *damagedBalai) put(change func(*domain.Case)) {
	b.ok(b.Store.Update(b.t.Context(), func(tx domain.Tx) error {
		c, err := domain.CaseOf(tx, b.her.ID)
		if err != nil {
			return err
		}
		change(&c)
		b.her = c
		return tx.Put(table.Cases, string(c.ID), string(c.ID), c)
	}))
}

func TestErasureWaitsForDamageThatMayConcernThePerson(t *testing.T) {
	for name, damage := range map[string]func(*damagedBalai){
		"her legal hold":          func(b *damagedBalai) { b.unreadable = table.Holds },
		"what other balai expect": func(b *damagedBalai) { b.owedErr = rowcache.ErrDamaged },
	} {
		t.Run(name, func(t *testing.T) {
			b := newDamagedBalai(t)
			b.put(func(c *domain.Case) { c.Handle = strings.Repeat("f", 32) })
			e := b.ask()
			b.lose()
			damage(b)
			_, err := b.ConfirmErasure(t.Context(), dpo, e.ID)
			if err == nil || !strings.Contains(err.Error(), "IT admin") {
				t.Errorf("want a refusal that names the repair, got %v", err)
			}
			if !b.Store.Holds(table.Persons, herName) {
				t.Fatal("she is erased")
			}
			b.repair()
			b.confirm(dpo, e)
		})
	}
}

func TestRepairBringsBackNothingThatIsSurelyHers(t *testing.T) {
	b := newDamagedBalai(t)
	request := row("her request", feature.Who{Cases: []domain.CaseID{b.her.ID}})
	request.Key = "key of her request"
	offer := row("her offer", feature.Who{Cases: []domain.CaseID{b.her.ID}})
	offer.Key = "key of her offer"
	words := row("words under a lost key", feature.Who{})
	words.Key = offer.Key
	b.add(offer)
	b.lose(
		request, words,
		row("linked to her request", feature.Who{Links: []string{request.Key}}),
		row("linked to her offer", feature.Who{Links: []string{offer.Key}}),
		row("her case number", feature.Who{Numbers: []string{b.her.Number}}),
		row("her NIK", feature.Who{NIKs: []string{herNIK}}),
		row("her NIK in a text", feature.Who{Text: "NIK:" + herNIK + ", minta tes HIV"}),
		row("one word of her name", named("Sumirah")),
	)
	b.confirm(dpo, b.ask())
	e := b.repairAndStart()
	b.wantRows("one word of her name")
	b.wantTraces(e)
	if !b.erased.IsNameWord("wulandari") || b.erased.IsNameWord("paimin") {
		t.Error("a feature cannot tell the words of her name in a text that came back")
	}
}

func TestMatchByNameAfterRepairGoesToThoseWhoErased(t *testing.T) {
	for _, by := range []domain.Actor{head, dpo} {
		b := newDamagedBalai(t)
		mistyped := feature.Who{Names: []string{herName}, NIKs: []string{"3372014103800002"}, Born: []string{"1980"}}
		b.lose(
			row("a complaint", feature.Who{Text: "Ibu SUMIRAH  wulandari minta tes HIV"}),
			row("a mistyped NIK", mistyped),
			row("a namesake", named(herName)),
			row("her NIK", feature.Who{NIKs: []string{herNIK}}),
		)
		b.confirm(dpo, b.ask())
		e := b.repairAndStart()
		b.wantRows("a complaint", "a mistyped NIK", "a namesake")
		b.wantTraces(e, "a complaint", "a mistyped NIK", "a namesake")
		if b.keptForRepair() > 0 {
			t.Error("the hashes wait for the decision")
		}
		if !b.isAskedToConfirm(head) || !b.isAskedToConfirm(dpo) {
			t.Error("not both who erased have a task")
		}
		if _, err := b.ConfirmErasure(t.Context(), worker, e.ID); !errors.Is(err, domain.Forbidden) {
			t.Errorf("a worker who confirms gets %v", err)
		}
		unproven := by
		unproven.StepUp = false
		if _, err := b.ConfirmErasure(t.Context(), unproven, e.ID); err == nil {
			t.Error("it was confirmed without a fresh proof of identity")
		}
		if err := b.DropErasure(t.Context(), head, e.ID); !errors.Is(err, domain.Conflict) {
			t.Errorf("taking back what is done gives %v", err)
		}
		b.spare(e, "a namesake")
		b.confirm(by, e)
		b.wantRows("a namesake")
		if b.isAskedToConfirm(head) || b.keptForRepair() > 0 {
			t.Error("something is left after the decision")
		}
	}
}

func TestSearchAfterRepairLeavesNamesakesAndHerReturn(t *testing.T) {
	b := newDamagedBalai(t)
	b.put(func(c *domain.Case) { c.Handle = strings.Repeat("f", 32) })
	b.add(row("born later", feature.Who{Names: []string{herName}, Born: []string{"2010"}}), row("spared", named(herName)))
	b.lose(row("her declined offer", feature.Who{Links: []string{b.her.Handle}}))
	e := b.ask()
	b.spare(e, "spared")
	b.confirm(dpo, e)
	visit := row("her next visit", feature.Who{Names: []string{herName}, NIKs: []string{herNIK}})
	visit.Day = today.Plus(1)
	newCase := domain.CaseID(strings.Repeat("e", 32))
	b.add(visit, row("her next transfer", feature.Who{Cases: []domain.CaseID{newCase}, Links: []string{b.her.Handle}}))
	b.wantTraces(b.repairAndStart())
	b.wantRows("born later", "her next transfer", "her next visit", "spared")
}

func TestCrashesAroundTheRepairLoseNoSearch(t *testing.T) {
	crash := errors.New("power cut")
	b := newDamagedBalai(t)
	byNIK, byName := row("her NIK", feature.Who{NIKs: []string{herNIK}}), row("her name", named(herName))
	byNIK.Key, byName.Key = "first key", "second key"
	b.lose(byNIK, byName)
	e := b.ask()
	wantCrash := func(err error) {
		t.Helper()
		if !errors.Is(err, crash) {
			t.Fatalf("want the crash, got %v", err)
		}
	}
	b.shredErr = crash
	_, err := b.ConfirmErasure(t.Context(), dpo, e.ID)
	wantCrash(err)
	b.ok(b.shred(t.Context(), string(b.her.ID))) // so the next attempt no longer knows her names
	b.ok(b.FinishErasures(t.Context()))

	b.repair()
	b.shredErr = crash
	wantCrash(b.FinishErasures(t.Context()))
	b.wantTraces(b.repairAndStart(), "her name")
	b.wantRows("her name")

	b.shredErr = crash
	_, err = b.ConfirmErasure(t.Context(), dpo, e.ID)
	wantCrash(err)
	b.repairAndStart()
	b.wantRows()
	if b.keptForRepair() > 0 {
		t.Error("something is left after the last start")
	}
}

func TestTraceThatIsLostAgainBeforeItsConfirmationGoesAfterTheNextRepair(t *testing.T) {
	b := newDamagedBalai(t)
	visit := row("her name", named(herName))
	b.lose(visit)
	b.confirm(dpo, b.ask())
	e := b.repairAndStart()
	delete(b.rows, visit.ID)
	b.lose(visit)
	b.confirm(head, e)
	b.repairAndStart()
	b.wantRows()
}

func TestRequestAboutSomebodyWithoutACaseReachesWhatARepairBringsBack(t *testing.T) {
	b := newDamagedBalai(t)
	b.lose(row("a letter", feature.Who{Links: []string{"an offer"}}), row("another letter", feature.Who{Links: []string{"another"}}))
	b.ok(b.EraseLinked(t.Context(), "a request", []string{"an offer"}, nil))
	b.repair()
	b.ok(b.FinishErasures(t.Context()))
	b.wantRows("another letter")
}

// A repair may replace the whole database with a backup from before both the damage and the erasure.
func TestRepeatedErasureShowsWhatWasLostWhenItWasDecided(t *testing.T) {
	b := newDamagedBalai(t)
	b.ok(b.Store.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Users, domain.NodeOwner, string(head.User), domain.User{ID: head.User, Roles: head.Roles})
	}))
	backup, judged := b.Store.Rows(), row("judged", named(herName))
	b.add(judged)
	b.lose(row("never seen", named(herName)))
	e := b.confirm(dpo, b.ask())
	effect := revocation.Effect{Table: table.Erasures, Owner: domain.NodeOwner, ID: e.ID}
	b.ok(b.Store.View(func(tx domain.Tx) (err error) {
		effect, _, err = privacy.RevocationRules(nil).Read(tx, effect)
		return err
	}))

	b.restore(backup)
	b.add(judged)
	b.repair()
	b.ok(b.Repeat(t.Context(), effect, b.Cases))
	b.wantRows("never seen")
	b.ok(b.Store.View(func(tx domain.Tx) error {
		_, err := tx.Get(table.Erasures, domain.NodeOwner, e.ID, &e)
		return err
	}))
	if !e.AwaitsReview() || len(e.Shown) != 1 || b.keptForRepair() > 0 {
		t.Errorf("want one trace that awaits a decision, and no hashes: %+v", e)
	}
}

// restore puts rows in place of all others, and suspends access as a restore does.
func (b *damagedBalai) restore(rows map[domaintest.Key][]byte) {
	b.Store.Drop(func(domaintest.Key) bool { return true })
	b.ok(b.Store.Update(b.t.Context(), func(tx domain.Tx) error {
		for key, value := range rows {
			if err := tx.Put(key.Table, key.Owner, key.ID, json.RawMessage(value)); err != nil {
				return err
			}
		}
		_, err := b.Trail.Suspend(tx, access.AfterBackup, time.Time{})
		return err
	}))
}
