package upgrade

import (
	"encoding/json"
	"os"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/durable"
)

// failureFile holds the last Failure of this node.
const failureFile = "last-failure.json"

// A Failure is a release that this node tried, and that did not come up.
type Failure struct {
	Version string    `json:"version"`
	Made    time.Time `json:"made"` // of that release
	At      time.Time `json:"at"`
}

// NoteFailure stores f in the data folder of a stopped node. After its start the node tells the other members.
func NoteFailure(dir string, f Failure) error {
	text, err := json.Marshal(f)
	if err != nil {
		return err
	}
	s := shelfOf(dir)
	if err := os.MkdirAll(string(s), 0o700); err != nil {
		return err
	}
	return durable.WriteFile(s.path(failureFile), text, 0o600)
}

// loadFailure returns the zero Failure if there is none, or if the running program is that release or a later one.
func (s shelf) loadFailure(running time.Time) Failure {
	var f Failure
	text, _ := os.ReadFile(s.path(failureFile))
	if json.Unmarshal(text, &f) != nil || !f.Made.After(running) {
		return Failure{}
	}
	return f
}

// failedAt returns the members that say that a version did not come up there.
func failedAt(stocks map[domain.BalaiCode]stock, version string) (members []domain.BalaiCode) {
	for code, has := range stocks {
		if has.Failed == version {
			members = append(members, code)
		}
	}
	slices.Sort(members)
	return members
}
