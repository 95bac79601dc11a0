package upgrade

import (
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"serasi/node/cluster/multisig"
)

// Whatever list a member sends, only what the officers signed counts, and hearing it again changes nothing.
func FuzzList(f *testing.F) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	c := multisig.Council{Federation: "f", K: 1, Officers: []string{multisig.Text{}.Sign(key).Officer}}
	text := fmt.Sprintf("SERASI release 1\nversion v1\ncommit %040d\nmade 2026-01-01T00:00:00Z\ngo go1\nbuild a/b 1 %064[1]d %064[1]d\n", 0)
	signed := entry{Text: text, Approvals: []multisig.Approval{c.Text(ForRelease(c), text).Sign(key)}}
	withdrawn := entry{Text: text, Withdrawals: []multisig.Approval{c.Text(ForWithdrawal, text).Sign(key)}}
	for _, l := range []list{{signed}, {withdrawn, signed}, {{Text: text + "also more\n", Approvals: signed.Approvals}}} {
		sent, _ := json.Marshal(l)
		f.Add(sent)
	}
	if len(merged(c, nil, list{signed})) != 1 {
		f.Fatal("the release of the officer does not count")
	}
	f.Fuzz(func(t *testing.T, sent []byte) {
		var theirs list
		if json.Unmarshal(sent, &theirs) != nil {
			return
		}
		l := merged(c, nil, theirs)
		if len(l) > 1 || len(l) == 1 && l[0].Text != text || !reflect.DeepEqual(l, merged(c, nil, slices.Concat(theirs, l))) {
			t.Errorf("%+v", l)
		}
	})
}
