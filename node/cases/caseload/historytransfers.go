package caseload

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// This file decides what the history of a case says about its transfers. A balai has rows only for the transfers that it
// took part in. So the steps of a file that leaves carry the course of each transfer, and the next balai reads it there.

// A TransferMove is a departure, an arrival or a return in the history of a case.
type TransferMove struct {
	domain.Move
	Handoff domain.HandoffID `json:"handoff"`
	From    domain.BalaiCode `json:"from" doc:"The sender of the transfer"`
	To      domain.BalaiCode `json:"to" doc:"Its destination"`
}

// A transfer is all that this balai knows of one transfer of a case.
type transfer struct {
	domain.TransferCourse
	id    domain.HandoffID
	row   *referral.Handoff     // nil unless this balai was one of its ends
	steps []domain.HistoryEntry // that name it, of any balai
}

// transfersOf returns the transfers of a case, the oldest first, and apart from them its referrals for a service.
func transfersOf(tx domain.Tx, id domain.CaseID, steps []domain.HistoryEntry) (all []*transfer, services []referral.Handoff, _ error) {
	rows, err := handoffRowsOf(tx, id)
	if err != nil {
		return nil, nil, err
	}
	byID := map[domain.HandoffID]*transfer{}
	for _, row := range rows {
		if row.Kind != referral.Transfer {
			services = append(services, row.Handoff)
			continue
		}
		course := domain.TransferCourse{From: row.From, To: row.To, Offered: row.Created, Stage: row.Stage, Moves: journey.Moves(row)}
		if row.Stage != "rejected" { // its reason is this node's own words, and no code
			course.Reason = row.Reason
		}
		byID[row.ID] = &transfer{TransferCourse: course, id: row.ID, row: &row.Handoff}
		all = append(all, byID[row.ID])
	}
	for _, s := range steps {
		if s.Handoff == "" || s.What == domain.ConsentEnded {
			continue
		}
		if byID[s.Handoff] == nil {
			byID[s.Handoff] = &transfer{id: s.Handoff}
			all = append(all, byID[s.Handoff])
		}
		byID[s.Handoff].steps = append(byID[s.Handoff].steps, s)
	}
	for _, t := range all {
		t.learnFromSteps()
	}
	all = slices.DeleteFunc(all, func(t *transfer) bool { return t.From == "" || t.To == "" })
	slices.SortFunc(all, func(a, b *transfer) int { return cmp.Or(a.Offered.Compare(b.Offered), cmp.Compare(a.id, b.id)) })
	return all, services, nil
}

// learnFromSteps adds what other balai have said. The other end may know a move that never reached this one.
func (t *transfer) learnFromSteps() {
	slices.SortStableFunc(t.steps, func(a, b domain.HistoryEntry) int { return a.At.Compare(b.At) })
	for _, s := range t.steps {
		switch {
		case s.Transfer == nil:
		case t.From == "":
			t.TransferCourse = *s.Transfer
		case len(s.Transfer.Moves) > len(t.Moves) && t.hasEnded():
			t.Moves = s.Transfer.Moves
		}
	}
	for _, s := range t.steps {
		t.learnFromOldStep(s)
	}
}

// hasEnded is false while the row of this balai can still change, as when staff take a move back.
func (t *transfer) hasEnded() bool { return t.row == nil || journey.IsOver(*t.row) }

// learnFromOldStep is for a file that came through release 1.1, which drops the course.
func (t *transfer) learnFromOldStep(s domain.HistoryEntry) {
	if t.From == "" {
		switch s.What {
		case domain.WasOffered, domain.WentAway:
			t.From, t.To, t.Offered = s.Balai, s.Other, s.At
		case domain.Came, domain.WasReceived, domain.WentBack:
			t.From, t.To, t.Offered = s.Other, s.Balai, s.At
		}
	}
	if t.row == nil && isHandover(s) {
		t.Stage = "received"
	}
	hasArrival := slices.ContainsFunc(t.Moves, func(m domain.Move) bool { return m.Kind == journey.MoveArrived })
	if !hasArrival && !s.Arrived.IsZero() {
		t.Moves = append(slices.Clone(t.Moves), domain.Move{Kind: journey.MoveArrived, At: s.Arrived})
	}
}

func isHandover(s domain.HistoryEntry) bool {
	return s.What == domain.WasReceived || s.What == domain.WentAway
}

// handover returns the step that stands for the handover. Each end writes one, and staff can correct the day of their own.
func (t *transfer) handover(here domain.BalaiCode) (found domain.HistoryEntry) {
	for _, s := range t.steps {
		if isHandover(s) && (found.ID == "" || s.Balai == here) {
			found = s
		}
	}
	return found
}

// handoffRowsOf returns the rows of the transfers and referrals of a case that this balai took part in.
func handoffRowsOf(tx domain.Tx, id domain.CaseID) ([]referral.Stored, error) {
	links, err := CaseHandoffsTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	var out []referral.Stored
	for _, l := range links {
		var h referral.Stored
		found, err := referral.StoredHandoffsTable.Get(tx, domain.NodeOwner, l.Handoff, &h)
		if err != nil {
			return nil, fmt.Errorf("read a handoff of case %s: %w", id, err)
		}
		if found {
			out = append(out, h)
		}
	}
	return out, nil
}

// addCourses writes the course of each transfer that is over into one of its steps, for a file that leaves.
func addCourses(tx domain.Tx, id domain.CaseID, here domain.BalaiCode, steps []domain.HistoryEntry) error {
	transfers, _, err := transfersOf(tx, id, steps)
	if err != nil {
		return err
	}
	for _, t := range transfers {
		// The next balai keeps the steps that it has, so only a step of this balai is sure to bring it something new.
		i := slices.IndexFunc(steps, func(s domain.HistoryEntry) bool { return s.Handoff == t.id && s.Balai == here })
		course := t.Shortened()
		if i >= 0 && t.row != nil && journey.HasEnded(*t.row) && len(course.Check()) == 0 {
			steps[i].Transfer = &course
		}
	}
	return nil
}

// A placedMove has a place in the history beside its own time. They differ if two clocks disagree, if staff have given only a
// day or a minute, or if they have recorded a departure late.
type placedMove struct {
	TransferMove
	place time.Time
}

// tick separates two entries that must stand in order although their times do not.
const tick = time.Microsecond

// placeMoves returns the moves of t in order, after its offer.
func (t *transfer) placeMoves() []placedMove {
	moves := make([]placedMove, len(t.Moves))
	for i, m := range t.Moves {
		moves[i] = placedMove{TransferMove{Move: m, Handoff: t.id, From: t.From, To: t.To}, m.At}
		isLateDeparture := i+1 < len(t.Moves) && t.Moves[i+1].At.Before(m.At)
		if isLateDeparture {
			moves[i].place = t.Moves[i+1].At.Add(-tick)
		}
	}
	previous := t.Offered
	for i := range moves {
		moves[i].place = later(moves[i].place, previous.Add(tick))
		previous = moves[i].place
	}
	return moves
}

// A transferHistory is what the transfers of a case add to its history, and how they change the entries of its steps.
type transferHistory struct {
	entries []placedEntry
	moves   []placedMove

	repeats    map[string]bool      // steps that say what another entry says
	stepPlaces map[string]time.Time // of the handovers
	leavings   []leaving
}

func historyOfTransfers(transfers []*transfer, here domain.BalaiCode) transferHistory {
	h := transferHistory{repeats: map[string]bool{}, stepPlaces: map[string]time.Time{}}
	for _, t := range transfers {
		moves := t.placeMoves()
		for _, m := range moves {
			h.addMove(m)
		}
		handover := t.handover(here)
		offer := TimelineEntry{At: t.Offered, Handoff: t.asHandoff()}
		for _, s := range t.steps {
			h.repeats[s.ID] = s.What == domain.WasOffered || isHandover(s) && s.ID != handover.ID
			if s.What == domain.WasOffered {
				offer.offer = &s
			}
		}
		h.entries = append(h.entries, placedEntry{offer, newestFirst(t.Offered, string(t.id))})
		if handover.ID != "" {
			h.addHandover(t, handover, moves)
		}
	}
	return h
}

// addMove leaves out the moves that a new transfer has taken over from a lapsed one.
func (h *transferHistory) addMove(m placedMove) {
	isInherited := func(old placedMove) bool {
		return old.Handoff != m.Handoff && old.To == m.To && old.Kind == m.Kind && old.At.Equal(m.At)
	}
	if slices.ContainsFunc(h.moves, isInherited) {
		return
	}
	id := fmt.Sprint(m.Handoff, m.Kind, m.At.UnixNano())
	h.moves = append(h.moves, m)
	h.entries = append(h.entries, placedEntry{TimelineEntry{At: m.At, Move: &m.TransferMove}, newestFirst(m.place, id)})
	if m.Kind == journey.MoveLeft || m.Kind == journey.MoveBack {
		h.leavings = append(h.leavings, leaving{balai: m.To, at: m.place, recorded: m.place})
	}
}

// addHandover places a handover after the moves, because it counts from noon if staff have given only its day.
func (h *transferHistory) addHandover(t *transfer, step domain.HistoryEntry, moves []placedMove) {
	place := later(step.At, t.Offered.Add(tick))
	if len(moves) > 0 {
		place = later(place, moves[len(moves)-1].place.Add(tick))
	}
	h.stepPlaces[step.ID] = place
	left := leaving{balai: t.From, at: place, recorded: place}
	for _, m := range slices.Backward(h.moves) {
		isOfJourney := m.From == t.From && m.To == t.To
		if !isOfJourney || m.Kind == journey.MoveBack || m.Kind == journey.MoveLeft {
			break
		}
		left.at = m.place
		if m.Kind == journey.MoveDeparted {
			break
		}
	}
	h.leavings = append(h.leavings, left)
}

// asHandoff has no box if the transfer was between two other balai.
func (t *transfer) asHandoff() *referral.Handoff {
	if t.row != nil {
		return withoutMessages(*t.row)
	}
	return &referral.Handoff{ID: t.id, Kind: referral.Transfer, From: t.From, To: t.To, Stage: t.Stage, Reason: t.Reason, Created: t.Offered}
}

func withoutMessages(h referral.Handoff) *referral.Handoff {
	h.Summary, h.Talk, h.Actions = nil, nil, nil
	return &h
}

// stepsAndTransfers returns the entries of the steps, transfers, moves and service referrals of a case.
func (cs *Cases) stepsAndTransfers(tx domain.Tx, id domain.CaseID) (transferHistory, error) {
	rows, err := timeline.StepsTable.Rows(tx, id)
	if err != nil {
		return transferHistory{}, err
	}
	steps := make([]domain.HistoryEntry, len(rows))
	for i, row := range rows {
		steps[i] = row.HistoryEntry
	}
	transfers, services, err := transfersOf(tx, id, steps)
	if err != nil {
		return transferHistory{}, err
	}
	h := historyOfTransfers(transfers, cs.cfg.Balai)
	for _, service := range services {
		entry := TimelineEntry{At: service.Created, Handoff: withoutMessages(service)}
		h.entries = append(h.entries, placedEntry{entry, newestFirst(entry.At, string(service.ID))})
	}
	for _, s := range rows {
		s.Transfer = nil
		entry := TimelineEntry{At: s.At, Step: &s.HistoryEntry, changed: changedNames(s), isRepeat: h.repeats[s.ID]}
		h.entries = append(h.entries, placedEntry{entry, newestFirst(cmp.Or(h.stepPlaces[s.ID], s.At), s.ID)})
		if s.What == domain.WasClosed && !s.Cancelled || s.What == domain.WentBack {
			h.leavings = append(h.leavings, leaving{balai: s.Balai, at: s.At, recorded: s.At})
		}
	}
	return h, nil
}
