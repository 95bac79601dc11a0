// Package danger defines the safeguarding risks of a person who is in danger, or is a danger to others.
//
// A [Sign] is one reason to think so: an answer that its form calls dangerous, or a serious incident. All
// signs that nobody has lowered are the one [Mark] on the person. Signs are read from the answers
// themselves, so those that an earlier release stored or sent count too. An [Entry] keeps what no
// answer tells.
package danger

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

// Kind says what is feared. The words are stored, travel, and stand in forms: add, never rename.
type Kind string

// The kinds.
const (
	SuicidePlan     Kind = "suicide plan"
	SuicideAttempt  Kind = "suicide attempt"
	SuicideThoughts Kind = "suicidal thoughts"
	Medical         Kind = "medical"
	Threat          Kind = "threat"
	Violence        Kind = "violence"
	Harm            Kind = "harm"
	Protection      Kind = "protection"
	Incident        Kind = "incident"
	Other           Kind = "other"
)

// Kinds lists the kinds, the gravest first.
var Kinds = []Kind{SuicidePlan, SuicideAttempt, SuicideThoughts, Medical, Threat, Violence, Harm, Protection, Incident, Other}

// What to do. Several kinds share one advice, so that it tells a driver no diagnosis.
var (
	stayClose = domain.Label{ID: "Jangan ditinggal sendiri.", EN: "Do not leave them alone."}
	shield    = domain.Label{ID: "Jangan beri tahu siapa pun di mana PM berada.", EN: "Tell nobody where they are."}
	getHelp   = domain.Label{ID: "Awasi terus, dan telepon 119 bila memburuk.", EN: "Keep watch, and call 119 if it gets worse."}
	keepWatch = domain.Label{ID: "Awasi dengan saksama.", EN: "Watch them closely."}
)

var wordings = map[Kind]struct{ name, advice domain.Label }{
	SuicidePlan:     {domain.Label{ID: "punya rencana bunuh diri", EN: "has a plan for suicide"}, stayClose},
	SuicideAttempt:  {domain.Label{ID: "pernah mencoba bunuh diri", EN: "has attempted suicide"}, stayClose},
	SuicideThoughts: {domain.Label{ID: "berpikir untuk bunuh diri atau menyakiti diri", EN: "thinks of suicide or self-harm"}, stayClose},
	Medical:         {domain.Label{ID: "gawat secara medis", EN: "medical emergency"}, getHelp},
	Threat:          {domain.Label{ID: "keselamatannya terancam", EN: "under immediate threat"}, shield},
	Violence:        {domain.Label{ID: "ada tanda kekerasan", EN: "signs of violence"}, shield},
	Harm:            {domain.Label{ID: "bisa menyakiti diri atau orang lain", EN: "may hurt themselves or others"}, stayClose},
	Protection:      {domain.Label{ID: "perlu perlindungan", EN: "needs protection"}, shield},
	Incident:        {domain.Label{ID: "ada kejadian serius", EN: "a serious incident"}, keepWatch},
	Other:           {domain.Label{ID: "perlu penjagaan khusus", EN: "needs special care"}, keepWatch},
}

// Known returns k, or Other for a kind of a later release.
func (k Kind) Known() Kind {
	if slices.Contains(Kinds, k) {
		return k
	}
	return Other
}

// Name says k of a person, in small letters.
func (k Kind) Name() domain.Label { return wordings[k.Known()].name }

// Sorted returns each of some kinds once, the gravest first.
func Sorted(kinds []Kind) (out []Kind) {
	for _, k := range Kinds {
		if slices.ContainsFunc(kinds, func(has Kind) bool { return has.Known() == k }) {
			out = append(out, k)
		}
	}
	return out
}

// Names says what is feared, as one phrase.
func Names(kinds []Kind, l domain.Language) string {
	var names []string
	for _, k := range Sorted(kinds) {
		names = append(names, k.Name().In(l))
	}
	return strings.Join(names, ", ")
}

// Advice says what to do, in sentences that do not say why.
func Advice(kinds []Kind, l domain.Language) string {
	var all []string
	for _, k := range Sorted(kinds) {
		advice := wordings[k].advice
		if !slices.Contains(all, advice.In(l)) && (advice != keepWatch || all == nil) {
			all = append(all, advice.In(l))
		}
	}
	return strings.Join(all, " ")
}
