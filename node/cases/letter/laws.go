package letter

import (
	"slices"
	"strings"

	"serasi/node/domain/refdata"
)

// A Law is a rule that the work rests on. Rules follow one another, so a letter
// names those of its own day.
type Law struct {
	Code       string   `json:"code" doc:"As it is cited: Permensos 7/2021"`
	Title      string   `json:"title"`
	Use        []string `json:"use,omitempty" doc:"What it is the ground of: atensi, referral, data, category, partner, register, secrecy, archive, staff"`
	From       string   `json:"from" doc:"First day it is in force, or the year where the day is not sure"`
	Until      string   `json:"until,omitempty" doc:"Last day"`
	ReplacedBy string   `json:"replacedBy,omitempty" doc:"Code of the one that followed"`
	Certainty  string   `json:"certainty" doc:"official, practice or assumed"`
}

// In reports whether l is in force on a day, 2006-01-02.
func (l Law) In(day string) bool { return l.From <= day && (l.Until == "" || day <= l.Until) }

// Laws returns all rules, those that were replaced too.
func Laws() []Law { return slices.Clone(laws()) }

// LawsFor returns the rules that are the ground of a use on a day, 2006-01-02.
func LawsFor(all []Law, use, day string) (out []Law) {
	for _, l := range all {
		if l.In(day) && slices.Contains(l.Use, use) {
			out = append(out, l)
		}
	}
	return out
}

var laws = refdata.Of("laws", func(r refdata.Row) Law {
	return Law{
		Code:       r["code"],
		Title:      r["title"],
		Use:        strings.Fields(r["use"]),
		From:       r["valid_from"],
		Until:      r["valid_until"],
		ReplacedBy: r["replaced_by"],
		Certainty:  r["certainty"],
	}
})
