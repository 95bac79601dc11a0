package integration_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A groupMove is two balai between which families and groups move.
type groupMove struct {
	*testing.T
	c        *nodetest.Cluster
	from, to *nodetest.Balai
}

func runGroupMove(t *testing.T, test func(m groupMove)) {
	t.Helper()
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "TMG", "KPG", "PLU")
		test(groupMove{t, c, c.Of("TMG"), c.Of("KPG")})
		c.Check()
	})
}

var (
	withBed      = map[string]any{"residential": true}
	groupEscort  = client.Said{Form: map[string]string{"handedBy": "Pak Darto"}}
	groupArrival = client.Said{Form: map[string]string{
		"time": "09.00", "place": "aula", "handedBy": "Pak Darto", "receivedBy": "Bu Rini", "condition": "baik", "belongings": "tas",
	}}
)

func (m groupMove) ok(_ any, err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

func (m groupMove) refused(err error, texts ...string) {
	m.Helper()
	for _, text := range texts {
		if err == nil || !strings.Contains(err.Error(), text) {
			m.Fatalf("want a refusal with %q, got %v", text, err)
		}
	}
}

func (m groupMove) person(name string, age int, ppks ...string) domain.CaseID {
	return m.from.Open(name, client.IntakeInput{Urgency: "normal", Basis: "vital interest", PPKS: ppks, Claims: []client.ClaimInput{
		{Kind: "name", Value: name, Standing: "stated"},
		{Kind: "born", Value: strconv.Itoa(time.Now().Year() - age), Standing: "stated"},
	}}).ID
}

func (m groupMove) relate(id domain.CaseID, kind string, others ...domain.CaseID) {
	m.Helper()
	for _, other := range others {
		m.ok(nil, m.from.As("worker").Relate(m.Context(), string(id), client.Relation{Other: string(other), Kind: kind}))
	}
}

func (m groupMove) offer(ids ...domain.CaseID) []referral.Handoff {
	m.Helper()
	made := m.from.OfferGroup(ids, "KPG", withBed)
	m.wait("offered", made...)
	return made
}

func (m groupMove) wait(stage string, list ...referral.Handoff) {
	m.Helper()
	for _, h := range list {
		m.from.WaitStage(h.ID, stage)
		m.to.WaitStage(h.ID, stage)
		if stage == "accepted" {
			m.to.WaitPacket(h.ID)
		}
	}
}

func stepFor(all client.Said, list ...referral.Handoff) client.GroupStep {
	step := client.GroupStep{All: all}
	for _, h := range list {
		step.People = append(step.People, client.GroupPerson{Handoff: string(h.ID)})
	}
	return step
}

func (m groupMove) accept(group string, list ...referral.Handoff) {
	m.Helper()
	m.ok(m.to.As("head").AnswerGroup(m.Context(), group, stepFor(client.Said{Worker: string(m.to.Worker())}, list...)))
	m.wait("accepted", list...)
}

func (m groupMove) depart(group string, list ...referral.Handoff) {
	m.Helper()
	m.ok(m.from.As("head").DepartGroup(m.Context(), group, stepFor(groupEscort, list...)))
	m.wait("departed", list...)
}

func (m groupMove) receive(group string, list ...referral.Handoff) {
	m.Helper()
	m.ok(m.to.As("head").ReceiveGroup(m.Context(), group, stepFor(groupArrival, list...)))
	m.wait("received", list...)
}

// wantRelatives checks the relatives of somebody who has arrived.
func (m groupMove) wantRelatives(login string, h referral.Handoff, want ...string) {
	m.Helper()
	page, err := m.to.As(login).ListRelatives(m.Context(), string(m.to.Handoff(h.ID).Case))
	var got []string
	for _, r := range page.Items {
		got = append(got, r.Kind+" "+r.Card.Name)
	}
	slices.Sort(got)
	if err != nil || !slices.Equal(got, want) {
		m.Errorf("%s sees the relatives %q, want %q: %v", login, got, want, err)
	}
}

func (m groupMove) wantReason(b *nodetest.Balai, h referral.Handoff, reason string) {
	m.Helper()
	if family := fmt.Sprint(b.Handoff(h.ID).Family); !strings.Contains(family, reason) {
		m.Errorf("%s does not show the reason %q: %s", b.Code, reason, family)
	}
}

func TestPartingAChildNeedsAReasonAndLinksArrive(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		mother, girl, son, baby := m.person("Marni", 45), m.person("Sari", 8), m.person("Rizal", 22), m.person("Arif", 1)
		m.relate(mother, "child", girl, son, baby)
		made := m.offer(mother, girl, son, baby)
		id, head := made[0].Group, m.to.As("head")
		if g, err := head.GetGroup(m.Context(), id); err != nil || g.Beds != 4 || len(m.to.Handoff(made[0].ID).Family) != 3 {
			m.Fatalf("the offer says %+v, %v", g, err)
		}

		answer := stepFor(client.Said{Reason: "penuh"}, made...)
		answer.People[3].Act = "decline"
		_, err := head.AnswerGroup(m.Context(), id, answer)
		m.refused(err, string(made[0].ID)+".separation", string(made[3].ID)+".separation")
		if h := m.to.Handoff(made[1].ID); h.Pending != "" || h.Stage != "offered" {
			m.Fatalf("a refused answer was taken in part: %+v", h)
		}
		answer.People[3].Said.Separation = "bayi masih dirawat"
		m.ok(head.AnswerGroup(m.Context(), id, answer))
		m.wait("accepted", made[:3]...)
		m.wait("declined", made[3])
		m.wantReason(m.from, made[3], "bayi masih dirawat")

		m.depart(id, made[2]) // an adult
		m.refused(m.from.TryAct(made[1].ID, "depart", nil), "parts a child")
		departure := stepFor(groupEscort, made[:2]...)
		_, err = m.from.As("head").DepartGroup(m.Context(), id, departure)
		m.refused(err, string(made[0].ID)+".separation")
		departure.All.Separation = "diasuh neneknya"
		m.ok(m.from.As("head").DepartGroup(m.Context(), id, departure))
		m.wait("departed", made[:2]...)
		m.wantReason(m.to, made[0], "diasuh neneknya")
		m.receive(id, made[:3]...)
		m.wantRelatives("head", made[1], "parent Marni")

		later := m.offer(baby)[0]
		m.refused(m.to.TryAct(later.ID, "decline", client.Said{Reason: "penuh"}), "parts a child")
		m.accept(string(later.ID), later)
		m.depart(string(later.ID), later)
		m.receive(string(later.ID), later)
		m.wantRelatives("head", made[0], "child Arif", "child Rizal", "child Sari")
	})
}

func TestRelativesWithSeparateOffersAreOneFamily(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		mother, baby := m.person("Marni", 30), m.person("Arif", 1)
		m.relate(mother, "child", baby)
		first := m.offer(mother)[0]
		if family := m.to.Handoff(first.ID).Family; family != nil {
			m.Errorf("the destination learns of somebody who was not offered: %+v", family)
		}
		second := m.offer(baby)[0]
		m.accept(string(first.ID), second)
		m.refused(m.to.TryAct(first.ID, "decline", client.Said{Reason: "penuh"}), "parts a child")
		_, err := m.to.As("worker").Prepare(m.Context(),
			client.PreparedBody{Handoff: string(first.ID), Act: "decline", Said: &client.Said{Reason: "penuh"}})
		m.refused(err, "parts a child")
		m.receive(string(second.ID), second) // before the file of the offer without links is here
		m.accept(string(first.ID), first)
		m.receive(string(first.ID), first)
		m.wantRelatives("worker", second, "parent Marni")
	})
}

func TestADepartureBringsTheLinksOfItsDay(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		mother, wrong, right := m.person("Marni", 30), m.person("Sari", 4), m.person("Arif", 1)
		m.relate(mother, "child", wrong)
		made := m.offer(mother, wrong, right)
		m.accept(made[0].Group, made...)
		m.ok(nil, m.from.As("worker").Unrelate(m.Context(), string(mother), string(wrong)))
		m.relate(mother, "child", right)
		m.depart(made[0].Group, made...)
		m.receive(made[0].Group, made...)
		m.wantRelatives("head", made[0], "child Arif")
	})
}

func TestNoLinkRevealsAConfidentialCase(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		for _, b := range []*nodetest.Balai{m.from, m.to} {
			var users client.Page[client.User]
			b.Must("admin", http.MethodGet, "/users", nil, &users)
			head, _ := domain.First(users.Items, func(u client.User) bool { return u.Login == "head" })
			group := domain.ConfidentialityOf([]string{"16"})[0]
			grant := map[string]any{"user": head.ID, "group": group, "until": time.Now().AddDate(0, 1, 0), "why": "memutuskan rujukan"}
			b.Must("head", http.MethodPost, "/grants", grant, nil)
			grant["user"] = b.Worker()
			b.Must("head", http.MethodPost, "/grants", grant, nil)
		}
		child, mother := m.person("Arif", 3), m.person("Zulaikha Qomar", 30, "16")
		m.relate(child, "parent", mother)
		made := m.offer(child, mother)
		id := made[0].Group
		hidden := func() {
			m.Helper()
			for _, b := range []*nodetest.Balai{m.from, m.to} {
				for _, group := range []string{id, string(made[0].ID)} {
					g, err := b.As("supervisor").GetGroup(m.Context(), group)
					text, _ := json.Marshal(g)
					found := nodetest.Leaks(text, "family", "Z. Q.", "berobat", string(made[1].ID), made[1].Handle)
					if err != nil || len(found) > 0 || g.Beds > 1 {
						m.Errorf("%s shows %q without a grant: %s, %v", b.Code, found, text, err)
					}
				}
			}
		}
		hidden()
		m.wantTasks(m.to, "supervisor", "answer 0")
		m.accept(id, made...)
		said := client.Said{Separation: "ibunya masih berobat"}
		proposal, err := m.from.As("worker").Prepare(m.Context(), client.PreparedBody{Handoff: string(made[0].ID), Act: "depart", Said: &said})
		m.ok(nil, err)
		for login, want := range map[string]string{"head": said.Separation, "supervisor": ""} {
			var seen referral.Draft
			m.from.Must(login, http.MethodGet, "/prepared/"+proposal.ID, nil, &seen)
			if got := seen.What.Said.Separation; got != want {
				m.Errorf("the %s reads the proposed reason as %q", login, got)
			}
		}
		m.ok(m.from.As("head").SignPrepared(m.Context(), proposal.ID, proposal.Version))
		m.wait("departed", made[0])
		m.wantReason(m.to, made[0], "berobat")
		hidden()
		m.receive(id, made...)
		hidden()
		m.wantRelatives("head", made[0], "parent Zulaikha Qomar")
		m.wantRelatives("supervisor", made[0])
	})
}

func TestAnErasureRemovesTheReasonFromARelativesTransfer(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		mother, baby := m.person("Marni", 30), m.person("Arif", 1)
		m.relate(mother, "child", baby)
		h := m.offer(mother)[0]
		m.accept(string(h.ID), h)
		m.from.Act(h.ID, "depart", client.Said{Separation: "bayi Zqsakit"})
		m.wait("departed", h)
		m.wantReason(m.from, h, "Zqsakit")
		over, err := m.from.Case(baby)
		m.ok(nil, err)
		m.from.Close(over.Case)
		asked, err := m.from.As("head").AskErasure(m.Context(), string(baby), client.NewErasure{Reason: "masa simpan habis", Letter: "7/2026"})
		m.ok(nil, err)
		m.ok(m.from.SignIn("dpo").ConfirmErasure(m.Context(), asked.ID))
		m.c.Erased(over.Case)
		for _, b := range []*nodetest.Balai{m.from, m.to} { // the destination never knew of the baby
			b.Stop()
			b.Inside(func(tx domain.Tx) error {
				return stored.JSON(table.Correspondence).All(tx, func(_, _ string, row json.RawMessage) error {
					if found := nodetest.Leaks(row, "Zqsakit", over.Case.Handle); len(found) > 0 {
						m.Errorf("%s keeps %q", b.Code, found)
					}
					return nil
				})
			})
			b.Start()
		}
	})
}

func TestAFamilyInOneCaseGetsABedForEach(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		beds, head, today := m.addBeds(6), m.to.As("head"), time.Now().UTC().Format(time.DateOnly)
		mother := m.person("Marni", 30)
		for name, role := range map[string]string{"Marni": "head", "Sari": "child", "Rizal": "child", "Arif": "child"} {
			member := client.HouseholdMember{Name: name, Role: role, Born: time.Now().Year() - 3, Since: today}
			m.ok(m.from.As("worker").AddHouseholdMember(m.Context(), string(mother), member))
		}
		h := m.to.Handoff(m.offer(mother)[0].ID)
		if h.BedsNeeded() != 4 || h.Summary.Household[0].AgeBand != "0-5" || h.Summary.Journey != "" {
			m.Fatalf("the offer says %+v", h.Summary)
		}
		m.accept(string(h.ID), h)
		m.wantFree(2)
		m.receive(string(h.ID), h)
		here, worker := string(m.to.Handoff(h.ID).Case), m.to.As("worker")
		for refusal, further := range map[string][]string{"more than the 3": beds[1:5], "chosen twice": beds[:2]} {
			_, err := worker.Admit(m.Context(), here, client.Admission{Bed: beds[0], From: today, FamilyBeds: &further})
			m.refused(err, refusal)
		}
		stay, err := worker.Admit(m.Context(), here, client.Admission{Bed: beds[0], From: today, FamilyBeds: new(beds[1:4])})
		m.ok(nil, err)
		m.wantFree(2)
		_, err = worker.Admit(m.Context(), string(m.to.Open("Tono", nil).ID), client.Admission{Bed: beds[2], From: today})
		m.refused(err, "is taken")
		if board, err := head.ListHouses(m.Context()); err != nil || board.Items[0].Taken != 4 || !board.Items[0].Beds[1].Family {
			m.Errorf("the bed plan is %+v, %v", board, err)
		}
		m.ok(worker.MoveBed(m.Context(), here, stay.Version, client.Admission{Bed: beds[0], From: today, FamilyBeds: new(beds[1:3])}))
		m.wantFree(3)

		back := m.to.Offer(domain.CaseID(here), "TMG", nil)
		m.wait("offered", back)
		m.from.Act(back.ID, "accept", nil)
		m.from.WaitPacket(back.ID)
		m.from.Act(back.ID, "receive", nil)
		m.wait("received", back)
		m.wantFree(6)
	})
}
