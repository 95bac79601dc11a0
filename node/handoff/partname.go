package handoff

import (
	"serasi/node/casework"
	"serasi/replication/ledger"
)

// suffixes make the name of a part out of that of its handoff. The id of a document follows its suffix.
var suffixes = map[string]string{
	partPacket: "", partAddenda: "02", partLate: "03", partCopy: "04", partDocument: "05", partConfirmation: "06",
}

// A partName is what another node asks for.
type partName struct {
	handoff  ledger.ID
	part     string
	document casework.DocumentID
}

func parsePartName(text string) (name partName, ok bool) {
	const idDigits = 2 * len(ledger.ID{})
	if len(text) < idDigits {
		return name, false
	}
	handoff, err := ledger.ParseID(text[:idDigits])
	rest := text[idDigits:]
	suffix := rest[:min(len(rest), 2)]
	name = partName{handoff: handoff, document: casework.DocumentID(rest[len(suffix):])}
	for part, its := range suffixes {
		if its == suffix {
			name.part = part
		}
	}
	if name.part == partDocument {
		return name, err == nil && casework.IsID(string(name.document))
	}
	return name, err == nil && name.part != "" && name.document == ""
}
