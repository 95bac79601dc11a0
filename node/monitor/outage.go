package monitor

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// Outage says why nothing reaches a balai, and whom to phone there. It uses the last examination, because a new
// one reads the database and its callers are inside transactions.
func (m *Monitor) Outage(code casework.BalaiCode) referral.Outage {
	m.mu.Lock()
	outage := m.facts.Outage(code)
	m.mu.Unlock()
	if outage.Cause != "" {
		outage.Since = outage.Since.UTC().Truncate(time.Second)
		outage.Phone = m.Folder.Names.Of(code).Phone
	}
	return outage
}
