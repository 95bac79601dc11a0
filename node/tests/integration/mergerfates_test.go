package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/datarights"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/referrals/merger"
	"serasi/node/referrals/partner"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func referToNewPartner(b *nodetest.Balai, id domain.CaseID, name string) (o referral.PartnerReferral) {
	var p partner.Partner
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": name, "kind": "rumah sakit"}, &p)
	b.Consent(id, map[string]any{"scope": "sharing", "recipient": p.Code, "purpose": "rujukan", "how": "written", "givenBy": "person"})
	letter := map[string]any{"partner": p.Code, "reason": "demam", "wanted": "periksa"}
	b.Must("head", http.MethodPost, "/cases/"+string(id)+"/outside", letter, &o)
	return o
}

func recall(b *nodetest.Balai, o referral.PartnerReferral) {
	b.Must("head", http.MethodPost, "/outside/"+string(o.ID)+"/recall", map[string]string{"text": "balai digabung"}, nil)
}

func mergeAll(c *nodetest.Cluster, old, heir *nodetest.Balai) {
	c.Merge(old, heir)
	old.ApproveMerger()
	heir.ApproveMerger()
	c.WaitFor("all cases to move", func() bool { return old.Merger().Stage == merger.Done })
}

func TestUnfinishedWorkBlocksAMergerAndLeaving(t *testing.T) { virtual.Test(t, testUnfinishedWork) }

func testUnfinishedWork(t *testing.T) {
	c := nodetest.Start(t, nil, "TMG", "KPG")
	heir, old := c.Of("TMG"), c.Of("KPG")
	referred, visited := old.Open("Sulastri", nil), old.Open("Paimin", nil)
	letter := referToNewPartner(old, referred.ID, "RSUD Contoh")
	old.AllowFieldWork()
	phone := old.TakeAlong("worker", visited.ID)
	phone.Send(fieldwork.FieldEntry{Kind: fieldwork.KindVisit, Case: visited.ID, Written: old.Now().Add(48 * time.Hour)})
	var complaint client.Complaint
	said := client.NewComplaint{At: old.Now(), Way: "telepon", Topic: "fasilitas", Words: "Air mati."}
	old.Must("head", http.MethodPost, "/complaints", said, &complaint)

	c.Merge(old, heir)
	met := fieldwork.FieldEntry{Kind: fieldwork.KindPerson, Values: forms.Values{"name": {"Wagiyem"}, "need": {"Kursi roda"}}}
	if !phone.Send(met).Filed {
		t.Error("somebody who was met in the field is not registered after the officers have signed")
	}
	old.ApproveMerger()
	heir.ApproveMerger()
	c.WaitFor("the new person to move", func() bool { return old.Merger().Moved == 1 && old.Merger().Blocked == 2 })
	if m := old.Merger(); !slices.Equal(m.Unfinished, []table.Work{table.EntryWork, table.OutsideWork, table.ComplaintWork}) {
		t.Errorf("the merger stands at %+v", m)
	}

	recall(old, letter)
	old.Must("supervisor", http.MethodPost, "/field/entries/"+old.WaitingEntries("supervisor")[0].ID+"/discard", nil, nil)
	old.ApproveMerger()
	admin := old.SignIn("admin")
	leave := func() error {
		_, err := admin.LeaveFederation(t.Context(), client.LeaveFederationInput{Code: "KPG"})
		return err
	}
	c.WaitFor("only the complaint to keep the balai", func() bool {
		m, err := admin.Membership(t.Context())
		return err == nil && slices.Equal(m.Stays, []string{"complaints"})
	})
	if leave() == nil {
		t.Fatal("the balai left with a complaint that only it has")
	}
	c.Check()
	_, err := old.As("head").AnswerComplaint(t.Context(), complaint.ID, complaint.Version, client.AnswerComplaintInput{Answer: "Sudah."})
	if err != nil {
		t.Fatal(err)
	}
	c.WaitFor("the merged balai to leave", func() bool { return leave() == nil })
}

func TestAfterAMergerARequestReachesPartnersAndJoinedRecords(t *testing.T) {
	virtual.Test(t, testInheritedHolders)
}

func testInheritedHolders(t *testing.T) {
	c := nodetest.Start(t, nil, "TMG", "KPG")
	heir, old := c.Of("TMG"), c.Of("KPG")
	first, second := old.Open("Sulastri", nil), old.Open("Lastri", nil)
	recall(old, referToNewPartner(old, first.ID, "RSUD Lama"))
	old.Must("worker", http.MethodPut, "/cases/"+string(first.ID)+"/doubles/"+string(second.ID), map[string]string{"verdict": "same"}, nil)
	mergeAll(c, old, heir)

	first, second = successorsCase(old, heir, first), successorsCase(old, heir, second)
	at := "/cases/" + string(first.ID)
	heir.Assign(first.ID)
	referToNewPartner(heir, first.ID, "RSUD Baru") // it has the code that the other had at the merged balai
	toWrite := func(kind string) (names []string) {
		var holders datarights.CaseHolders
		heir.Must("dpo", http.MethodGet, at+"/holders", nil, &holders)
		for _, w := range holders.Notices {
			for _, l := range w.Lines {
				if string(w.Kind) == kind && l.State == datarights.ToWrite && l.IsPartner && l.Via == "" {
					names = append(names, l.Name)
				}
			}
		}
		return slices.Sorted(slices.Values(names))
	}
	var consents domain.Page[domain.Consent]
	heir.Must("head", http.MethodGet, at+"/consents", nil, &consents)
	givenThere, _ := domain.First(consents.Items, func(c domain.Consent) bool { return c.Balai == "KPG" && c.Recipient != "" })
	heir.Must("worker", http.MethodPost, at+"/consents/"+string(givenThere.ID)+"/withdraw", nil, nil)
	if got := toWrite("withdrawal"); !slices.Equal(got, []string{"RSUD Lama"}) {
		t.Errorf("the withdrawal of a consent that was given at the merged balai goes to %v", got)
	}
	heir.Must("head", http.MethodPut, "/cases/"+string(second.ID)+"/restriction", map[string]string{"why": "atas permintaan"}, nil)
	if got := toWrite("restriction"); !slices.Equal(got, []string{"RSUD Baru", "RSUD Lama"}) {
		t.Errorf("a restriction in the joined record goes to %v", got)
	}
	c.Check()
}

func TestAfterAMergerOnlyResidentsNeedABed(t *testing.T) { virtual.Test(t, testResidentsOfAMerger) }

func testResidentsOfAMerger(t *testing.T) {
	c := nodetest.Start(t, nil, "TMG", "KPG")
	heir, old := c.Of("TMG"), c.Of("KPG")
	bedIn := func(b *nodetest.Balai, name string) map[string]any {
		var dormitory care.Dormitory
		b.Must("head", http.MethodPost, "/houses", map[string]any{"name": name, "beds": []map[string]any{{"name": "1"}}}, &dormitory)
		return map[string]any{"bed": dormitory.Beds[0].ID, "from": domain.DayOf(b.Now().UTC())}
	}
	resident := old.Open("Sulastri", nil)
	old.Open("Paimin", map[string]any{"urgency": domain.NotUrgent})
	var stay care.Record[care.Stay]
	old.Must("worker", http.MethodPost, "/cases/"+string(resident.ID)+"/stays", bedIn(old, "Melati"), &stay)
	inHospital := nodetest.At{Version: stay.Version, Body: map[string]any{"kind": "rumah sakit", "from": stay.Data.From}}
	old.Must("worker", http.MethodPost, "/cases/"+string(resident.ID)+"/stays/away", inHospital, nil)
	newBed := bedIn(heir, "Cempaka")
	mergeAll(c, old, heir)

	resident = successorsCase(old, heir, resident)
	var board care.Board
	c.WaitFor("the bed plan to list somebody", func() bool {
		heir.Must("head", http.MethodGet, "/houses", nil, &board)
		return len(board.Unhoused) > 0 && heir.Merger().Moved == 2
	})
	if len(board.Unhoused) != 1 || board.Unhoused[0].Case != resident.ID || !strings.Contains(board.Unhoused[0].OldBed, "Melati") {
		t.Errorf("without a bed are %+v", board.Unhoused)
	}
	heir.Assign(resident.ID)
	stay = care.Record[care.Stay]{}
	heir.Must("worker", http.MethodPost, "/cases/"+string(resident.ID)+"/stays", newBed, &stay)
	if string(stay.Balai) != heir.Code || stay.Data.NowAway() == nil {
		t.Errorf("the new bed has brought her back from hospital: %+v", stay)
	}
	var after care.Board
	if heir.Must("head", http.MethodGet, "/houses", nil, &after); len(after.Unhoused) > 0 {
		t.Errorf("after the admission, without a bed are %+v", after.Unhoused)
	}
	c.Check()
}
