package features_test

import (
	"bytes"
	"encoding/json"
	"image"
	"image/jpeg"
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

type (
	fieldEntry = fieldwork.FieldEntry
	decision   = fieldwork.FieldDecision
)

// fieldBalai is a whole node, used through REST.
type fieldBalai struct {
	*nodetest.Balai
	t       *testing.T
	cluster *nodetest.Cluster
}

func atFieldBalai(t *testing.T, test func(*testing.T, fieldBalai), others ...string) {
	virtual.Test(t, func(t *testing.T) {
		cluster := nodetest.Start(t, nil, append([]string{"TMG"}, others...)...)
		b := fieldBalai{cluster.Of("TMG"), t, cluster}
		b.AllowFieldWork()
		test(t, b)
		cluster.Check()
	})
}

func daysAgo(n int) time.Time { return time.Now().AddDate(0, 0, -n).UTC().Truncate(time.Second) }

func (b fieldBalai) open(name string) domain.Case { return b.Open(name, object{"at": daysAgo(30)}) }

func values(pairs ...string) forms.Values {
	v := forms.Values{}
	for i := 0; i < len(pairs); i += 2 {
		v[pairs[i]] = []string{pairs[i+1]}
	}
	return v
}

func visit(id domain.CaseID) fieldEntry {
	return fieldEntry{Kind: fieldwork.KindVisit, Case: id, Values: values("text", "Atapnya bocor")}
}

func rapid(id domain.CaseID, pairs ...string) fieldEntry {
	return fieldEntry{Kind: fieldwork.KindForm, Case: id, Form: "F2/1", Answers: map[string]forms.Values{"keselamatan": values(pairs...)}}
}

func person(name string, more ...string) fieldEntry {
	return fieldEntry{Kind: fieldwork.KindPerson, Values: values(append(more, "name", name, "need", "Kursi roda")...)}
}

func about(parent fieldwork.FieldReceipt, e fieldEntry) fieldEntry {
	e.Parent = parent.Entry
	return e
}

// everyKind returns an entry of each kind that adds to a case.
func everyKind(id domain.CaseID) []fieldEntry {
	var picture bytes.Buffer
	_ = jpeg.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8)), nil)
	return []fieldEntry{
		visit(id),
		rapid(id, "bunuh_diri", "rencana"),
		{Kind: fieldwork.KindService, Case: id, Values: values("component", "K6", "base", "keluarga", "activity", "Sembako", "value", "150000")},
		{Kind: fieldwork.KindConsent, Case: id, Values: values("scope", "photo", "purpose", "Arsip", "how", "written", "givenBy", "person")},
		{Kind: fieldwork.KindPhoto, Case: id, Values: values("title", "Rumah"), Picture: picture.Bytes()},
		{Kind: fieldwork.KindSignature, Case: id, Values: values("title", "Paraf"), Picture: picture.Bytes()},
		{Kind: fieldwork.KindIncident, Case: id, Values: values("incident", "sakit", "text", "Demam tinggi")},
	}
}

// tracesOfEveryKind are the words that everyKind leaves in the parts of a case.
var tracesOfEveryKind = [][2]string{
	{"notes", "Atapnya bocor"}, {"services", "150000"}, {"consents", "Arsip"}, {"documents", "Rumah"}, {"documents", "Paraf"},
	{"danger", `"kind":"suicide plan"`}, {"notes", "Demam tinggi"},
}

func (b fieldBalai) read(login, path string) string {
	b.t.Helper()
	var raw json.RawMessage
	b.Must(login, http.MethodGet, path, nil, &raw)
	return string(raw)
}

func (b fieldBalai) part(id domain.CaseID, name string) string {
	b.t.Helper()
	return b.read("head", "/cases/"+string(id)+"/"+name)
}

func (b fieldBalai) wantIn(text string, words ...string) {
	b.t.Helper()
	for _, w := range words {
		if !strings.Contains(text, w) {
			b.t.Errorf("%q is not in %.1500s", w, text)
		}
	}
}

func (b fieldBalai) send(login string, sealed fieldwork.SealedEntry) (receipt fieldwork.FieldReceipt) {
	b.t.Helper()
	b.Must(login, http.MethodPost, "/field/entries", sealed, &receipt)
	return receipt
}

// waiting checks the reasons of all that waits for somebody.
func (b fieldBalai) waiting(login string, reasons ...fieldwork.Reason) []fieldwork.WaitingEntry {
	b.t.Helper()
	list := b.WaitingEntries(login)
	for i := range max(len(list), len(reasons)) {
		if len(list) != len(reasons) || list[i].Reason != reasons[i] {
			b.t.Fatalf("for %s waits %+v, want %q", login, list, reasons)
		}
	}
	return list
}

func (b fieldBalai) decide(login string, w fieldwork.WaitingEntry, d decision, filed bool) {
	b.t.Helper()
	var receipt fieldwork.FieldReceipt
	b.Must(login, http.MethodPost, "/field/entries/"+w.ID+"/file", d, &receipt)
	if receipt.Filed != filed {
		b.t.Fatalf("filed: %t; it waits as %+v", receipt.Filed, b.WaitingEntries(login))
	}
}

func (b fieldBalai) accept(login string, reason fieldwork.Reason) {
	b.t.Helper()
	b.decide(login, b.waiting(login, reason)[0], decision{Accept: reason}, true)
}

func (b fieldBalai) wantStatus(status int, login, method, path string, in any) {
	b.t.Helper()
	if err := b.Do(login, method, path, in, nil); !client.IsStatus(err, status) {
		b.t.Errorf("%s %s as %s: %v, want %d", method, path, login, err, status)
	}
}

func (b fieldBalai) erase(c domain.Case) {
	b.t.Helper()
	b.Close(c)
	e, err := b.As("head").AskErasure(b.t.Context(), string(c.ID), client.NewErasure{Reason: "permintaan penerima manfaat", Letter: "7"})
	if err == nil {
		_, err = b.SignIn("dpo").ConfirmErasure(b.t.Context(), e.ID)
	}
	if err != nil {
		b.t.Fatal(err)
	}
	b.cluster.Erased(c)
}
