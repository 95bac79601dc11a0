package member

import (
	"context"
	"slices"
	"strings"

	"serasi/federation"
	"serasi/node/cluster/officer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// The names of the federation officers are not in the ledger. Each is signed by its own key, so a node
// states those that were handed in to it, and every node reads the statements of all.
const (
	officerNamesTopic = "officers"
)

var officerNamesRow = stored.Setting[[]string]{ID: "officer names"} // of Settings: signed names, as a list of lines

// officerNames returns all names that this node knows.
func (rt *FederationRuntime) officerNames() (officer.Names, error) {
	var texts []string
	err := rt.folder.Setting(officerNamesRow, &texts)
	for _, statement := range rt.gossip.Load().Statements(officerNamesTopic) {
		texts = append(texts, string(statement.Body))
	}
	return officer.FindNames(texts...), err
}

// NameOfficers takes signed names, and tells them to all balai. It skips names of keys that are not in the council,
// and those older than the known ones. The error is Invalid if one is not signed by its key.
func (m *Member) NameOfficers(ctx context.Context, by domain.Actor, signed []string) error {
	c, err := m.connected()
	if err != nil {
		return err
	}
	for _, line := range signed {
		if len(officer.FindNames(line)) == 0 {
			return domain.JoinFieldErrors(domain.FieldError{Field: "names", Words: "has a name that is not signed by its key"})
		}
	}
	council, err := m.Council()
	if err != nil {
		return err
	}
	known, err := c.officerNames()
	if err != nil {
		return err
	}
	before := known.Signed(council.Officers...)
	after := officer.FindNames(slices.Concat(before, signed)...).Signed(council.Officers...)
	if slices.Equal(before, after) {
		return nil
	}
	if err := m.record(ctx, by, "name officers"); err != nil {
		return err
	}
	if err := m.folder.SaveSetting(ctx, officerNamesRow, after); err != nil {
		return err
	}
	c.stateOfficerNames(c.gossip.Load())
	return nil
}

// stateOfficerNames spreads the names that are stored here, unless this node's statement has them already.
func (rt *FederationRuntime) stateOfficerNames(gossip *federation.Gossip) {
	var signed []string
	err := rt.folder.Setting(officerNamesRow, &signed)
	body := strings.Join(signed, "\n")
	stated := slices.ContainsFunc(gossip.Statements(officerNamesTopic), func(e federation.Statement) bool {
		return e.Owner == string(rt.id.Code) && string(e.Body) == body
	})
	if err == nil && body != "" && !stated {
		err = gossip.State(officerNamesTopic, []byte(body))
	}
	if err != nil {
		rt.log.Debug("the names of the officers are not stated yet", "err", err)
	}
}
