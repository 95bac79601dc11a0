package monitor

import (
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// Outage says why nothing reaches a balai, and whom to phone there. It uses the last examination, because a new
// one reads the database and its callers are inside transactions.
func (m *Monitor) Outage(code domain.BalaiCode) referral.Outage {
	m.mu.Lock()
	outage := m.facts.Outage(code)
	m.mu.Unlock()
	if outage.Cause != "" {
		outage.Since = outage.Since.UTC().Truncate(time.Second)
		outage.Phone = m.Folder.Names.Of(code).Phone
	}
	return outage
}

// Majority returns a function that tells what the last examination found of the majority. It never waits.
func Majority(m *Monitor) func() health.MajorityNotice {
	return func() health.MajorityNotice {
		if notice := m.majority.Load(); notice != nil {
			return *notice
		}
		return health.MajorityNotice{}
	}
}

// NoMajority is Majority for the pages, which do not know package health.
func NoMajority(m *Monitor) func() (words string, isOffline bool) {
	return func() (string, bool) {
		notice := Majority(m)()
		return notice.Words, notice.IsOffline
	}
}
