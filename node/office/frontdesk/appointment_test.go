package frontdesk_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/office/publicrequest"
)

// bookedRequests stands in for package publicrequest. node/web tries appointments with the real one.
type bookedRequests []publicrequest.PublicRequest

func (b *bookedRequests) AppointmentsIn(*domain.GuardedTx, domain.Actor, domain.Day) ([]publicrequest.PublicRequest, error) {
	return *b, nil
}

func (b *bookedRequests) CameIn(*domain.GuardedTx, domain.Actor, publicrequest.ID, domain.CaseID) error {
	*b = nil
	return nil
}

func TestAVisitAnswersOnlyWhatTheDeskHasSeen(t *testing.T) {
	for name, row := range map[string]struct {
		asked    publicrequest.PublicRequest
		end      frontdesk.State
		answered bool
	}{
		"served":       {publicrequest.PublicRequest{}, frontdesk.Served, true},
		"did not come": {publicrequest.PublicRequest{}, frontdesk.Left, false},
		"a complaint":  {publicrequest.PublicRequest{Card: publicrequest.Card{Complaint: true}}, frontdesk.Served, false},
		"words added":  {publicrequest.PublicRequest{Added: []publicrequest.DatedText{{Text: "ibu juga sakit"}}}, frontdesk.Served, false},
	} {
		w := newWorld(t)
		row.asked.ID, row.asked.Appointment = "1", publicrequest.Appointment{Day: "2026-11-30", Time: "09:00"}
		w.requests = bookedRequests{row.asked}
		must(w.End(w.ctx, clerk, must(w.ArriveByAppointment(w.ctx, clerk, "1")).ID, frontdesk.TicketEnd{State: row.end}))
		if answered := w.requests == nil; answered != row.answered {
			t.Errorf("%s: answered is %v", name, answered)
		}
	}
}
