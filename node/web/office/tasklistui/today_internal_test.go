package tasklistui

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/web/ui"
)

func TestTheDayTellsASilentBalaiByItsColour(t *testing.T) {
	ails := []health.Finding{{Title: "something"}}
	for want, c := range map[string]health.Checkup{
		ui.Good: {Balais: []health.Contact{{Lamp: health.Healthy}}},
		ui.Wait: {Balais: []health.Contact{{Lamp: health.Healthy}}, Findings: ails},
		ui.Bad:  {Balais: []health.Contact{{Lamp: health.Healthy}, {Lamp: health.CutOff}}, Findings: ails},
	} {
		if got := checkupKind(c); got != want {
			t.Errorf("%+v is drawn as %s, want %s", c, got, want)
		}
	}
}

func TestAMildFindingHasNoBannerBesideItsChore(t *testing.T) {
	c := health.Checkup{Title: "The disk is slow", Findings: []health.Finding{{Title: "The disk is slow"}}}
	if needsBanner(c) {
		t.Error("the ailment is named twice")
	}
	c.Balais = []health.Contact{{Lamp: health.CutOff}}
	if !needsBanner(c) {
		t.Error("a silent balai has no banner")
	}
}

func TestTheLinkToAllWithATaskNeedsSomebodyLeftOut(t *testing.T) {
	withTask := caseload.Assisted{Case: "listed", Tasks: []caseload.BriefTask{{Due: "2026-11-24"}}}
	people := []caseload.Assisted{withTask}
	withTask.Case = "other"
	for others := 1; others <= leastOwnRows+1; others++ {
		people = append(people, withTask)
		var day ownDay
		day.addPeople(people, map[domain.CaseID]bool{"listed": true}, leastOwnRows)
		if want := others > leastOwnRows; day.busyCut != want {
			t.Errorf("with %d others, cut is %t", others, day.busyCut)
		}
	}
}
