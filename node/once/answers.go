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
	answers := room.NothingFollows("an answer that was given stays as it was given")
	answers.Retracted = room.Follows(dropAnswersAbout)
	return answers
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
