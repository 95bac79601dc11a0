package integration_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/office/circular"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

const nationalForm = `{"code": "F3", "from": "2020-01-01", "title": {"id": "Asesmen nasional", "en": "National assessment"}, "sections": [
 {"key": "umum", "title": {"id": "Umum", "en": "General"}, "fields": [{"key": "tidur", "kind": "yesno", "label": {"id": "Tidur cukup?", "en": "Sleeps enough?"}}]}]}`

// MGL is behind a router, and GWA is restored from before the circulars.
func TestCircularsReachEveryBalaiAndCasesKeepTheirVersion(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testCircularsReachEveryBalaiAndCasesKeepTheirVersion)
}

func testCircularsReachEveryBalaiAndCasesKeepTheirVersion(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	begin := func(b *nodetest.Balai, id domain.CaseID) forms.Ref {
		var sheet forms.FormInstance
		b.Must("worker", http.MethodPost, "/cases/"+string(id)+"/forms", map[string]string{"form": "F3"}, &sheet)
		return sheet.Form
	}
	inProgress, saved := mgl.Open("Paimin", nil).ID, gwa.Backup()
	unassessed := mgl.Open("Sukinah", nil).ID
	mgl.Must("worker", http.MethodPost, "/cases/"+string(unassessed)+"/forms", map[string]string{"form": "F2"}, nil)
	before, year := begin(mgl, inProgress), time.Now().Year()+3
	day := func(monthAndDay string) domain.Day { return domain.Day(fmt.Sprint(year, "-", monthAndDay)) }
	was, _ := mgl.As("head").GetCalendar(t.Context())
	own := append(was.Holidays, client.Holiday{Day: string(day("03-09")), Name: "Salah ketik", Kind: "libur nasional"}, client.Holiday{Day: string(day("07-07")), Name: "Hari jadi", Kind: "libur balai"})
	if _, err := mgl.As("head").SetCalendar(t.Context(), was.Version, client.SetCalendarInput{Holidays: own, Deadlines: was.Deadlines}); err != nil {
		t.Fatal(err)
	}
	c.Shut("MGL")
	c.WaitFor("MGL to be carried", func() bool { return srk.Member("MGL").Carried })

	srk.Publish(circular.Form, "Asesmen baru", nationalForm)
	srk.Publish(circular.Holidays, "SKB", "day,name,kind\n"+string(day("03-10"))+",Idulfitri,libur nasional\n")
	mgl.Publish(circular.Laws, "Dasar baru", "code,title,use,valid_from,valid_until,replaced_by,certainty\nPermensos 99/2020,Contoh,referral,2020,,,official\n")
	allHaveThem := func() {
		for _, b := range c.Balai {
			c.WaitFor(b.Code+" to have all three, like the others", func() bool {
				all, err := b.As("head").ListCirculars(t.Context())
				return err == nil && len(all.Items) == 3 && len(all.Differ) == 0
			})
		}
	}
	allHaveThem()
	gwa.Stop()
	gwa.Restore(saved)
	gwa.Start()
	gwa.WaitLevel()
	allHaveThem()

	for _, b := range c.Balai {
		var notices domain.Page[access.Notice]
		b.Must("head", http.MethodGet, "/notices", nil, &notices)
		if told := slices.DeleteFunc(notices.Items, func(n access.Notice) bool { return n.Kind != access.NoticeCircular }); len(told) != 3 {
			t.Errorf("the head of %s is told %+v", b.Code, told)
		}
		if !strings.Contains(string(b.Page("/bantuan/dasar")), "Permensos 99/2020") {
			t.Errorf("%s lacks the law", b.Code)
		}
	}
	var calendar care.Calendar
	mgl.Must("head", http.MethodGet, "/calendar", nil, &calendar)
	has := func(d domain.Day) bool {
		return slices.ContainsFunc(calendar.Holidays, func(h care.Holiday) bool { return h.Day == d })
	}
	if has(day("03-09")) || !has(day("03-10")) || !has(day("07-07")) || len(calendar.Holidays) != len(own) {
		t.Errorf("the calendar of MGL: %v", calendar.Holidays)
	}
	fresh := mgl.Open("Tugiyem", nil).ID
	if kept, now := begin(mgl, inProgress), begin(mgl, fresh); kept != before || now != "F3/1@NASIONAL" {
		t.Errorf("the case in progress has %s, a new one %s", kept, now)
	}
	_, moved := given(c, mgl, srk, unassessed)
	var next forms.CaseForms
	srk.Must("head", http.MethodGet, "/cases/"+string(moved)+"/forms", nil, &next)
	if !slices.ContainsFunc(next.Offered, func(f forms.Card) bool { return f.Form == before }) {
		t.Errorf("a case from before, without that form, is offered %v at the next balai", next.Offered)
	}
	_, there := given(c, mgl, srk, fresh)
	var travelled forms.CaseForms
	srk.Must("head", http.MethodGet, "/cases/"+string(there)+"/forms", nil, &travelled)
	if len(travelled.Sheets) != 1 || travelled.Sheets[0].Sheet.Form != "F3/1@NASIONAL" {
		t.Error("the sheet did not travel")
	}
	var mine forms.Form
	mgl.Must("head", http.MethodPost, "/forms", json.RawMessage(nationalForm), &mine)
	if now := begin(mgl, mgl.Open("Wagiman", nil).ID); now != "F3/1@MGL" {
		t.Errorf("after a version of its own MGL begins with %s", now)
	}
	c.Check()
}
