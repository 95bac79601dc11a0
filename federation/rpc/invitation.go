package rpc

import (
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"serasi/federation/link"
)

const (
	invitationPrefix  = "serasi-inv-"
	invitationVersion = 1
	withRelays        = 2 // the version of one that names relays; earlier releases do not read it
	withStandIn       = 3 // the version of one that has a StandIn, and no relays
	maxRelays         = 3
	invitationCheck   = 4 // bytes of SHA-256 that detect a typo
	maxEndpoints      = 8
	maxInvitation     = 1800 // characters
)

// An Invitation is the right to ask to join, handed over on paper, by message
// or on a stick. It holds a secret: whoever has it can use it once, for one
// balai code, until it expires. It never prints its secret.
type Invitation struct {
	Federation [32]byte  // id of the federation, which is the hash of its genesis
	Inviter    string    // balai code of the inviter
	Endpoints  []string  // host:port of the inviter, 1 to 8
	Pin        link.Key  // key that the inviter must prove
	Seed       [16]byte  // secret that the one-time key grows from
	Code       string    // balai code of the newcomer
	Expires    time.Time // to the minute
	Relays     []Relay   // through which the inviter can be reached, 0 to 3
	StandIn    *StandIn  // nil, unless the inviter dials the newcomer
	Ledger     uint16    // ledger version that the newcomer must know. Unless it is 0, releases up to 0.6 cannot use the invitation
}

// A Relay is a member that connects a newcomer to its inviter.
type Relay struct {
	Code, Addr string
	Pin        link.Key
}

// NewSeed draws the secret of an invitation.
func NewSeed() (seed [16]byte) {
	_, _ = rand.Read(seed[:]) // never fails, says crypto/rand
	return seed
}

// String keeps the secret out of logs.
func (i Invitation) String() string { return "invitation of " + i.Code + " by " + i.Inviter }

// GoString is String, for %#v.
func (i Invitation) GoString() string { return i.String() }

// Check returns all that is wrong with i.
func (i Invitation) Check() error {
	var errs []error
	for what, id := range map[string]string{"inviter": i.Inviter, "invited": i.Code} {
		if err := link.CheckID(id); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", what, err))
		}
	}
	if len(i.Endpoints) < 1 || len(i.withUpgradeNotice().Endpoints) > maxEndpoints {
		errs = append(errs, fmt.Errorf("an invitation has 1 to %d endpoints", maxEndpoints))
	}
	for _, e := range i.Endpoints {
		if err := link.CheckAddr(e); err != nil {
			errs = append(errs, fmt.Errorf("endpoint: %w", err))
		}
	}
	if len(i.Relays) > maxRelays {
		errs = append(errs, fmt.Errorf("an invitation has at most %d carriers", maxRelays))
	}
	for _, c := range i.Relays {
		if err := errors.Join(link.CheckID(c.Code), link.CheckAddr(c.Addr)); err != nil {
			errs = append(errs, fmt.Errorf("carrier: %w", err))
		}
	}
	if i.StandIn != nil {
		errs = append(errs, i.StandIn.check())
		if len(i.Relays) > 0 {
			errs = append(errs, errors.New("an invitation for a stand-in has no carriers"))
		}
	}
	if m := i.Expires.Unix() / 60; m <= 0 || m > math.MaxUint32 {
		errs = append(errs, errors.New("expiry is missing"))
	}
	return errors.Join(errs...)
}

// Encode writes i as one word of text. Two invitations that say the same have
// the same text.
func (i Invitation) Encode() (string, error) {
	if err := i.Check(); err != nil {
		return "", fmt.Errorf("invitation: %w", err)
	}
	i = i.withUpgradeNotice()
	b := append([]byte{invitationVersion}, i.Federation[:]...)
	b = putShort(b, i.Inviter)
	b = append(b, byte(len(i.Endpoints)))
	for _, e := range i.Endpoints {
		b = putShort(b, e)
	}
	b = append(append(b, i.Pin[:]...), i.Seed[:]...)
	b = putShort(b, i.Code)
	b = binary.BigEndian.AppendUint32(b, uint32(i.Expires.Unix()/60))
	if len(i.Relays) > 0 {
		b[0] = withRelays
		b = append(b, byte(len(i.Relays)))
		for _, c := range i.Relays {
			b = append(putShort(putShort(b, c.Code), c.Addr), c.Pin[:]...)
		}
	}
	if i.StandIn != nil {
		b[0] = withStandIn
		b = i.StandIn.appendTo(b)
	}
	sum := sha256.Sum256(b)
	return invitationPrefix + base64.RawURLEncoding.EncodeToString(append(b, sum[:invitationCheck]...)), nil
}

// ParseInvitation reads what Encode wrote. Space around it does not matter; any
// other change is noticed. It does not look at the clock.
func ParseInvitation(text string) (Invitation, error) {
	word, ok := strings.CutPrefix(strings.TrimSpace(text), invitationPrefix)
	if !ok || len(word) > maxInvitation {
		return Invitation{}, Invalid.Because("an invitation begins with %s", invitationPrefix)
	}
	b, err := base64.RawURLEncoding.Strict().DecodeString(word)
	if err != nil || len(b) < invitationCheck {
		return Invitation{}, Invalid.Because("the invitation is damaged")
	}
	body, check := b[:len(b)-invitationCheck], b[len(b)-invitationCheck:]
	if sum := sha256.Sum256(body); string(sum[:invitationCheck]) != string(check) {
		return Invitation{}, Invalid.Because("the invitation is damaged or not complete")
	}
	r := link.Decoder{Rest: body}
	var i Invitation
	version := r.Byte()
	if version < invitationVersion || version > withStandIn {
		return Invitation{}, Invalid.Because("the invitation is of another version")
	}
	copy(i.Federation[:], r.Take(len(i.Federation)))
	i.Inviter = r.Short()
	for range min(r.Byte(), maxEndpoints+1) {
		i.Endpoints = append(i.Endpoints, r.Short())
	}
	copy(i.Pin[:], r.Take(len(i.Pin)))
	copy(i.Seed[:], r.Take(len(i.Seed)))
	i.Code = r.Short()
	i.Expires = time.Unix(int64(r.Uint32())*60, 0).UTC()
	if version == withRelays {
		for range min(r.Byte(), maxRelays+1) {
			c := Relay{Code: r.Short(), Addr: r.Short()}
			copy(c.Pin[:], r.Take(len(c.Pin)))
			i.Relays = append(i.Relays, c)
		}
	}
	if version == withStandIn {
		i.StandIn = readStandIn(&r)
	}
	i = i.withoutUpgradeNotice()
	if !r.Done() || i.Check() != nil || (version == withRelays) != (len(i.Relays) > 0) {
		return Invitation{}, Invalid.Because("the invitation makes no sense")
	}
	return i, nil
}

// Key is the public half of the one-time key. The federation stores it, and
// never the seed.
func (i Invitation) Key() [ed25519.PublicKeySize]byte {
	return [ed25519.PublicKeySize]byte(i.oneTimeKey().Public().(ed25519.PublicKey))
}

func (i Invitation) oneTimeKey() ed25519.PrivateKey {
	seed, err := hkdf.Key(sha256.New, i.Seed[:], i.Federation[:], "SERASI invitation key v1", ed25519.SeedSize)
	if err != nil { // only a longer key than SHA-256 gives, or FIPS mode with a short secret
		panic(fmt.Sprintf("derive an invitation key: %v", err))
	}
	return ed25519.NewKeyFromSeed(seed)
}

// Sign signs msg with the one-time key of the invitation. The ledger asks for
// it, so that every member can see that the newcomer was invited.
func (i Invitation) Sign(msg []byte) [ed25519.SignatureSize]byte {
	return [ed25519.SignatureSize]byte(ed25519.Sign(i.oneTimeKey(), msg))
}
