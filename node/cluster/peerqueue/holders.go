package peerqueue

import (
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// noteHolder writes down, under the case, that a balai gets something of it. So the person's wishes reach
// that balai even if the feature has said nothing of its holders: by a letter, if it cannot find the thing.
// What names nobody, and so has no basis, is noted only if its message says what it gives.
func (p *Post) noteHolder(tx domain.Tx, r disclosure.DisclosurePermit, m Message) error {
	thing, id := m.Gives, string(r.Case().ID)
	if thing.Way == "" && r.Question().Basis != "" {
		thing = feature.Thing{Way: p.name, Ref: m.About}
	}
	if id == "" || thing.Way == "" {
		return nil
	}
	row := string(m.To) + "/" + thing.Way + "/" + thing.Ref
	if noted, err := feature.HoldersTable.Get(tx, id, row, new(feature.Holding)); noted || err != nil {
		return err
	}
	return feature.HoldersTable.Put(tx, id, row, feature.Holding{Thing: thing, Holder: m.To, Since: p.courier.cfg.Clock().UTC()})
}

// Holders returns the balai that got a message of a case, one for each thing.
func Holders(tx domain.Tx, id domain.CaseID) ([]feature.Holding, error) {
	return feature.HoldersTable.Rows(tx, id)
}
