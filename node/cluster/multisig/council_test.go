package multisig_test

import (
	"bytes"
	"crypto/ed25519"
	"testing"

	"serasi/node/cluster/multisig"
)

func TestOnlyKOfficersOfTodayDecide(t *testing.T) {
	by := func(n byte, text multisig.Text) multisig.Approval {
		return text.Sign(ed25519.NewKeyFromSeed(bytes.Repeat([]byte{n}, ed25519.SeedSize)))
	}
	c := multisig.Council{Federation: "f1", K: 2}
	text := c.Text("release", "version 2")
	first, second, removed := by(1, text), by(2, text), by(4, text)
	c.Officers = []string{first.Officer, second.Officer, by(3, text).Officer, first.Officer}
	if !c.Decided("release", "version 2", []multisig.Approval{removed, second, first}) {
		t.Error("two officers do not decide")
	}
	for name, other := range map[string]multisig.Approval{
		"the same officer":     first,
		"a removed officer":    removed,
		"another text":         by(2, c.Text("release", "version 3")),
		"another purpose":      by(2, c.Text("withdrawal", "version 2")),
		"another federation":   by(2, multisig.Text{Federation: "f2", Purpose: "release", Body: "version 2"}),
		"another cut":          by(2, c.Text("releasev", "ersion 2")),
		"a borrowed signature": {Officer: second.Officer, Signature: first.Signature},
		"no signature":         {Officer: second.Officer, Signature: "zz"},
	} {
		if c.Decided("release", "version 2", []multisig.Approval{first, other}) {
			t.Errorf("%s counts", name)
		}
	}
	if (multisig.Council{}).Decided("release", "", nil) {
		t.Error("nobody decides for a federation that is not known")
	}
}
