package ledger

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"
	"time"
)

// Keys are all signing keys that one member ever had. They answer the two questions that anybody may
// ask about a key: may it sign now (MaySign), and was it valid at a point of the history (ValidAt).
// The zero value is an unknown balai, and answers no.
//
// The event or date inside a signed text is only its signer's word, and a thief can backdate it. So a
// text that replaces another must pass MaySign, or be ranked by Generation.
type Keys struct {
	Standing MemberStatus
	Periods  []KeyPeriod // the oldest first
}

// A KeyPeriod is one signing key, and the part of the history in which it counts.
type KeyPeriod struct {
	Key      ed25519.PublicKey
	From     uint64 // the event that brought the key
	Until    uint64 // the event that retired it; 0 while it is current
	VoidFrom uint64 // the event from which officers voided its signatures; 0 if they did not

	Began, Ended, VoidSince Time // the times of these three events
}

// retirementGrace allows for a signer's clock that is ahead, and for the moments in which a node
// still signs with a key that the ledger has just replaced.
const retirementGrace = time.Hour

// MayAct reports whether a member with this standing may sign and connect.
func (s MemberStatus) MayAct() bool { return s == Active || s == Merged }

// CurrentKey returns the one key that may sign for m now, or nil. It is Keys.Current without the history.
func (m Member) CurrentKey() ed25519.PublicKey { return m.recentKeys().Current() }

// Current returns the one key that may sign now, or nil.
func (k Keys) Current() ed25519.PublicKey {
	if len(k.Periods) == 0 || !k.Standing.MayAct() {
		return nil
	}
	newest := k.Periods[len(k.Periods)-1]
	if newest.Until != 0 {
		return nil
	}
	return newest.Key
}

// MaySign reports whether key may sign now.
func (k Keys) MaySign(key ed25519.PublicKey) bool {
	current := k.Current()
	return current != nil && current.Equal(key)
}

// ValidAt reports whether key counts for what was signed while event was the ledger's newest.
func (k Keys) ValidAt(key ed25519.PublicKey, event uint64) bool {
	p, known := k.periodOf(key)
	retired := p.Until != 0 && event >= p.Until
	voided := p.VoidFrom != 0 && event >= p.VoidFrom
	return known && event >= p.From && !retired && !voided
}

// ValidAtTime is ValidAt for a text that carries a date and no event. A date before the key's
// admission counts as that of the admission, because a balai works while it waits for the officers.
func (k Keys) ValidAtTime(key ed25519.PublicKey, signed time.Time) bool {
	p, known := k.periodOf(key)
	retired := p.Until != 0 && At(signed) >= p.Ended.Add(retirementGrace)
	voided := p.VoidFrom != 0 && max(At(signed), p.Began) >= p.VoidSince
	return known && !retired && !voided
}

// Generation is 1 for the member's first key, 2 for the next, and 0 for a key that it never had.
func (k Keys) Generation(key ed25519.PublicKey) int {
	return 1 + slices.IndexFunc(k.Periods, func(p KeyPeriod) bool { return p.Key.Equal(key) })
}

// Signer finds the key that made a signature. Whether that key counts is for MaySign or ValidAt to say.
func (k Keys) Signer(message, signature []byte) (ed25519.PublicKey, bool) {
	for _, p := range slices.Backward(k.Periods) {
		if ed25519.Verify(p.Key, message, signature) {
			return p.Key, true
		}
	}
	return nil, false
}

// All returns the keys, the oldest first.
func (k Keys) All() (all []ed25519.PublicKey) {
	for _, p := range k.Periods {
		all = append(all, p.Key)
	}
	return all
}

func (k Keys) periodOf(key ed25519.PublicKey) (KeyPeriod, bool) {
	generation := k.Generation(key)
	if generation == 0 {
		return KeyPeriod{}, false
	}
	return k.Periods[generation-1], true
}

// recentKeys are those in the member's row, without times and voids.
func (m Member) recentKeys() Keys {
	keys := Keys{Standing: m.Standing}
	for _, span := range m.Sign {
		keys.Periods = append(keys.Periods, KeyPeriod{Key: span.Key, From: span.From, Until: span.Until})
	}
	return keys
}

// Keys returns the signing keys of a member. It reads the history for a member that has had more keys
// than its row holds. The answer stays the same while Member.Head does.
//
// The view of an excerpt numbers its events anew, so ask its keys by time and not by event.
func (v View) Keys(code NodeID) Keys {
	m, _ := v.Member(code)
	keys := m.recentKeys()
	if len(m.Sign) == keySpans {
		keys.Periods = append(v.keysBefore(code, m.Sign[0].From), keys.Periods...)
	}
	for i, p := range keys.Periods {
		keys.Periods[i].Began = v.timeOf(p.From)
		keys.Periods[i].Ended = v.timeOf(p.Until)
	}
	v.markVoided(code, keys.Periods)
	return keys
}

func (v View) timeOf(event uint64) Time {
	e, _ := v.Event(event)
	return e.Time
}

// keysBefore returns the keys that a member had before the one that came with an event.
func (v View) keysBefore(code NodeID, event uint64) (periods []KeyPeriod) {
	v.eachCommand([]Act{Genesis, Activate, Rotate, Revoke, Leave}, func(e Event, c Command) bool {
		if c.Act != Genesis && c.Subject != MemberSubject(code) {
			return true
		}
		key := newSigningKey(c, code)
		retires := key != nil || c.Act == Revoke || c.Act == Leave
		if last := len(periods) - 1; retires && last >= 0 && periods[last].Until == 0 {
			periods[last].Until = e.N
		}
		if key != nil && e.N < event {
			periods = append(periods, KeyPeriod{Key: key, From: e.N})
		}
		return e.N < event
	})
	return periods
}

// newSigningKey returns the key that the genesis, or a command about a member, gives that member, or nil.
func newSigningKey(c Command, code NodeID) ed25519.PublicKey {
	switch b := c.Body.(type) {
	case *GenesisBody:
		charter, _ := DecodeCharter(b.Core) // the ledger has accepted it
		for _, founder := range charter.Founders {
			if founder.Code == code {
				return founder.Sign
			}
		}
	case *ActivateBody:
		return b.Entry.Sign
	case *RotateBody:
		if b.Use == ForSigning {
			return b.Key
		}
	}
	return nil
}

// eachCommand calls f for the events of some acts, the oldest first, until f returns false. It decodes no others.
func (v View) eachCommand(acts []Act, f func(Event, Command) bool) {
	v.r.Scan(row(rowEvent), nil, func(key, value []byte) bool {
		stored := value[len(Hash{}):]
		if act, _, _ := peek(stored); !slices.Contains(acts, act) {
			return true
		}
		e, c, err := decodeEvent(stored)
		e.N = binary.BigEndian.Uint64(key[1:])
		return err != nil || f(e, c)
	})
}
