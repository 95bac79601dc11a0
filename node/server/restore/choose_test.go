package restore

import "testing"

func TestEachSituationGetsItsMethod(t *testing.T) {
	invited := func(f facts) facts {
		f.HasFile, f.HasInvitation, f.Keys = true, true, keysDrawn
		return f
	}
	for what, tt := range map[string]struct {
		facts facts
		want  method
	}{
		"a lost disk and no file":                 {facts{HasInvitation: true, Keys: keysDrawn}, newestAfterApproval},
		"a file alone":                            {facts{HasFile: true, PeersMayHaveMore: true}, fileWithItsKeys},
		"an invitation, and the file has all":     {invited(facts{}), fileBeforeApproval},
		"an invitation, and the peers have more":  {invited(facts{PeersMayHaveMore: true}), newestAfterApproval},
		"the guided command":                      {invited(facts{AlwaysAskPeers: true}), newestAfterApproval},
		"the file on purpose":                     {invited(facts{PeersMayHaveMore: true, FileOnly: true}), fileBeforeApproval},
		"the file on purpose, at a stand-in":      {invited(facts{FileOnly: true, StandsIn: true}), fileAfterApproval},
		"an earlier try that reached nobody":      {facts{HasFile: true, Keys: keysDrawn}, fileWithItsKeys},
		"the same, and the file's keys are void":  {facts{HasFile: true, Keys: keysDrawn, FileKeysRefused: true}, fileBeforeApproval},
		"an earlier try that asked the officers":  {facts{HasFile: true, Keys: keysFiled}, newestAfterApproval},
		"the file on purpose, after the approval": {facts{HasFile: true, Keys: keysApproved, FileOnly: true}, fileAfterApproval},
		"a new federation":                        {facts{HasFile: true, Founds: true, Keys: keysFiled}, fileAsFounder},
		"another federation":                      {facts{HasFile: true, JoinsAnother: true}, fileInAnotherFederation},
	} {
		if got := choose(tt.facts); got != tt.want {
			t.Errorf("%s: the method is %d, want %d", what, got, tt.want)
		}
	}
}

// factsWithAFile returns every combination of facts in which a file is restored into its own federation.
func factsWithAFile() (all []facts) {
	for keys := noNewKeys; keys <= keysApproved; keys++ {
		for bits := range 1 << 6 {
			bit := func(n int) bool { return bits>>n&1 == 1 }
			all = append(all, facts{
				HasFile: true, Keys: keys, FileOnly: bit(0), PeersMayHaveMore: bit(1), AlwaysAskPeers: bit(2),
				FileKeysRefused: bit(3), HasInvitation: bit(4), StandsIn: bit(5),
			})
		}
	}
	return all
}

func TestNoFactsLeadToVoidKeysOrUnwantedData(t *testing.T) {
	for _, f := range factsWithAFile() {
		m := choose(f)
		if f.Keys >= keysFiled && !m.usesApplication() {
			t.Errorf("%+v: the node keeps keys that an approval voids", f)
		}
		if f.Keys == noNewKeys && m.usesApplication() {
			t.Errorf("%+v: the node needs new keys, and has none", f)
		}
		if f.FileOnly && m == newestAfterApproval {
			t.Errorf("%+v: the peers' copy replaces a file that the admin has chosen", f)
		}
		canFetchMore := f.PeersMayHaveMore && f.HasInvitation && f.Keys != noNewKeys
		if canFetchMore && !f.FileOnly && m != newestAfterApproval {
			t.Errorf("%+v: later work is left at the backup peers", f)
		}
	}
}
