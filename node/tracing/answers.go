package tracing

import (
	"serasi/node/casework"
	"serasi/node/room"
)

// Answers say what follows here from each fact. Secrecy and a restriction are no facts: Tidy follows those.
func (s *Service) Answers() room.Answers {
	return room.Answers{
		Death: room.Follows(s.afterDeath),
		Handover: room.Follows(func(tx casework.Tx, h room.Handover) error {
			return s.endOfCase(tx, h.Case.ID, func(Matter) bool { return true })
		}),
		ClosedCase: room.Follows(func(tx casework.Tx, c room.ClosedCase) error { // a reunion is often written down after it
			return s.endOfCase(tx, c.Case.ID, func(m Matter) bool { return !m.IsContact() })
		}),
		Joined:          room.Nothing[room.Joined]("each case keeps its own, and Tidy asks how the joined person stands"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("waits gives a matter to the chiefs when its lead has left"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("its terms count all days"),
		Retracted:       room.Nothing[room.Retracted]("what it offers for matching is read again when a claim goes"),
	}
}

// afterDeath ends the search for the living. Colleagues who are in contact can still tell the family, and a new
// question or notice may look for the next of kin.
func (s *Service) afterDeath(tx casework.Tx, d room.Death) error {
	return s.endOfCase(tx, d.Case.ID, func(m Matter) bool {
		return d.Case.Died != "" && !m.IsContact() && !m.Since.After(d.Noted)
	})
}
