package record

import (
	"errors"

	"serasi/node/domain"
)

var ErrNoHandoff = domain.NotFound.Because("there is no such handoff")

// ErrLostHere is shown at the source, which can offer the case again.
var ErrLostHere = domain.Conflict.Because("the sealed file was lost with the disk of this balai: cancel, and offer again")

// ErrLostThere is shown at the destination, which waits for a file that will not come.
var ErrLostThere = domain.Conflict.Because("the sealed file was lost with the disk of the balai that sends it: ask it to cancel and to offer again")

// InWords is what people may read of an error.
func InWords(err error) string {
	if _, words := domain.Explain(err); words != "" {
		return words
	}
	return "a fault of this node; see its log"
}

// IsRefusal reports whether err is a refusal of a use case and not a fault of the
// store: to try again would change nothing.
func IsRefusal(err error) bool {
	for _, kind := range []domain.ErrorKind{domain.Conflict, domain.Frozen, domain.NotFound, domain.Invalid, domain.Unsupported} {
		if errors.Is(err, kind) {
			return true
		}
	}
	return false
}
