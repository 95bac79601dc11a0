package oprf

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func each(list string) (all [][]byte) {
	for one := range strings.SplitSeq(list, ",") {
		all = append(all, must(hex.DecodeString(one)))
	}
	return all
}

func joined(list string) []byte { return slices.Concat(each(list)...) }

// withBlinds is NewRequest with the numbers of a test vector.
func withBlinds(inputs [][]byte, blinds []byte) (r Request, err error) {
	r.inputs = inputs
	for one := range slices.Chunk(blinds, 32) {
		scalar := suite.Group().NewScalar()
		if err := scalar.UnmarshalBinary(one); err != nil {
			return r, err
		}
		r.blinds = append(r.blinds, scalar)
	}
	return r, nil
}

// The file holds the vectors of RFC 9497 for ristretto255-SHA512 in the mode VOPRF, as cloudflare/circl ships them.
func TestTheVectorsOfRFC9497(t *testing.T) {
	var file struct {
		Seed, KeyInfo, PkSm string
		Vectors             []struct {
			Input, Blind, BlindedElement, EvaluationElement, Output string
			Proof                                                   struct{ Proof string }
		}
	}
	if err := json.Unmarshal(must(os.ReadFile("testdata/rfc9497.json")), &file); err != nil || len(file.Vectors) != 3 {
		t.Fatal(err, len(file.Vectors))
	}
	key := must(NewKey(joined(file.Seed), string(joined(file.KeyInfo))))
	same := func(what string, got, want []byte) {
		t.Helper()
		if !bytes.Equal(got, want) {
			t.Errorf("%s is %x, want %x", what, got, want)
		}
	}
	same("the public key", key.Public(), joined(file.PkSm))
	for _, v := range file.Vectors {
		request := must(withBlinds(each(v.Input), joined(v.Blind)))
		same("what is blinded", must(request.Blinded()), joined(v.BlindedElement))
		ours := must(key.Evaluate(joined(v.BlindedElement)))
		same("the evaluation", ours[:len(ours)-64], joined(v.EvaluationElement))
		for _, evaluation := range [][]byte{ours, joined(v.EvaluationElement + v.Proof.Proof)} { // a proof has a random part
			for i, output := range must(request.Finalize(key.Public(), evaluation)) {
				direct := must(key.Output(each(v.Input)[i]))
				same("the asker's output", output[:], each(v.Output)[i])
				same("the holder's output", direct[:], each(v.Output)[i])
			}
		}
	}
}

var inputs = [][]byte{[]byte("a"), []byte("b"), []byte("c"), []byte("d")}

func newKey() *Key { return must(NewKey(NewSeed(), "test")) }

func TestAnotherKeyAndBadElementsAreNoticed(t *testing.T) {
	key, request := newKey(), NewRequest(inputs, NewSeed())
	blinded := must(request.Blinded())
	if bytes.Equal(blinded[:32], must(NewRequest(inputs, NewSeed()).Blinded())[:32]) {
		t.Error("two questions for the same text look alike")
	}
	if _, err := request.Finalize(key.Public(), must(newKey().Evaluate(blinded))); !errors.Is(err, ErrUnproven) {
		t.Errorf("an evaluation with another key: %v", err)
	}
	if _, err := request.Finalize(make([]byte, 32), must(key.Evaluate(blinded))); !errors.Is(err, ErrMalformed) {
		t.Errorf("the identity as a key: %v", err)
	}
	respelt := slices.Clone(blinded)
	respelt[31] |= 0x80
	for name, bad := range map[string][]byte{
		"nothing": nil, "the identity": make([]byte, 32), "a part": blinded[:40], "too many": slices.Concat(blinded, blinded[:32]),
		"no element": bytes.Repeat([]byte{1}, 32), "a second spelling": respelt,
	} {
		if _, err := key.Evaluate(bad); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestASealOpensOnlyWithOneOfItsTexts(t *testing.T) {
	key, request := newKey(), NewRequest(inputs, NewSeed())
	sealed := must(Seal(must(request.Finalize(key.Public(), must(key.Evaluate(must(request.Blinded()))))), []byte("Ratna")))
	if len(sealed) != len(Decoy()) || bytes.Contains(sealed, []byte("Ratna")) {
		t.Errorf("the seal shows its text or its length: %q", sealed)
	}
	for _, input := range inputs {
		if text, ok := sealed.Open(must(key.Output(input))); !ok || string(text) != "Ratna" {
			t.Errorf("%s opens %q, %v", input, text, ok)
		}
	}
	mine := must(key.Output(inputs[0]))
	var onlyTheTag Output
	copy(onlyTheTag[:8], mine[:])
	for _, other := range []Output{must(key.Output([]byte("e"))), must(newKey().Output(inputs[0])), onlyTheTag} {
		if _, ok := sealed.Open(other); ok {
			t.Error("it opens without its text")
		}
	}
	for i := range sealed {
		changed := slices.Clone(sealed)
		changed[i] ^= 1
		if _, ok := changed.Open(mine); ok {
			t.Errorf("it opens with byte %d changed", i)
		}
	}
}

func FuzzWhatAnotherBalaiSends(f *testing.F) {
	key, request := newKey(), NewRequest(inputs, NewSeed())
	blinded, output := must(request.Blinded()), must(key.Output(inputs[0]))
	f.Add(blinded)
	f.Add(must(newKey().Evaluate(blinded)))
	f.Add([]byte(Decoy()))
	f.Fuzz(func(t *testing.T, b []byte) {
		if evaluation, err := key.Evaluate(b); err == nil && len(evaluation) != len(b)+64 {
			t.Errorf("%d bytes are answered with %d", len(b), len(evaluation))
		}
		if _, err := request.Finalize(key.Public(), b); err == nil {
			t.Error("an evaluation is taken that the key has not made")
		}
		if _, ok := Sealed(b).Open(output); ok {
			t.Error("a seal opens that nobody has made")
		}
	})
}
