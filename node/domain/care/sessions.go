package care

import (
	"cmp"
	"slices"

	"serasi/node/domain"
)

// Given counts the services for a goal, at whichever balai, and reports whether one is of today.
func Given(services []Record[Service], goal ID, today domain.Day) (n int, ofToday bool) {
	for _, r := range services {
		if r.Data.Goal == goal {
			n, ofToday = n+1, ofToday || r.Data.Day == today
		}
	}
	return n, ofToday
}

// NewestServices returns a copy that is sorted by the day of each service, the newest first.
func NewestServices(services []Record[Service]) []Record[Service] {
	return slices.SortedFunc(slices.Values(services), func(a, b Record[Service]) int {
		return cmp.Or(cmp.Compare(b.Data.Day, a.Data.Day), b.Written.Compare(a.Written), cmp.Compare(a.ID, b.ID))
	})
}
