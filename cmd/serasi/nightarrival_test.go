package main

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/cluster/officer"
	"serasi/node/domain/referral"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// fiveProcesses are five voters without cases. SRK is in Surakarta's time zone, and JYP in Papua's.
type fiveProcesses struct {
	*demo.Cluster
	t *testing.T
}

func (f fiveProcesses) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// foundFiveProcesses returns when the nodes run, and their clocks show about now.
func foundFiveProcesses(t *testing.T, now time.Time) fiveProcesses {
	ctx, out := t.Context(), &screen{}
	app := newApp(nil, strings.NewReader(""), out, out)
	app.Lang = "en"
	f := fiveProcesses{&demo.Cluster{App: app, Dir: t.TempDir(), Processes: map[string]*demo.Process{}}, t}
	f.State = &demo.State{Password: demo.NewPassword(), Nodes: []*demo.Node{
		{Code: "SRK", Zone: "WIB"}, {Code: "JYP", Zone: "WIT"},
		{Code: "MGL", Zone: "WIB"}, {Code: "GWA", Zone: "WITA"}, {Code: "BTR", Zone: "WIB"},
	}}
	f.must(f.ChoosePorts())
	t.Cleanup(func() { f.must(f.StopAll()) })
	key, err := officer.NewKey()
	f.must(err)
	first := f.State.Nodes[0]
	cfg, err := f.Prepare(first)
	f.must(err)
	made, err := member.Init(ctx, cfg, member.Founding{Code: first.Code, Zone: first.Zone, K: 1, Seats: 5, Officers: [][]byte{key.Public()}})
	f.must(err)
	f.must(f.StartWithAdmin(ctx, first, made))
	for _, n := range f.State.Nodes[1:] {
		f.must(f.Admit(ctx, first, n, []officer.Key{key}))
	}
	f.must(poll.InParallel(f.State.Nodes[:2], func(n *demo.Node) error { return f.CreateAllAccounts(ctx, n) }))
	f.awaitVoters()
	f.must(f.StopAll())
	f.must(f.SetClocks(now))
	f.start("SRK", "JYP", "MGL", "GWA", "BTR")
	return f
}

func (f fiveProcesses) start(codes ...string) {
	f.must(poll.InParallel(codes, func(code string) error { return f.Start(f.t.Context(), f.Node(code)) }))
	f.awaitVoters()
}

func (f fiveProcesses) awaitVoters() {
	for _, n := range f.State.Nodes {
		wait.For(f.t, n.Code+" to be one of five voters", func() bool {
			s, err := f.As(n.Code, demo.Admin).NodeStatus(f.t.Context())
			return err == nil && s.Ready && s.Raft.Leader != "" && s.Raft.Voters == len(f.State.Nodes)
		})
	}
}

func (f fiveProcesses) kill(codes ...string) {
	for _, code := range codes {
		f.must(f.Processes[code].Cmd.Process.Kill())
		f.must(f.Processes[code].Stop())
		delete(f.Processes, code)
	}
}

func (f fiveProcesses) staffOf(code string) neighbour {
	return neighbour{f.t, code, f.As(code, demo.Admin), f.As(code, demo.Head), f.As(code, demo.Worker)}
}

func (n neighbour) awaitHandoff(id, what string, holds func(referral.Handoff) bool) (h referral.Handoff) {
	n.t.Helper()
	wait.For(n.t, what+" at "+n.code, func() bool {
		h = referral.Handoff{}
		err := n.head.Do(n.t.Context(), client.Request{Path: client.Prefix + "/handoffs/" + id}, &h) // fails until it has come
		return err == nil && holds(h)
	})
	return h
}

func (n neighbour) awaitStage(id, stage string) referral.Handoff {
	n.t.Helper()
	return n.awaitHandoff(id, stage, func(h referral.Handoff) bool { return h.Stage == stage })
}

func (n neighbour) chartOf(id string) client.MedicineChart {
	n.t.Helper()
	chart, err := n.worker.GetMedicines(n.t.Context(), id, client.GetMedicinesQuery{})
	n.ok(nil, err)
	return chart
}

// wantOpenDoses compares the medicine, the UTC time and the holds of each open dose.
func (n neighbour) wantOpenDoses(id, want string) {
	n.t.Helper()
	var doses []string
	for _, s := range n.chartOf(id).OpenDoses {
		doses = append(doses, fmt.Sprint(s.Name, s.At.UTC().Format(" 15:04 "), s.Holds))
	}
	slices.Sort(doses)
	if got := strings.Join(doses, ", "); got != want {
		n.t.Errorf("the open doses at %s are %q, want %q", n.code, got, want)
	}
}

func (n neighbour) prescribes(id, name string) string {
	n.t.Helper()
	order := client.NewPrescription{Name: name, Dose: "1", Prescriber: "dr. Laksmi", Times: []string{"23:00"}}
	line, err := n.worker.AddMedicine(n.t.Context(), id, order)
	n.ok(nil, err)
	return line.ID
}

// offersUntilAccepted returns the handoff and the destination's case, once that has the file.
func (n neighbour) offersUntilAccepted(id string, to neighbour) (handoff, there string) {
	ctx := n.t.Context()
	terms := client.Terms{To: to.code, Reason: "uji", Wanted: "asrama", Basis: "vital interest", BasisWhy: "darurat", Residential: true}
	h, err := n.head.OfferTransfer(ctx, id, terms)
	n.ok(nil, err)
	to.awaitStage(h.ID, "offered")
	worker, err := to.worker.Me(ctx)
	to.ok(nil, err)
	to.ok(to.head.ActOnHandoff(ctx, h.ID, "accept", client.Said{Worker: worker.User}))
	n.awaitStage(h.ID, "accepted")
	filed := to.awaitHandoff(h.ID, "the file", func(h referral.Handoff) bool { return h.Packet == "here" })
	return h.ID, string(filed.Case)
}

func TestANightArrivalInPapuaWithThreeOfFiveServersOff(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	const day = 24 * time.Hour
	night := time.Now().Add(day).Truncate(day).Add(13*time.Hour + 20*time.Minute) // 22:20 in Papua, 20:20 in Surakarta
	f, ctx := foundFiveProcesses(t, night), t.Context()
	srk, jyp := f.staffOf("SRK"), f.staffOf("JYP")
	house, err := jyp.head.AddHouse(ctx, client.HousePlan{Name: "Cenderawasih", Beds: []client.Bed{{Name: "1"}}})
	f.must(err)
	id := srk.opens("Yohana Wanggai")
	insulin, amoxicillin, ibuprofen := srk.prescribes(id, "Insulin"), srk.prescribes(id, "Amoksisilin"), srk.prescribes(id, "Ibuprofen")
	srk.ok(srk.worker.SetAllergies(ctx, id, 0, client.AllergyInput{}))

	handoff, there := srk.offersUntilAccepted(id, jyp)
	jyp.awaitHandoff(handoff, "a current copy", func(h referral.Handoff) bool { return h.Copy.State == referral.CopyCurrent })
	if allergies := jyp.chartOf(there).Allergies; allergies != nil {
		t.Errorf("before the departure the destination is sure of the allergies: %+v", allergies)
	}
	srk.ok(srk.worker.StopMedicine(ctx, id, amoxicillin, 1, client.MedicineStop{Why: "ruam"}))
	srk.ok(srk.worker.SetAllergies(ctx, id, 1, client.AllergyInput{To: "ibuprofen"}))
	srk.ok(srk.head.ActOnHandoff(ctx, handoff, "depart", client.Said{}))
	srk.awaitHandoff(handoff, "the delivery", func(h referral.Handoff) bool { return h.Stage == "departed" && len(h.Delivery.Missing) == 0 })
	jyp.awaitHandoff(handoff, "a complete copy", func(h referral.Handoff) bool { return h.Copy.State == referral.CopyComplete })
	f.kill("SRK", "MGL", "GWA")

	jyp.ok(jyp.worker.AddHandoffNote(ctx, handoff, client.NewHandoffNote{Kind: "arrived", Text: "lelah"}))
	jyp.ok(jyp.worker.Admit(ctx, there, client.Admission{Bed: house.Beds[0].ID, From: night.UTC().Format(time.DateOnly)}))
	jyp.wantOpenDoses(there, "Ibuprofen 14:00 [allergy unreconciled return], Insulin 14:00 [unreconciled return]")
	comparison := client.ReturnReport{Changed: "no", Matching: []string{insulin, ibuprofen}, Basis: jyp.chartOf(there).Basis}
	f.must(jyp.worker.CheckReturn(ctx, there, comparison))
	jyp.wantOpenDoses(there, "Ibuprofen 14:00 [allergy], Insulin 14:00 []")
	dose := client.NewDose{Medicine: amoxicillin, Time: "23:00", Outcome: "taken", IfOffered: true}
	if _, err := jyp.worker.WriteDose(ctx, there, dose); !client.IsStatus(err, http.StatusConflict) &&
		!client.IsStatus(err, http.StatusUnprocessableEntity) {
		t.Errorf("a dose of the stopped medicine: %v", err)
	}
	dose.Medicine = insulin
	jyp.ok(jyp.worker.WriteDose(ctx, there, dose))
	jyp.ok(jyp.worker.AddNote(ctx, there, client.NoteInput{Kind: "progress", Text: "tidur nyenyak", Addendum: true}))
	jyp.ok(jyp.worker.ReportIncident(ctx, there, client.IncidentReport{Event: "sakit", Account: "muntah"}))
	jyp.ok(jyp.head.ActOnHandoff(ctx, handoff, "receive", client.Said{Form: nodetest.Record}))
	if h, err := jyp.head.GetHandoff(ctx, handoff); err != nil || h.Stage == "received" {
		t.Errorf("without a majority the handoff is %s: %v", h.Stage, err)
	}

	f.start("SRK", "MGL", "GWA")
	srk.awaitStage(handoff, "received")
	jyp.awaitStage(handoff, "received")
	jyp.awaitHandoff(handoff, "the last entries", func(h referral.Handoff) bool { return h.Copy.State == referral.CopyComplete })
	jyp.wantOpenDoses(there, "Ibuprofen 14:00 [allergy]")
	jyp.hasEachEntryOnce(there)
}

func (n neighbour) hasEachEntryOnce(id string) {
	ctx, chart := n.t.Context(), n.chartOf(id)
	got := map[string]int{"medicines": len(chart.List), "allergy to " + chart.Allergies.Data.To: 1}
	for _, row := range chart.Rows {
		for _, slot := range row.Slots {
			got["doses"] += len(slot.Written)
		}
	}
	notes, err := n.worker.ListNotes(ctx, id, client.ListNotesQuery{})
	n.ok(nil, err)
	got["notes"] = len(slices.DeleteFunc(notes.Items, func(note client.Note) bool { return note.Text != "tidur nyenyak" }))
	incidents, err := n.worker.ListIncidentReports(ctx, id)
	n.ok(nil, err)
	stays, err := n.worker.GetStays(ctx, id)
	n.ok(nil, err)
	got["incidents"], got["stays"] = len(incidents.Items), len(stays.Care.Stays)
	if want := "map[allergy to ibuprofen:1 doses:1 incidents:1 medicines:3 notes:1 stays:1]"; fmt.Sprint(got) != want {
		n.t.Errorf("%s has %v, want %s", n.code, got, want)
	}
}
