package member

import (
	"encoding/json"
	"errors"
	"fmt"

	"serasi/node/casework"
	"serasi/node/health"
)

// TellHealth signs how this node is, and has gossip spread it.
func (c *Connection) TellHealth(s health.Statement) error {
	gossip := c.gossip.Load()
	if gossip == nil {
		return errors.New("gossip has not started")
	}
	body, err := json.Marshal(s)
	if err != nil {
		return fmt.Errorf("write the statement of health: %w", err)
	}
	return gossip.State(healthTopic, body)
}

// healthOfOthers returns what each member last signed about its health. What cannot be
// read counts as not said.
func (c *Connection) healthOfOthers() map[string]*health.Statement {
	all := map[string]*health.Statement{}
	if gossip := c.gossip.Load(); gossip != nil {
		for _, e := range gossip.Statements(healthTopic) {
			if s, err := health.ReadStatement(e.Body); err == nil {
				all[e.Owner] = &s
			}
		}
	}
	return all
}

// addCarrying adds who carries for this node, and for whom it carries.
func (c *Connection) addCarrying(a *health.Address) {
	a.Closed, a.Carriers, a.Declined = c.closed(), balaiCodes(c.port.Carriers()), balaiCodes(c.port.Declined())
	a.Carries = !a.Closed && c.way.offer.Load().Lines
	for _, l := range c.port.Loads() {
		a.Carried = append(a.Carried, health.Carried{Balai: casework.BalaiCode(l.ID), Line: l.Line, Bytes: l.Bytes, Spent: l.Spent})
	}
}

func balaiCodes(ids []string) (codes []casework.BalaiCode) {
	for _, id := range ids {
		codes = append(codes, casework.BalaiCode(id))
	}
	return codes
}
