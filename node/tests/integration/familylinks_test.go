package integration_test

import (
	"encoding/json"
	"fmt"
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

// sendAlone takes a case as far as its departure, with a reason in case that parts a child from a carer.
func (m groupMove) sendAlone(from, to *nodetest.Balai, id domain.CaseID) referral.Handoff {
	m.Helper()
	h := from.Offer(id, to.Code, nil)
	to.WaitStage(h.ID, "offered")
	to.Act(h.ID, "accept", nil)
	to.WaitPacket(h.ID)
	from.WaitStage(h.ID, "accepted")
	from.Act(h.ID, "depart", client.Said{Separation: "Marni dirawat inap"})
	to.WaitStage(h.ID, "departed")
	return to.Handoff(h.ID)
}

func (m groupMove) moveAlone(from, to *nodetest.Balai, id domain.CaseID) domain.CaseID {
	m.Helper()
	return m.arrive(from, to, m.sendAlone(from, to, id))
}

func (m groupMove) arrive(from, to *nodetest.Balai, h referral.Handoff) domain.CaseID {
	m.Helper()
	to.Act(h.ID, "receive", nil)
	from.WaitStage(h.ID, "received")
	to.WaitStage(h.ID, "received")
	to.Assign(h.Case)
	return h.Case
}

func (m groupMove) carersIn(b *nodetest.Balai, id domain.CaseID) (list []string) {
	m.Helper()
	circle, err := b.As("head").GetCircle(m.Context(), string(id))
	m.ok(nil, err)
	for _, c := range circle.Carers {
		list = append(list, strings.Join(c.Kinds, "+")+" at "+c.Balai)
	}
	return list
}

func (m groupMove) waitCarers(b *nodetest.Balai, id domain.CaseID, want string) {
	m.Helper()
	m.c.WaitFor("the carers "+want+" at "+b.Code, func() bool { return fmt.Sprint(m.carersIn(b, id)) == want })
}

// keepsNothingOf looks for words in the links and the correspondence of a balai.
func (m groupMove) keepsNothingOf(b *nodetest.Balai, words ...string) {
	m.Helper()
	b.Stop()
	defer b.Start()
	for _, name := range []table.Name{table.FamilyLinks, table.Correspondence} {
		b.Inside(func(tx domain.Tx) error {
			return stored.JSON(name).All(tx, func(_, _ string, row json.RawMessage) error {
				if found := nodetest.Leaks(row, words...); len(found) > 0 {
					m.Errorf("%s keeps %q in %s", b.Code, found, name)
				}
				return nil
			})
		})
	}
}

func (m groupMove) wantRelated(b *nodetest.Balai, child domain.CaseID, want string) {
	m.Helper()
	page, err := b.As("head").ListRelatives(m.Context(), string(child))
	var got []string
	for _, r := range page.Items {
		got = append(got, r.Kind+" "+r.Card.Name)
	}
	if err != nil || fmt.Sprint(got) != want {
		m.Errorf("%s has the relatives %v, want %s: %v", b.Code, got, want, err)
	}
}

func TestRelativesAreRelatedAgainAfterADetour(t *testing.T) {
	for _, follower := range []string{"baby", "mother"} {
		t.Run(follower, func(t *testing.T) {
			runGroupMove(t, func(m groupMove) {
				tmg, kpg, plu := m.from, m.to, m.c.Of("PLU")
				mother, baby := m.person("Marni", 30), m.person("Arif", 1)
				m.relate(mother, "child", baby)
				mother = m.moveAlone(tmg, kpg, mother)
				m.waitCarers(tmg, baby, "[parent at KPG]")

				h := m.sendAlone(tmg, plu, baby)
				m.c.WaitFor("the carer in the referral", func() bool { return len(plu.Handoff(h.ID).Carers) == 1 })
				if c := plu.Handoff(h.ID).Carers[0]; c.Balai != "KPG" || c.Separation.Reason != "[…] dirawat inap" {
					m.Errorf("the referral says %+v", c)
				}
				baby = m.arrive(tmg, plu, h)
				for _, path := range []string{"/rujukan/" + string(h.ID), "/kasus/" + string(baby) + "/orang"} {
					if page := pageOf(m.T, plu, "head", path); !strings.Contains(page, "menurut informasi") || !strings.Contains(page, "dirawat inap") {
						m.Errorf("%s does not show the carer: %s", path, page)
					}
				}
				if got := m.carersIn(kpg, mother); got != nil {
					m.Errorf("the mother's file points to her child: %v", got)
				}

				at := kpg
				if follower == "baby" {
					baby = m.moveAlone(plu, kpg, baby)
				} else {
					at = plu
					m.moveAlone(kpg, plu, mother)
				}
				m.wantRelated(at, baby, "[parent Marni]")
				m.waitCarers(at, baby, "[]")
				again := at.Offer(baby, "TMG", nil)
				tmg.WaitStage(again.ID, "offered")
				tmg.Act(again.ID, "accept", nil)
				at.WaitStage(again.ID, "accepted")
				m.refused(at.TryAct(again.ID, "depart", nil), "parts a child")
			})
		})
	}
}

func TestAChildsFileFollowsTheCarerUntilSheNeedsProtection(t *testing.T) {
	long.Test(t)
	for name, change := range map[string]func(groupMove, *nodetest.Balai, domain.CaseID){
		"restricted": func(m groupMove, b *nodetest.Balai, id domain.CaseID) {
			m.ok(b.As("head").RestrictCase(m.Context(), string(id), client.NewRestriction{Why: "diminta oleh yang bersangkutan"}))
		},
		"bars somebody": func(m groupMove, b *nodetest.Balai, id domain.CaseID) {
			m.ok(b.As("worker").AddSomeone(m.Context(), string(id), client.SomeoneDetails{Name: "Darto", Relation: "suami", Barred: true}))
		},
		"erased": func(m groupMove, b *nodetest.Balai, id domain.CaseID) { noticeRound{m.c, m.T}.erase(b, id) },
	} {
		t.Run(name, func(t *testing.T) {
			runGroupMove(t, func(m groupMove) {
				tmg, kpg, plu := m.from, m.to, m.c.Of("PLU")
				mother, baby := m.person("Marni", 30), m.person("Arif", 1)
				m.relate(mother, "child", baby)
				over, err := tmg.Case(mother)
				m.ok(nil, err)
				baby = m.moveAlone(tmg, plu, baby)
				m.waitCarers(plu, baby, "[parent at TMG]")
				mother = m.moveAlone(tmg, kpg, mother)
				m.waitCarers(plu, baby, "[parent at KPG]")

				change(m, kpg, mother)
				plu.Stop() // a start asks at once, which spares the test an hour
				plu.Start()
				m.waitCarers(plu, baby, "[]")
				m.keepsNothingOf(plu, over.Case.Handle, "dirawat inap")
			})
		})
	}
}

func TestAConfidentialCarerStaysLinkedAndUnseen(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		tmg, kpg, plu := m.from, m.to, m.c.Of("PLU")
		for _, b := range []*nodetest.Balai{tmg, kpg} {
			b.GrantAllToHead()
			grant := map[string]any{
				"user": b.Worker(), "group": domain.ConfidentialityOf([]string{"16"})[0], "until": time.Now().AddDate(0, 1, 0),
				"why": "mendampingi kasus",
			}
			b.Must("head", "POST", "/grants", grant, nil)
		}
		mother, baby := m.person("Marni", 30, "16"), m.person("Arif", 1)
		m.relate(mother, "child", baby)
		over, err := tmg.Case(mother)
		m.ok(nil, err)
		baby = m.moveAlone(tmg, plu, baby)
		m.moveAlone(tmg, kpg, mother)
		virtual.Sleep(time.Minute)
		m.waitCarers(plu, baby, "[]")
		m.keepsNothingOf(plu, over.Case.Handle, "dirawat inap")

		baby = m.moveAlone(plu, kpg, baby)
		m.wantRelated(kpg, baby, "[parent Marni]")
		m.waitCarers(kpg, baby, "[]")
	})
}

func TestABarredCarerIsNotFollowed(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		father, baby := m.person("Darto", 30), m.person("Arif", 1)
		m.relate(father, "child", baby)
		m.ok(m.from.As("worker").AddSomeone(m.Context(), string(baby), client.SomeoneDetails{Name: "Darto", Relation: "ayah", Barred: true}))
		over, err := m.from.Case(father)
		m.ok(nil, err)
		m.moveAlone(m.from, m.to, baby)
		m.keepsNothingOf(m.to, over.Case.Handle)
	})
}
