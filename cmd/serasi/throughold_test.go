package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/tests/nodetest/release"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// An allergy, a corrected dose and the hour of a task go through a node of 0.1.0 to a new one, and by the same way home.
func TestWordsOutliveANodeOfTheFirstRelease(t *testing.T) {
	t.Parallel()
	long.ProofOnly(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	today, err := os.Executable()
	must(err)
	old, dir, ctx := release.Program(t, release.First), t.TempDir(), t.Context()
	unpack(t, release.Folder(t, release.First), dir)
	_, stop := playDemo(t, demo.Options{Dir: dir, Again: true, Program: func(balai string) string {
		if balai == "MGL" {
			return old
		}
		return today
	}})
	defer stop()
	heads := map[string]*client.Client{}
	var writer client.Client
	for _, n := range readDemo(t, dir).Nodes {
		heads[n.Balai] = cli.Silent().NewClient(n.URL, demo.KeptConnections)
		heads[n.Balai].Token = n.Tokens[demo.Head]
		defer heads[n.Balai].HTTP.CloseIdleConnections()
		if n.Balai == "SRK" {
			writer = *heads[n.Balai]
			writer.Token = n.Tokens[demo.Worker]
		}
	}

	const allergy = "Alergi penisilin"
	opened, err := writer.OpenCase(ctx, client.IntakeInput{
		Urgency: "normal", Basis: "vital interest", Alert: allergy, Claims: []client.ClaimInput{{Kind: "name", Value: "Zulkarnain Wirapati"}},
	})
	must(err)
	id, from := opened.Case.ID, "SRK"
	wrong, err := writer.AddNote(ctx, id, client.NoteInput{Kind: "progress", Text: "100 mg"})
	must(err)
	_, err = writer.AddNote(ctx, id, client.NoteInput{Kind: "progress", Text: "10 mg", Corrects: wrong.ID})
	must(err)

	_, err = writer.AddTask(ctx, id, client.AddTaskInput{What: "Kontrol", Due: time.Now().AddDate(0, 0, 9).Format(time.DateOnly), At: "09:30"})
	must(err)

	for _, to := range []string{"MGL", "BKS", "MGL", "SRK"} {
		var h client.Handoff
		wait.For(t, "the offer to "+to, func() bool { // refused until this end knows that it has the case
			h, err = heads[from].OfferTransfer(ctx, id, client.Terms{To: to, Reason: "uji", Wanted: "asrama", Basis: "vital interest", BasisWhy: "darurat"})
			return err == nil
		})
		for _, step := range [][2]string{{"offered", "accept"}, {"accepted", "receive"}, {"received", ""}} {
			wait.For(t, fmt.Sprint(to, step), func() bool {
				there, _ := heads[to].GetHandoff(ctx, h.ID)
				id = there.Case
				return there.Stage == step[0] && (step[0] == "offered" || id != "")
			})
			if step[1] != "" {
				_, err = heads[to].ActOnHandoff(ctx, h.ID, step[1], client.Said{})
				must(err)
			}
		}
		from = to
		file, err := heads[to].GetCase(ctx, id)
		must(err)
		notes, err := heads[to].ListNotes(ctx, id, client.ListNotesQuery{})
		must(err)
		corrected := 0
		for _, n := range notes.Items {
			if to == "MGL" && strings.HasPrefix(n.Text, "[Ralat: ") || to != "MGL" && n.Text == "10 mg" && n.Corrects == wrong.ID {
				corrected++
			}
		}
		if len(notes.Items) != 2 || corrected != 1 || (file.Case.Alert == allergy) == (to == "MGL") {
			t.Errorf("at %s the alert is %q, and the notes are %+v", to, file.Case.Alert, notes.Items)
		}
		history, err := heads[to].Timeline(ctx, id, client.TimelineQuery{Limit: new(100)})
		must(err)
		if !slices.ContainsFunc(history.Items, func(m client.Moment) bool { return m.Step != nil && strings.Contains(m.Step.Words, "pukul 09:30") }) {
			t.Errorf("at %s the history lacks the hour of the task", to)
		}
	}
}
