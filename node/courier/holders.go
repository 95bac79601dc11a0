package courier

import (
	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// noteHolder writes down, under the case, that a balai gets something of it. So the person's wishes reach
// that balai even if the room has said nothing of its holders: by a letter, if it cannot find the thing.
// What names nobody, and so has no basis, is noted only if its message says what it gives.
func (p *Post) noteHolder(tx casework.Tx, r standing.Release, m Message) error {
	thing, id := m.Gives, string(r.Case().ID)
	if thing.Way == "" && r.Question().Basis != "" {
		thing = room.Thing{Way: p.name, Ref: m.About}
	}
	if id == "" || thing.Way == "" {
		return nil
	}
	row := string(m.To) + "/" + thing.Way + "/" + thing.Ref
	if noted, err := tx.Get(table.Holders, id, row, new(room.Holding)); noted || err != nil {
		return err
	}
	return tx.Put(table.Holders, id, row, room.Holding{Thing: thing, Holder: m.To, Since: p.courier.cfg.Clock().UTC()})
}

// Holders returns the balai that got a message of a case, one for each thing.
func Holders(tx casework.Tx, id casework.CaseID) ([]room.Holding, error) {
	return stored.Rows[room.Holding](tx, table.Holders, id)
}
