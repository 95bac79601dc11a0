package health

import (
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// refindTime is how long after a start the node may take to find a fault again, because many facts come late.
const refindTime = 5 * time.Minute

// durableChecks find faults of what is stored, which last however long the server is off. Any other fault keeps its age
// only through a short stop.
var durableChecks = slices.Concat(diskChecks, workChecks, keepingChecks, releaseChecks)

func isDurable(code string) bool {
	return slices.ContainsFunc(durableChecks, func(k check) bool { return k.code == code })
}

func (x *fault) onsetName() string { return x.check.code + "/" + string(x.about) }

// recordOnset records when each fault began, and forgets those that are gone.
func (h *History) recordOnset(all []*fault, now time.Time) {
	h.recallOnsets(now)
	seen, stored := map[key]time.Time{}, map[string]time.Time{}
	for _, x := range all {
		k, name := key{subject{x.check.code, x.about}, x.repeats}, x.onsetName()
		seen[k] = earliest(h.since[k], now)
		x.since = earliest(h.Evidence.Onsets[name], seen[k])
		// Every node has faults of connections for some seconds after its start, so those must last again before they are reported.
		x.shown = seen[k]
		if isDurable(x.check.code) {
			x.shown = x.since
		}
		stored[name] = x.since
		delete(h.unrefound, name)
	}
	maps.Copy(stored, h.unrefound)
	h.since, h.Evidence.Onsets = seen, stored
}

// recallOnsets keeps the onsets from before the start for a while.
func (h *History) recallOnsets(now time.Time) {
	if h.began.IsZero() {
		h.began = now
		wasLongOff := h.LastRan.IsZero() || domain.Elapsed(now, h.LastRan) > longestGap
		h.unrefound = maps.Clone(h.Evidence.Onsets)
		maps.DeleteFunc(h.unrefound, func(name string, _ time.Time) bool {
			code, _, _ := strings.Cut(name, "/")
			return wasLongOff && !isDurable(code)
		})
		h.Evidence.Onsets = maps.Clone(h.unrefound)
	}
	if domain.Elapsed(now, h.began) <= refindTime {
		return
	}
	for name := range h.unrefound {
		delete(h.Evidence.Onsets, name)
	}
	h.unrefound = nil
}
