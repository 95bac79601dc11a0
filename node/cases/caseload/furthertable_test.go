package caseload_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// loan is the record of a feature that package caseload has never heard of.
type loan struct {
	Book   string          `json:"book"`
	Secret bool            `json:"secret,omitempty"`
	Remind []domain.UserID `json:"remind,omitempty" account:"local"`
	Lender domain.UserID   `json:"lender,omitempty" account:"author"`
}

func (l loan) InWords() string { return "buku " + l.Book }
func (l loan) Private() bool   { return l.Secret }

func (l loan) Check() (faults []domain.FieldError) {
	if l.Book == "" {
		faults = append(faults, domain.FieldError{Field: "book", Words: "is missing"})
	}
	return faults
}

// loans borrows the name of a table that no test here uses, because only package table declares any.
var loans = table.Inquiries

func init() {
	loans.Table().Stays = ""
	care.AddTestKind[loan](care.Kind{Table: loans, Title: "Pinjaman", FollowsCustody: true})
}

func (d *desk) save(t *testing.T, r care.Record[loan]) care.Record[loan] {
	t.Helper()
	ok(t, d.store.Update(ctx, func(tx domain.Tx) (err error) {
		r, err = caseload.SaveRecord(d.Cases, tx, worker.User, stored.As[care.Record[loan]](loans), r)
		return err
	}))
	return r
}

func (d *desk) loans(t *testing.T, id domain.CaseID) (list []care.Record[loan]) {
	t.Helper()
	ok(t, d.store.View(func(tx domain.Tx) (err error) {
		list, err = care.RecordsOf(tx, stored.As[care.Record[loan]](loans), id)
		return err
	}))
	return list
}

func overTheWire[T any](t *testing.T, v T) (came T) {
	t.Helper()
	text, err := json.Marshal(v)
	ok(t, errors.Join(err, json.Unmarshal(text, &came)))
	return came
}

func TestADeclaredTableTravelsAndComesBack(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, mgl, named("Rizal"))
	first := mgl.save(t, care.Record[loan]{Case: c.ID, Data: loan{Book: "Atlas", Remind: []domain.UserID{worker.User}, Lender: worker.User}})
	b := overTheWire(t, offered(t, mgl, c.ID, h1, "SRK").InWords())
	there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	if got := srk.loans(t, there.ID); len(got) != 1 || got[0].Case != there.ID || got[0].Data.Remind != nil || got[0].Data.Lender != worker.User {
		t.Fatalf("arrived as %+v", got)
	}
	first.Data.Book = "Kamus"
	mgl.save(t, first)
	srk.apply(t, srk.takeOver(there.ID, h1, 2))
	mgl.apply(t, mgl.handOver(c.ID, h1, "SRK", 2))
	mgl.follow(t, c.ID, h1, srk, there.ID)
	changed := srk.loans(t, there.ID)[0]
	if file := srk.export(t, there.ID); changed.Data.Book != "Kamus" || len(file.Notes)+len(saidOfDropped(file.Steps)) > 0 {
		t.Fatalf("after the addenda: %+v, with %+v and %q", changed, file.Notes, saidOfDropped(file.Steps))
	}
	changed.Data.Book = "Peta"
	srk.save(t, changed)
	b = overTheWire(t, offered(t, srk, there.ID, h2, "MGL").InWords())
	mgl.apply(t, mgl.adopt(b, mgl.arrival(t, srk, b, h2)))
	if got := mgl.loans(t, c.ID); len(got) != 1 || got[0].Data.Book != "Peta" || got[0].Balai != "SRK" {
		t.Errorf("came back as %+v", got)
	}
	if copied := string(b.ForSubject().Care.More[loans]); !strings.Contains(copied, "Peta") || strings.Contains(copied, string(worker.User)) {
		t.Errorf("the person's copy has %s", copied)
	}
}

func TestAnOlderNodeKeepsTheWordsOfADeclaredTable(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, mgl, named("Rizal"))
	mgl.save(t, care.Record[loan]{Case: c.ID, Data: loan{Book: "Atlas\nDunia"}})
	mgl.save(t, care.Record[loan]{Case: c.ID, Data: loan{Book: "Hidup dengan HIV", Secret: true}})
	b := offered(t, mgl, c.ID, h1, "SRK").InWords()
	b.Care.More = map[table.Name]json.RawMessage{"of a later release": []byte(`[{}]`)}
	there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	if got := saidOfDropped(srk.export(t, there.ID).Steps); !slices.Equal(got, []string{"Pinjaman: buku Atlas Dunia"}) {
		t.Errorf("the history says %q", got)
	}
}

func TestADeclaredTableIsCheckedAndCountsInTheMark(t *testing.T) {
	d := newDesk(t, "MGL", wib)
	c := opened(t, d, named("Rizal"))
	b := d.export(t, c.ID)
	bare := rowsOf(loan{})[0]
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(loans, string(c.ID), string(bare.ID), bare) }))
	if _, err := d.try(d.freeze(c.ID, b.Mark(), h1, "SRK")); !errors.Is(err, domain.Conflict) {
		t.Errorf("a file that lacks a record was offered: %v", err)
	}
	b = d.export(t, c.ID)
	if f := b.Check(); len(f) != 1 || f[0].Field != "care.more.inquiries.0.data.book" {
		t.Errorf("faults: %v", f)
	}
	b.Care.More[loans] = []byte(`{"book": 1}`)
	if f := b.Check(); len(f) != 1 || f[0].Field != "care.more.inquiries" {
		t.Errorf("faults: %v", f)
	}
}
