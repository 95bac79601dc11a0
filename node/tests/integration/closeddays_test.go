package integration_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/publicrequest"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestAClosedDayReachesAllFeatures(t *testing.T) {
	virtual.Test(t, testAClosedDayReachesAllFeatures)
}

func testAClosedDayReachesAllFeatures(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	b, ctx := c.Of("SRK"), t.Context()
	head, worker := b.As("head"), b.As("worker")
	ok := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	kinds := func(of *client.Client, kind string) int {
		list, err := of.ListErrands(ctx, client.ListErrandsQuery{Kind: kind})
		ok(nil, err)
		return len(list.Items)
	}
	b.EnterDecree()
	calendar, err := head.GetCalendar(ctx)
	ok(nil, err)
	day := string(care.DefaultCalendar().After(domain.DayOf(time.Now()).Plus(2), 0))
	at := "/cases/" + string(b.Open("Karsono", nil).ID)

	b.Must("worker", http.MethodPost, at+"/tasks", map[string]any{"what": "antar", "due": day, "at": "09:00"}, nil)
	b.Must("worker", http.MethodPost, at+"/tasks", map[string]any{"what": "tanpa jam", "due": day}, nil)
	b.Must("worker", http.MethodPost, "/courses", map[string]any{"name": "Menjahit", "trade": "menjahit", "from": day, "until": day, "places": 2}, nil)
	var device client.Device
	b.Must("worker", http.MethodPost, at+"/devices", map[string]any{"device": "kaki_palsu"}, &device)
	ok(worker.ChangeDevice(ctx, device.ID, device.Version, client.DeviceChange{Appointment: &day, Hour: "10:00"}))
	asked, err := head.TakeDownPublicRequest(ctx, client.Submission{Need: "tongkat"})
	ok(nil, err)
	ok(head.ReplyToPublicRequest(ctx, asked.ID, 1, client.WriteBack{Appointment: client.Appointment{Day: day, Time: "11:00"}}))

	holidays := append(calendar.Holidays, client.Holiday{Day: day, Name: "Hari jadi", Kind: "libur balai"})
	calendar, err = head.SetCalendar(ctx, calendar.Version, client.SetCalendarInput{Holidays: holidays, Deadlines: calendar.Deadlines})
	ok(nil, err)
	var booked []string
	for _, one := range calendar.Booked {
		booked = append(booked, one.Kind+" "+one.Name)
	}
	if want := []string{"course Menjahit", "task Karsono", "fitting Karsono", "request "}; !slices.Equal(booked, want) {
		t.Errorf("booked were %q, want %q", booked, want)
	}
	told := []int{
		kinds(worker, "notice closed day"), kinds(head, "notice closed day"),
		kinds(b.As("desk"), publicrequest.RequestCancelled), kinds(head, tasklist.DecreeMissing),
	}
	if !slices.Equal(told, []int{2, 1, 1, 0}) {
		t.Errorf("worker, head and desk have %v errands", told)
	}

	var duty client.Duty
	if b.Must("head", http.MethodPut, "/duty", map[string]any{"users": []domain.UserID{b.Worker()}}, &duty); len(duty.Unreached) != 1 {
		t.Errorf("without mail or calls, on duty are %+v", duty)
	}
	c.Check()
}
