package fhir

import (
	"fmt"
	"hash/fnv"
	"sync"
	"time"

	"serasi/node/referrals/partnerintake"
)

// A sighting is a state of a referral, and since when its partner can know it.
type sighting struct {
	version string
	changed time.Time
}

// sightings give meta.lastUpdated. The register's own time of change would tell of an answer or a case that the
// partner may not hear of, and news has only a day, which may lie in the past. So a state is dated when this API
// first sees it: that is after the program's last look, so _lastUpdated misses nothing. They are kept in memory;
// after a start, the referrals that have been answered count as changed once more.
type sightings struct {
	mu   sync.Mutex
	seen map[partnerintake.ID]sighting
}

func (s *sightings) of(r partnerintake.InboundReferral, now time.Time) sighting {
	version := versionOf(r)
	s.mu.Lock()
	defer s.mu.Unlock()
	last, known := s.seen[r.ID]
	if last.version == version {
		return last
	}
	if !known && r.State == partnerintake.Sent { // all that has happened to it has a time
		if now = r.Sent; len(r.Messages) > 0 {
			now = r.Messages[len(r.Messages)-1].At
		}
	}
	if next := last.changed.Add(time.Millisecond); now.Before(next) { // within one millisecond, or a clock was set back
		now = next
	}
	s.seen[r.ID] = sighting{version, now.Truncate(time.Millisecond)}
	return s.seen[r.ID]
}

// versionOf is made of all that can change in what a partner hears. A version that counted would tell of the rest.
func versionOf(r partnerintake.InboundReferral) string {
	digest := fnv.New32a()
	fmt.Fprintln(digest, r.State, r.Veiled, r.Progress, len(r.Messages), len(r.Labels()))
	return fmt.Sprintf("%08x", digest.Sum32())
}
