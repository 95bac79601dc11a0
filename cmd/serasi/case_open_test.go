package main

import (
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
)

func TestANoteIsSuggestedOnlyToWhoMayWriteIt(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK")
	const everything = "(?s).+"
	for login, isSuggested := range map[string]bool{"worker": true, "head": false} {
		said := terminalAt(t, c, "SRK", login)("case open --name Rekaan --urgency normal --basis consent", everything)
		if strings.Contains(said, "case note") != isSuggested {
			t.Errorf("the %s is told: %s", login, said)
		}
	}
}
