package integration_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/http"
	"reflect"
	"strings"
	"testing"

	"serasi/node/api/staffapi"
	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// A program that knows only package client does a day's work on a case.
func TestAProgramWorksThroughTheClient(t *testing.T) {
	virtual.Test(t, testAProgramWorksThroughTheClient)
}

func testAProgramWorksThroughTheClient(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	ctx, c := t.Context(), &client.Client{URL: b.URL(), Token: b.As("worker").Token, HTTP: virtual.Client(t)}
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	opened := b.Open("Warsini", client.IntakeInput{Need: "kursi roda"})
	id := string(opened.ID)

	edited, err := c.EditCase(ctx, id, opened.Version, client.Patch{Need: new("")})
	if err != nil || opened.Need == "" || edited.Need != "" || edited.Urgency != "normal" {
		t.Errorf("a patch that empties one field gave %+v: %v", edited, err)
	}
	_, err = c.EditCase(ctx, id, opened.Version, client.Patch{Need: new("tongkat")})
	if p, ok := errors.AsType[*client.Problem](err); !ok || p.Current == nil || strings.Contains(p.Error(), "tongkat") {
		t.Errorf("an edit of an old version gave %v", err)
	}

	for _, writer := range []*client.Client{c, c, c.WithKey(id), c.WithKey(id)} {
		_, err := writer.AddNote(ctx, id, client.NoteInput{Kind: "progress", Text: "Kunjungan rumah."})
		check(err)
	}
	notes := 0
	for _, err := range client.All(func(cursor string) (client.Page[client.Note], error) {
		return c.ListNotes(ctx, id, client.ListNotesQuery{Cursor: cursor, Limit: new(2)})
	}) {
		check(err)
		notes++
	}
	if notes != 3 {
		t.Errorf("four writes, two of them with the same key, left %d notes", notes)
	}
	_, err = c.ListNotes(ctx, id, client.ListNotesQuery{Limit: new(0)})
	refused(t, err, http.StatusUnprocessableEntity, "query.limit")

	file := client.File{Content: strings.NewReader("isi")}
	d, err := c.AddDocument(ctx, id, client.AddDocumentInput{Kind: "other", Title: "Surat"}, file)
	check(err)
	if content, err := client.ReadAll(c.GetDocument(ctx, id, d.ID)); err != nil || string(content) != "isi" {
		t.Errorf("the document came back as %q: %v", content, err)
	}
	for _, odd := range []string{"", ".", "..", "../notes", "?"} {
		if _, err := client.ReadAll(c.GetDocument(ctx, id, odd)); err == nil {
			t.Errorf("the document %q led to another call", odd)
		}
	}

	// The command line prints these types for -o json.
	var raw json.RawMessage
	check(c.Do(ctx, client.Request{Path: client.Prefix + "/cases/" + id}, &raw))
	overview, err := c.GetCase(ctx, id)
	check(err)
	if again, err := json.Marshal(overview); err != nil || !bytes.Equal(again, raw) {
		t.Errorf("the node wrote\n%s\nand the client\n%s: %v", raw, again, err)
	}
}

// Problem is written by hand, so the generator does not keep it current.
func TestClientKnowsAllOfAProblem(t *testing.T) {
	for f := range reflect.TypeFor[staffapi.Problem]().Fields() {
		if own, _ := reflect.TypeFor[client.Problem]().FieldByName(f.Name); own.Tag.Get("json") != f.Tag.Get("json") {
			t.Errorf("client.Problem lacks %s", f.Name)
		}
	}
}
