package documents

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
)

// largestBundle is in bytes of content. No document of a bundle can be opened before all have come.
const largestBundle = 1 << 20

// A download is the documents of one case whose contents travel in one envelope, one after the other.
// Several are a bundle, which costs one round trip and one commit at each end.
type download []domain.DocumentID

// errNoBundle means that the documents must be asked for one by one, to learn which of them cannot come.
// Release 1.1 sends no bundles.
var errNoBundle = errors.New("handoff: the sender has no such bundle")

func downloadNamed(name packet.Name) download {
	if name.Part == packet.PartBundle {
		return name.Bundle
	}
	return download{name.Document}
}

// downloadInFile returns what the file of a request holds, at either end. It is empty if that is not known.
func downloadInFile(a fetch.Request) download {
	if a.Current != "" {
		return download{a.Current}
	}
	return a.Bundle
}

// noteInFile is the reverse of downloadInFile.
func (d download) noteInFile(a *fetch.Request) {
	a.Current, a.Bundle = "", nil
	if d.isBundle() {
		a.Bundle = d
	} else if len(d) > 0 {
		a.Current = d[0]
	}
}

func (d download) isBundle() bool { return len(d) > 1 }

func (d download) part() string {
	if d.isBundle() {
		return packet.PartBundle
	}
	return packet.PartDocument
}

// name is what the sender is asked for.
func (d download) name(h domain.HandoffID) string {
	return string(h) + packet.Suffixes[d.part()] + packet.JoinIDs(d)
}

// address binds an envelope to these documents, in this order.
func (d download) address() string { return d.part() + " " + packet.JoinIDs(d) }

// isStartOf reports whether docs begin with the documents of d.
func (d download) isStartOf(docs []domain.Document) bool {
	return len(d) > 0 && len(d) <= len(docs) && slices.Equal(d, packet.IdsOf(docs[:len(d)]))
}
