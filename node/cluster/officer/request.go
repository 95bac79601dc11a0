package officer

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
)

// A Request asks officers for one decision. It has motions for the ledger or texts outside it, never both.
// There are several only where one command decides many things of one kind, such as the cases of a lost balai.
type Request struct {
	Motions []membership.Motion `json:"motions,omitempty"`
	Texts   []multisig.Text     `json:"texts,omitempty"`
	File    []byte              `json:"file,omitempty"` // of a circular, whose text has the checksum

	Council multisig.Council `json:"council,omitzero"` // who decides today, as the server claims
	Names   []string         `json:"names,omitempty"`  // see Name.Signed
}

// An Answer is one officer's approval. It repeats the request, so that any server can take it.
type Answer struct {
	Request    Request  `json:"request"`
	Officer    string   `json:"officer"`        // the public key, in hex
	Signatures []string `json:"signatures"`     // in hex, one for each motion or text
	Name       string   `json:"name,omitempty"` // see Name.Signed
}

// messages returns all that an officer signs for r.
func (r Request) messages() (all [][]byte) {
	for _, m := range r.Motions {
		all = append(all, m.Bytes)
	}
	for _, t := range r.Texts {
		all = append(all, t.Bytes())
	}
	return all
}

// Fingerprint is what the officer compares by phone. For an admission the newcomer reads it out.
func (r Request) Fingerprint() string {
	if len(r.Motions) == 1 {
		return printable(r.Motions[0].Fingerprint())
	}
	if len(r.Texts) == 1 && r.Texts[0].Purpose == multisig.ForCircular {
		// Its page shows the id of a circular, which is the first eight groups.
		return membership.Fingerprint(sha256.Sum256([]byte(r.Texts[0].Body)))[:8*len("0000-")-1]
	}
	var digests []byte
	for _, message := range r.messages() {
		digest := sha256.Sum256(message)
		digests = append(digests, digest[:]...)
	}
	return membership.Fingerprint(sha256.Sum256(digests))
}

// Answer signs a request. It signs nothing that Describe cannot put into words.
func (o Key) Answer(r Request) (Answer, error) {
	if _, err := r.Describe("en"); err != nil {
		return Answer{}, err
	}
	answer := Answer{Request: r, Officer: hex.EncodeToString(o.Public())}
	for _, message := range r.messages() {
		_, signature := o.Sign(message)
		answer.Signatures = append(answer.Signatures, signature)
	}
	return answer, nil
}

// verify checks that the key in a has signed all of the request. Whether that key is an officer's is for the node to say.
func (a Answer) verify() error {
	if _, err := a.Request.Describe("en"); err != nil {
		return err
	}
	messages := a.Request.messages()
	key, err := hex.DecodeString(a.Officer)
	if err != nil || len(key) != ed25519.PublicKeySize || len(a.Signatures) != len(messages) {
		return errDamaged
	}
	for i, message := range messages {
		signature, err := hex.DecodeString(a.Signatures[i])
		if err != nil || !ed25519.Verify(key, message, signature) {
			return errDamaged
		}
	}
	return nil
}

var errDamaged = domain.Invalid.Because("the text was cut or changed on its way; have it sent again, as a file")

// MotionSignature returns the signature on the request's motion number i.
func (a Answer) MotionSignature(i int) membership.Signature {
	return membership.Signature{Officer: keyID(a.Officer), Signature: a.Signatures[i]}
}

// TextApproval returns the signature on the request's text number i.
func (a Answer) TextApproval(i int) multisig.Approval {
	return multisig.Approval{Officer: a.Officer, Signature: a.Signatures[i]}
}

// Names returns the names in the request, and that of the officer who answered.
func (a Answer) Names() Names {
	return FindNames(append(slices.Clone(a.Request.Names), a.Name)...)
}

// Signer shows who answered.
func (a Answer) Signer() string { return a.Names().Label(a.Officer) }
