package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// A diary is the record, outside the nodes, of what the staff of one balai have saved.
type diary struct {
	saves    []save
	struck   int    // how many were made before the loss
	medicine string // of the desk's earlier case
	reviews  int    // of access, that two people have finished
}

// signIn reaches the node whoever runs it. It returns nil while none answers.
func (k *desk) signIn(login string) *client.Client {
	rest := &client.Client{URL: k.URL(), HTTP: virtual.Client(k.d.t)}
	issued, err := rest.SignIn(k.d.t.Context(), client.SignInInput{Login: login, Password: nodetest.Password})
	if err != nil {
		return nil
	}
	rest.Token = issued.Token
	return rest
}

// work is a few seconds of a worker's day. What the node refuses is not written down, such as a second dose in one minute.
func (k *desk) work() {
	worker := k.signIn("worker")
	if worker == nil {
		return
	}
	ctx, id := k.d.t.Context(), string(k.earlier)
	k.register(worker)
	k.try(save{caseID: id}, func(marker string) error {
		_, err := worker.AddNote(ctx, id, client.NoteInput{Kind: "progress", Text: marker, Addendum: true})
		return err
	})
	k.try(save{caseID: id, isCare: true}, func(marker string) error {
		dose := client.NewDose{Medicine: k.medicine, Step: 1, Outcome: "taken", GivenAt: time.Now(), Extra: true, Remark: marker}
		_, err := worker.WriteDose(ctx, id, dose)
		return err
	})
	virtual.Sleep(2 * time.Second)
}

func (k *desk) nextMarker() string {
	return fmt.Sprintf("Zq%c%cq", 'a'+len(k.saves)/26, 'a'+len(k.saves)%26)
}

func (k *desk) try(s save, write func(marker string) error) {
	s.marker, s.copy = k.nextMarker(), inGoodCopy
	if err := write(s.marker); err != nil {
		k.d.t.Logf("%s refuses a save: %v", k.Code, err)
		return
	}
	s.at = time.Now()
	k.saves = append(k.saves, s)
}

func (k *desk) register(worker *client.Client) {
	ctx := k.d.t.Context()
	checkup, _ := worker.Health(ctx) // without an answer, the number must be new
	s := save{marker: k.nextMarker(), copy: inGoodCopy, isBlind: k.isReverted && (!k.d.hasPeers || checkup.AwaitsBackupPeers)}
	intake := client.IntakeInput{
		Claims: []client.ClaimInput{{Kind: "name", Value: s.marker, Standing: "stated"}}, Urgency: "normal", Basis: "vital interest",
	}
	opened, err := worker.OpenCase(ctx, intake)
	if err == nil {
		s.at, s.caseID, s.number = time.Now(), opened.Case.ID, opened.Case.Number
		k.saves = append(k.saves, s)
		return
	}
	k.d.t.Logf("%s refuses a registration: %v", k.Code, err)
	if strings.Contains(err.Error(), "the head to allow all work") && k.d.headGoesOn {
		k.d.must(k.signIn("head").GoOnWhileBehind(ctx))
	}
}

// workFor spreads eight spells of work over a time, so that the node makes more batches than it has lost.
func (k *desk) workFor(d time.Duration) {
	for range 8 {
		k.d.Revive()
		k.work()
		virtual.Sleep(min(d/8, 2*time.Minute))
		k.d.Revive() // a node that finds itself behind opens again
		virtual.Sleep(max(0, d/8-2*time.Minute))
	}
	if d > time.Hour {
		for _, desk := range k.d.desks {
			desk.RenewTokens()
		}
	}
}

// moveTo says where some saves have their only copy.
func (k *diary) moveTo(place whereabouts, from, to int) {
	for i := from; i < to; i++ {
		k.saves[i].copy = place
	}
}

func (k *desk) checkSaves() {
	if k.mayLackLater {
		k.moveTo(maybeNowhere, 0, k.struck)
	}
	end := k.outcome()
	for _, breach := range breaches(k.saves, end) {
		k.d.t.Errorf("%s: %s; the spans are %v", k.Code, breach, end.spans)
	}
	k.d.t.Logf("%s: %d saves, %d cases listed, %d reviews", k.Code, len(k.saves), len(end.listed), k.reviews)
}

func (k *desk) outcome() outcome {
	end := outcome{files: map[string]string{}, listed: map[string]string{}, hasCareTask: map[string]bool{}}
	missing, err := k.As("worker").GetMissingWork(k.d.t.Context())
	k.d.must(err)
	if missing.Behind != nil {
		k.d.t.Errorf("%s is still behind its backup peers", k.Code)
	}
	for _, gap := range missing.Gaps {
		end.spans = append(end.spans, span{cmp.Or(gap.From, k.snapshotAt, gap.To), gap.To})
	}
	for _, item := range missing.SetAside {
		end.listed[item.Case] += fmt.Sprint(item)
	}
	tasks, err := k.As("worker").ListErrands(k.d.t.Context(), client.ListErrandsQuery{Kind: "set aside care"})
	k.d.must(err)
	for _, task := range tasks.Items {
		end.hasCareTask[task.Case] = true
	}
	isRead := map[string]bool{}
	for _, s := range k.saves {
		path := "/cases/" + s.caseID + partOf(s)
		var answer json.RawMessage
		if !isRead[path] && k.Do("worker", http.MethodGet, path, nil, &answer) == nil {
			end.files[s.caseID] += string(answer)
		}
		isRead[path] = true
	}
	return end
}

func partOf(s save) string {
	switch {
	case s.number != "":
		return ""
	case s.isCare:
		return "/medicines?day=" + s.at.In(time.FixedZone("WIB", 7*3600)).Format(time.DateOnly)
	}
	return "/notes?limit=100"
}
