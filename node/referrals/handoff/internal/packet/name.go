package packet

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// Names of the parts that are sealed. They are bound to the text and never
// change.
const (
	PartSummary = "summary"
	PartPacket  = "packet"
	PartCopy    = "copy"
	PartChanges = "changes"

	PartDocument     = "document"
	PartBundle       = "documents"
	PartArrival      = "arrival"      // it asks for nothing, and tells the sender of documents to ask for the confirmation now
	PartConfirmation = "confirmation" // it holds only counts, and is not sealed

	// Releases up to 1.0 exchanged these with 0.5 and earlier, under the suffixes 02 and 03. Stored rows still name them.
	PartAddenda = "addenda"
	PartLate    = "late"
)

// Suffixes make the name of a part out of that of its handoff. The id of a document follows its suffix,
// and so do the ids of a bundle, and the digest of the changes that the asker has.
var Suffixes = map[string]string{
	PartPacket: "", PartCopy: "04", PartDocument: "05", PartConfirmation: "06", PartChanges: "07",
	PartBundle: "08", PartArrival: "09",
}

// A Name is what another node asks for.
type Name struct {
	Handoff  ledger.ID
	Part     string
	Document domain.DocumentID
	Have     string
	Bundle   []domain.DocumentID
}

func ParseName(text string) (name Name, ok bool) {
	const idDigits = 2 * len(ledger.ID{})
	if len(text) < idDigits {
		return name, false
	}
	handoff, err := ledger.ParseID(text[:idDigits])
	rest := text[idDigits:]
	suffix := rest[:min(len(rest), 2)]
	name = Name{Handoff: handoff, Document: domain.DocumentID(rest[len(suffix):])}
	for part, its := range Suffixes {
		if its == suffix {
			name.Part = part
		}
	}
	if name.Part == PartChanges {
		name.Have, name.Document = string(name.Document), ""
		return name, err == nil && domain.IsID(name.Have)
	}
	if name.Part == PartBundle {
		name.Bundle, ok = splitIDs(string(name.Document))
		name.Document = ""
		return name, err == nil && ok
	}
	if name.Part == PartDocument {
		return name, err == nil && domain.IsID(string(name.Document))
	}
	return name, err == nil && name.Part != "" && name.Document == ""
}

// DocumentsABundle is how many ids fit into one request.
const DocumentsABundle = 28

// JoinIDs lists the documents of a bundle in its name.
func JoinIDs(ids []domain.DocumentID) string {
	var text strings.Builder
	for _, id := range ids {
		text.WriteString(string(id))
	}
	return text.String()
}

func splitIDs(text string) (ids []domain.DocumentID, ok bool) {
	const digits = 32
	for id := range slices.Chunk([]byte(text), digits) {
		if !domain.IsID(string(id)) || slices.Contains(ids, domain.DocumentID(id)) {
			return nil, false
		}
		ids = append(ids, domain.DocumentID(id))
	}
	return ids, len(ids) > 1 && len(ids) <= DocumentsABundle
}
