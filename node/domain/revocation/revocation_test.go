package revocation_test

import (
	"crypto/ed25519"
	"encoding/json"
	"os"
	"testing"
	"time"

	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

var signer = revocation.Signer{Origin: "SRK", Incarnation: "1", Key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))}

func example() revocation.Record {
	e := revocation.Effect{Table: table.Consents, Owner: "case", ID: "consent", Says: revocation.Ended}
	return signer.Sign(revocation.Record{Effect: e, N: 3, Kind: table.Withdrawal, Nonce: "n"}, time.UnixMilli(1_800_000_000_000))
}

func TestAChangedRecordHasAnotherNameAndNoValidSignature(t *testing.T) {
	for what, change := range map[string]func(*revocation.Record){
		"kind":        func(r *revocation.Record) { r.Kind = table.Erasure },
		"table":       func(r *revocation.Record) { r.Table = table.Limits },
		"owner":       func(r *revocation.Record) { r.Owner = "other" },
		"id":          func(r *revocation.Record) { r.ID = "" },
		"boundary":    func(r *revocation.Record) { r.Owner, r.ID = "casec", "onsent" },
		"says":        func(r *revocation.Record) { r.Says = "" },
		"count":       func(r *revocation.Record) { r.N++ },
		"nonce":       func(r *revocation.Record) { r.Nonce = "m" },
		"origin":      func(r *revocation.Record) { r.Signature.Origin = "MGL" },
		"incarnation": func(r *revocation.Record) { r.Signature.Incarnation = "2" },
		"time":        func(r *revocation.Record) { r.Signature.At++ },
		"key":         func(r *revocation.Record) { r.Signature.Key = "AAAA" },
		"format":      func(r *revocation.Record) { r.Signature.Format++ },
	} {
		r := example()
		change(&r)
		contentChanged := r.Signature == example().Signature
		if renamed := r.Name() != example().Name(); r.Verify() || renamed != contentChanged {
			t.Errorf("with another %s it verifies: %t, and has another name: %t", what, r.Verify(), renamed)
		}
	}
}

func TestRulesMustFitTheDeclarations(t *testing.T) {
	rule := revocation.Rule{Table: "loans"}
	for what, tt := range map[string]struct {
		revokes table.Revocation
		rules   revocation.Rules
		ok      bool
	}{
		"silent":            {},
		"revokes nothing":   {revokes: table.NoRevocation, ok: true},
		"a rule in vain":    {revokes: table.NoRevocation, rules: revocation.Rules{rule}},
		"without its rule":  {revokes: table.Withdrawal},
		"with its rule":     {revokes: table.Withdrawal, rules: revocation.Rules{rule}, ok: true},
		"with another, too": {revokes: table.Withdrawal, rules: revocation.Rules{rule, rule}},
	} {
		err := tt.rules.Check([]table.Table{{Name: "loans", Holds: table.TheCase, Revokes: tt.revokes}})
		if (err == nil) != tt.ok {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func FuzzRecord(f *testing.F) {
	golden, err := os.ReadFile("testdata/record-2.json")
	var stored revocation.Record
	if err != nil || json.Unmarshal(golden, &stored) != nil || stored != example() || !stored.Verify() {
		today, _ := json.Marshal(example())
		f.Fatalf("%v; today it is %s", err, today)
	}
	f.Add(golden)
	f.Fuzz(func(t *testing.T, text []byte) {
		var r revocation.Record
		if json.Unmarshal(text, &r) == nil && r.Verify() && signer.Made(r.Signature) && r.Name() != stored.Name() {
			t.Errorf("%+v was forged", r)
		}
	})
}
