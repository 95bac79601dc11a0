package architecture_test

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// givesNothing are the features that ask about a balai or a partner, and leave nothing there that a wish could concern.
var givesNothing = map[string]string{
	"caseload":   "only asks whether there is a consent",
	"directory":  "a question for a place names nobody, and has no id of the case",
	"letter":     "the record of a handover lies in the file",
	"medicines":  "the travel sheet goes to the destination of a transfer, which package handoff lists",
	"tasklist":   "only asks whether the person has said stop",
	"datarights": "tells of what the others have given",
}

// Whoever got something of a person must hear when they withdraw, are corrected or are erased.
func TestWhoeverGivesSaysWhoHolds(t *testing.T) {
	gives, asked, registered := map[string]bool{}, map[string]bool{}, typed(t).registeredFeatures()
	typed(t).eachUse(func(used types.Object, in string, _ ast.Decl) {
		feature := typed(t).featureOf(in)
		fn, isFunc := used.(*types.Func)
		if isFunc && feature != "disclosure" && slices.Contains([]string{"Balai", "Partner", "Office", "Custodian"},
			strings.TrimPrefix(fn.FullName(), "serasi/node/domain/disclosure.")) {
			gives[feature] = true
		}
		setsShares := used.Name() == "Shares" && strings.HasSuffix(in, ".Hooks")
		if setsShares && registered[feature] != nil {
			asked[feature] = true
		}
	})
	for feature := range gives {
		if asked[feature] == (givesNothing[feature] != "") {
			t.Errorf("%s takes a release for a balai or a partner: set Shares in its Hooks, or say here why it leaves nothing", feature)
		}
	}
	for feature := range givesNothing {
		if !gives[feature] {
			t.Errorf("%s needs its excuse no more", feature)
		}
	}
}

// One sentence for all events hides the event that a feature has forgotten.
func TestOnlyFeaturesWithoutPersonalDataAnswerAllEventsAtOnce(t *testing.T) {
	wantCallersListed(t, map[string]string{"serasi/node/platform/feature.IgnoreAll": "impersonal"}, "testdata/impersonal.txt")
}
