package journeys

import (
	"net/http"

	"serasi/node/care/shift"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
)

// What staff record at the one balai that has her, apart from the transfer.
const (
	hospital event = "hospital"
	onLeave  event = "on-leave"
	returns  event = "returns"
	movesBed event = "moves-bed"
	endsStay event = "ends-stay"
	newBed   event = "new-bed"
)

// withAbsences put a change of her bed, each kind of paperwork and each move into an absence. They are chosen, because
// six more events would multiply all orders.
var withAbsences = []order{
	parseOrder("hospital moves-bed cancel agree returns"),
	parseOrder("on-leave ends-stay new-bed lapse returns"),
	parseOrder("hospital ends-stay returns new-bed"),
	parseOrder("hospital dies"),
	parseOrder("hospital departs arrives handover"),
	parseOrder("on-leave departs back returns"),
	parseOrder("departs arrives hospital moves-bed handover returns"),
	parseOrder("departs arrives on-leave lapse returns"),
	parseOrder("departs arrives hospital ends-stay leaves arrives"),
	parseOrder("departs arrives hospital cancel agree leaves back"),
}

// A stay is the test's record of her at one balai.
type stay struct{ isAbsent, hasEnded bool }

// stayNow is the one at the balai that has her.
func (m *model) stayNow() *stay {
	if m.destination == arrives {
		return &m.atDestination
	}
	return &m.atSender
}

// allowsInStay reports whether e is an event of a stay, and whether staff can record it now.
func (m model) allowsInStay(e event) (isAllowed, isOfStay bool) {
	s, isAtOneBalai := m.stayNow(), m.isAtSender() != m.isAtDestination()
	isAllowed, isOfStay = map[event]bool{
		hospital: !s.isAbsent && !s.hasEnded, onLeave: !s.isAbsent && !s.hasEnded, returns: s.isAbsent,
		movesBed: !s.hasEnded, endsStay: !s.hasEnded, newBed: s.hasEnded,
	}[e]
	return isAllowed && isAtOneBalai, isOfStay
}

// follow changes the absence only for the events that record one, or its end.
func (s *stay) follow(e event) {
	switch e {
	case hospital, onLeave, returns:
		s.isAbsent = e != returns
	case endsStay, newBed:
		s.hasEnded = e == endsStay
	default:
	}
}

// stayAt also reports whether her transfer has her at that balai.
func (w *world) stayAt(p *person, b *balai) (_ stay, hasHer bool) {
	if b == w.sender {
		return p.atSender, p.isAtSender()
	}
	return p.atDestination, p.isAtDestination()
}

func (w *world) recordInStay(p *person, e event) error {
	b := w.sender
	if p.destination == arrives {
		b = w.destination
	}
	var file care.File
	b.Must(lead, http.MethodGet, p.path(b, "/stays"), nil, &file)
	change := func(path string, body any) error {
		version := care.LatestStay(file.Care.Stays, file.Here).Version
		return b.Do(lead, http.MethodPost, p.path(b, path), nodetest.At{Version: version, Body: body}, nil)
	}
	spareBed := care.Admission{Bed: b.house.Beds[len(w.people)+p.number].ID, From: w.date()}
	switch e {
	case hospital:
		call := shift.RollCall{Changes: []shift.RollCallChange{{Case: p.cases[b], State: "rumah sakit"}}}
		return b.Do(nurse, http.MethodPost, "/houses/"+string(b.house.ID)+"/roll-call", call, nil)
	case onLeave:
		return change("/stays/away", object{"kind": "izin", "from": w.date()})
	case returns:
		return change("/stays/back", object{"day": w.date()})
	case movesBed:
		return change("/stays/move", spareBed)
	case endsStay:
		return change("/stays/leave", object{"day": w.date(), "left": "lainnya"})
	default:
		return b.Do(lead, http.MethodPost, p.path(b, "/stays"), spareBed, nil)
	}
}
