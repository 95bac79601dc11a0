package nodetest

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"net/http"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/phoneseal"
	"serasi/node/domain"
)

// A Phone does through REST what the field page does.
type Phone struct {
	Device string
	Pack   fieldwork.FieldPack

	b     *Balai
	login string
}

func phoneID() string {
	id := make([]byte, 16)
	_, _ = rand.Read(id) // never fails
	return hex.EncodeToString(id)
}

// AllowFieldWork lets workers take people along.
func (b *Balai) AllowFieldWork() {
	b.c.T.Helper()
	b.Must("head", http.MethodPut, "/field", fieldwork.FieldRule{Allowed: true, Contact: "petugas piket", Phone: "0293 555 0100"}, nil)
}

// TakeAlong puts people on a new phone.
func (b *Balai) TakeAlong(login string, ids ...domain.CaseID) *Phone {
	b.c.T.Helper()
	p := &Phone{Device: phoneID(), b: b, login: login}
	b.Must(login, http.MethodPost, "/field/packs", fieldwork.NewFieldPack{Device: p.Device, Label: "Telepon biru", Cases: ids}, &p.Pack)
	return p
}

// Seal finishes an entry. It fills in the id, the pack and the times that e lacks.
func (p *Phone) Seal(e fieldwork.FieldEntry) fieldwork.SealedEntry {
	p.b.c.T.Helper()
	now := p.b.Now()
	e.ID, e.Pack = cmp.Or(e.ID, phoneID()), cmp.Or(e.Pack, p.Pack.ID)
	e.At, e.Written = cmp.Or(e.At, now), cmp.Or(e.Written, now)
	plain, err := json.Marshal(e)
	p.b.require("encode an entry", err)
	sealed, err := phoneseal.Seal(p.Pack.Key, fieldwork.SealPurpose, string(p.Pack.User), plain)
	p.b.require("seal an entry", err)
	return fieldwork.SealedEntry{Writer: p.Pack.User, Sealed: sealed, Clock: now}
}

// Send seals an entry and hands it in.
func (p *Phone) Send(e fieldwork.FieldEntry) (receipt fieldwork.FieldReceipt) {
	p.b.c.T.Helper()
	p.b.Must(p.login, http.MethodPost, "/field/entries", p.Seal(e), &receipt)
	return receipt
}

// WaitingEntries returns the entries from the field that wait for somebody's decision.
func (b *Balai) WaitingEntries(login string) []fieldwork.WaitingEntry {
	b.c.T.Helper()
	var page domain.Page[fieldwork.WaitingEntry]
	b.Must(login, http.MethodGet, "/field/entries", nil, &page)
	return page.Items
}
