// Package oprf implements private matching of texts between two balai with an oblivious pseudorandom function,
// the VOPRF of RFC 9497 with ristretto255 and SHA-512. One balai learns what the other's key makes of its texts,
// without showing the texts or learning the key. With the results it seals a few words that open only for
// whoever has one of the same texts.
//
// Whoever has the key can try guesses against what was sealed. That is the limit of the mathematics,
// and deploy/guide/reference/threat-model.md says what the rules do about it.
package oprf

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/cloudflare/circl/group"
	"github.com/cloudflare/circl/oprf"    //nolint:staticcheck // not post-quantum, but all balai must use the same function
	"github.com/cloudflare/circl/zk/dleq" //nolint:staticcheck // the proof of that function
)

const (
	// SeedSize is the length of the random bytes from which a Key or a Request is made.
	SeedSize = 32
	// Inputs is how many texts are asked at once, always, so that no size tells how many are known.
	Inputs = 4

	elementSize = 32
	proofSize   = 64
)

// The faults of what another balai sent.
var (
	ErrMalformed = errors.New("blind: these bytes are not what the protocol sends")
	ErrUnproven  = errors.New("blind: the evaluation was not made with that key")
)

var suite = oprf.SuiteRistretto255

// An Output is what a key makes of one text.
type Output [64]byte

// A Key is the secret of the balai that is asked. It may be used concurrently.
type Key struct {
	server oprf.VerifiableServer
	public []byte
}

// NewKey derives a key from a seed, and from a text that says what it is for.
func NewKey(seed []byte, purpose string) (*Key, error) {
	private, err := oprf.DeriveKey(suite, oprf.VerifiableMode, seed, []byte(purpose))
	if err != nil {
		return nil, fmt.Errorf("blind: %w", err)
	}
	public, err := private.Public().MarshalBinary() // circl fills that in at its first use, without a lock
	return &Key{oprf.NewVerifiableServer(suite, private), public}, err
}

// Public is what askers hold each evaluation against.
func (k *Key) Public() []byte { return slices.Clone(k.public) }

// Output is what an asker gets for a text.
func (k *Key) Output(input []byte) (out Output, err error) {
	full, err := k.server.FullEvaluate(input)
	copy(out[:], full)
	return out, err
}

// Evaluate answers Request.Blinded, with a proof. The error is ErrMalformed.
func (k *Key) Evaluate(blinded []byte) ([]byte, error) {
	elements, err := parseElements(blinded)
	if err != nil {
		return nil, err
	}
	evaluation, err := k.server.Evaluate(&oprf.EvaluationRequest{Elements: elements})
	if err != nil {
		return nil, err
	}
	proof, err := evaluation.Proof.MarshalBinary()
	return append(encode(evaluation.Elements...), proof...), err
}

// A Request is the asker's half: texts, and the random numbers that hide them.
type Request struct {
	inputs [][]byte
	blinds []oprf.Blind
}

// NewRequest hides texts by a seed that is random and used for no other. The same two give the same
// request, so only they need be stored while an evaluation is under way.
func NewRequest(inputs [][]byte, seed []byte) Request {
	r := Request{inputs: inputs}
	for i := range inputs {
		r.blinds = append(r.blinds, suite.Group().HashToScalar(append(slices.Clone(seed), byte(i)), []byte("SERASI blinds v1")))
	}
	return r
}

// Blinded is what is sent. It tells nothing of the texts, whatever its reader can compute.
func (r Request) Blinded() ([]byte, error) {
	// The mode is hashed with each text, and circl has no verifiable client without a key. Blinding uses none.
	client, err := clientOf(encode(suite.Group().Generator()))
	if err != nil {
		return nil, err
	}
	_, request, err := client.DeterministicBlind(r.inputs, r.blinds)
	if err != nil {
		return nil, fmt.Errorf("blind: %w", err)
	}
	return encode(request.Elements...), nil
}

// Finalize checks that an evaluation was made with the key that public names, and returns an output
// for each text. The error is ErrMalformed or ErrUnproven.
func (r Request) Finalize(public, evaluation []byte) ([]Output, error) {
	size := len(r.inputs) * elementSize
	if len(evaluation) != size+proofSize {
		return nil, ErrMalformed
	}
	e := oprf.Evaluation{Proof: new(dleq.Proof)}
	client, err := clientOf(public)
	if err == nil {
		e.Elements, err = parseElements(evaluation[:size])
	}
	if err != nil || e.Proof.UnmarshalBinary(suite.Group(), evaluation[size:]) != nil {
		return nil, ErrMalformed
	}
	kept, _, err := client.DeterministicBlind(r.inputs, r.blinds)
	if err != nil {
		return nil, fmt.Errorf("blind: %w", err)
	}
	full, err := client.Finalize(kept, &e)
	if err != nil {
		return nil, ErrUnproven
	}
	outputs := make([]Output, len(full))
	for i := range full {
		outputs[i] = Output(full[i])
	}
	return outputs, nil
}

func clientOf(public []byte) (oprf.VerifiableClient, error) {
	var key oprf.PublicKey
	if len(public) != elementSize || key.UnmarshalBinary(suite, public) != nil { // it refuses the identity, at which the next call panics
		return oprf.VerifiableClient{}, ErrMalformed
	}
	return oprf.NewVerifiableClient(suite, &key), nil
}

// parseElements refuses the identity and any second spelling of an element, as the RFC asks. The server of circl checks neither.
func parseElements(b []byte) (list []group.Element, err error) {
	if len(b) == 0 || len(b)%elementSize != 0 || len(b) > Inputs*elementSize {
		return nil, ErrMalformed
	}
	for one := range slices.Chunk(b, elementSize) {
		e := suite.Group().NewElement()
		if e.UnmarshalBinary(one) != nil || e.IsIdentity() || !bytes.Equal(encode(e), one) {
			return nil, ErrMalformed
		}
		list = append(list, e)
	}
	return list, nil
}

func encode(list ...group.Element) (b []byte) {
	for _, e := range list {
		one, _ := e.MarshalBinaryCompress() // every element of ristretto255 has an encoding
		b = append(b, one...)
	}
	return b
}
