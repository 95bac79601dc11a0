package once

import (
	"bytes"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// Answers say what follows here from each fact.
func (*Book) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("a repeated call gets the answer of the first, for one day"),
		Handover:        room.Nothing[room.Handover]("a repeated call gets the answer of the first, for one day"),
		ClosedCase:      room.Nothing[room.ClosedCase]("a repeated call gets the answer of the first, for one day"),
		Joined:          room.Nothing[room.Joined]("an answer is about the case that was named"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("a closed account cannot repeat a call"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("an answer is kept for a day on the clock"),
		Retracted:       room.Follows(dropAnswersAbout),
	}
}

// dropAnswersAbout keeps a repeated call from showing an entry that was entered in error. The call still counts as done.
func dropAnswersAbout(tx casework.Tx, fact room.Retracted) error {
	return stored.Each(tx, table.Replays, casework.NodeOwner, "", func(id string, o Outcome) error {
		if !fact.InForce() || !bytes.Contains(o.Body, []byte(fact.Case.ID)) && !bytes.Contains(o.Body, []byte(fact.Rows[0].Key)) {
			return nil
		}
		o.Body, o.Header, o.Shown = nil, nil, true
		return tx.Put(table.Replays, casework.NodeOwner, id, o)
	})
}
