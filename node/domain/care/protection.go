package care

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A ProtectionEntry is about a warning or a ban on contact from another case of the person, or about a warning of a
// partner. Entries are only added.
type ProtectionEntry struct {
	Warning string `json:"warning,omitempty"` // a partner's, or one that came with a handoff and did not fit into Case.Alert
	Source  string `json:"source,omitempty"`  // the name of that partner

	Ends []string `json:"ends,omitempty"` // the keys of warnings or bans that hold no longer
	Why  string   `json:"why,omitempty"`
}

var ProtectionsTable = stored.Table[Record[ProtectionEntry]]{Name: table.Protections}

// Check returns what is wrong with e.
func (e ProtectionEntry) Check() []domain.FieldError {
	var f domain.Checker
	f.Text("warning", e.Warning, domain.MaxValue)
	f.Text("source", e.Source, domain.MaxValue)
	f.Text("why", e.Why, domain.MaxValue)
	for _, key := range e.Ends {
		f.NeedID("ends", key)
	}
	return f
}

// InWords says e in Indonesian.
func (e ProtectionEntry) InWords() string {
	if e.Source != "" {
		return "Harus segera diketahui, menurut " + e.Source + ": " + e.Warning
	}
	if e.Warning != "" {
		return "Harus segera diketahui: " + e.Warning
	}
	return joined("Peringatan atau larangan kontak dari kasus lain diakhiri", e.Why)
}

// AllergyItems splits a list of allergies at commas and semicolons.
func AllergyItems(list string) (items []string) {
	for item := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' || r == ';' }) {
		if trimmed := strings.TrimSpace(item); trimmed != "" {
			items = append(items, trimmed)
		}
	}
	return items
}

// MergeAllergies adds to a list the items of another that it lacks.
func MergeAllergies(list, other string) string {
	if list == "" {
		return other
	}
	for _, item := range AllergyItems(other) {
		if !slices.ContainsFunc(AllergyItems(list), func(have string) bool { return strings.EqualFold(have, item) }) {
			list += ", " + item
		}
	}
	return list
}
