package counter_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/counter"
	"serasi/node/request"
)

// bookedRequests stands in for package request. node/web tries appointments with the real one.
type bookedRequests []request.PublicRequest

func (b *bookedRequests) AppointmentsIn(*casework.Reader, casework.Actor, casework.Day) ([]request.PublicRequest, error) {
	return *b, nil
}

func (b *bookedRequests) CameIn(*casework.Reader, casework.Actor, request.ID, casework.CaseID) error {
	*b = nil
	return nil
}

func TestAVisitAnswersOnlyWhatTheDeskHasSeen(t *testing.T) {
	for name, row := range map[string]struct {
		asked    request.PublicRequest
		end      counter.State
		answered bool
	}{
		"served":       {request.PublicRequest{}, counter.Served, true},
		"did not come": {request.PublicRequest{}, counter.Left, false},
		"a complaint":  {request.PublicRequest{Card: request.Card{Complaint: true}}, counter.Served, false},
		"words added":  {request.PublicRequest{Added: []request.DatedText{{Text: "ibu juga sakit"}}}, counter.Served, false},
	} {
		w := newWorld(t)
		row.asked.ID, row.asked.Appointment = "1", request.Appointment{Day: "2026-11-30", Time: "09:00"}
		w.requests = bookedRequests{row.asked}
		must(w.End(w.ctx, clerk, must(w.ArriveByAppointment(w.ctx, clerk, "1")).ID, counter.TicketEnd{State: row.end}))
		if answered := w.requests == nil; answered != row.answered {
			t.Errorf("%s: answered is %v", name, answered)
		}
	}
}
