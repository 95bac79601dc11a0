package custody

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// KeyHistory returns the events that say whose signatures count, from the charter on, and none of any case.
// Another signed file that carries them can be checked against the federation's fingerprint, as a custody file is.
func KeyHistory(ctx context.Context, l Ledger) (history json.RawMessage, err error) {
	var x ledger.Excerpt
	for whole := false; !whole && err == nil; err = cmp.Or(err, ctx.Err()) {
		err = l.View(func(v ledger.View) error {
			whole = x.Gather(v, eventsAtOnce)
			return nil
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read the ledger: %w", err)
	}
	return json.Marshal(eventsOf(x))
}

// ProvenKeys are the present and former signing keys of the members of one federation.
type ProvenKeys struct {
	Federation  string // its id, in hex
	Fingerprint string
	Of          map[domain.BalaiCode][]ed25519.PublicKey

	periods map[domain.BalaiCode]ledger.Keys
}

// Keys says when each key of a balai was valid.
func (k ProvenKeys) Keys(code domain.BalaiCode) ledger.Keys { return k.periods[code] }

var errNoHistory = domain.Invalid.Because("the history of keys in this file is missing, or was changed")

// ReplayKeys judges what KeyHistory returned under the rules of the ledger. The error is Invalid.
func ReplayKeys(history json.RawMessage) (ProvenKeys, error) {
	var b body
	if json.Unmarshal(history, &b.Events) != nil || len(b.Events) == 0 {
		return ProvenKeys{}, errNoHistory
	}
	v, _, err := ledger.ReplayExcerpt(b.excerpt())
	if errors.Is(err, ledger.ErrNewer) {
		return ProvenKeys{}, domain.Invalid.Because("this file needs a later version of the program")
	} else if err != nil {
		return ProvenKeys{}, errNoHistory
	}
	state, _ := v.Realm()
	keys := ProvenKeys{
		Federation:  state.ID.String(),
		Fingerprint: membership.Fingerprint(state.ID),
		Of:          map[domain.BalaiCode][]ed25519.PublicKey{},
		periods:     map[domain.BalaiCode]ledger.Keys{},
	}
	for _, m := range v.Members() {
		if code := domain.BalaiCode(m.Code); len(m.Sign) > 0 {
			keys.periods[code] = v.Keys(m.Code)
			keys.Of[code] = keys.periods[code].All()
		}
	}
	return keys, nil
}

// AreOf reports whether these are the keys of the federation with that fingerprint, or that whole id. The error is Invalid if it is neither.
func (k ProvenKeys) AreOf(fingerprint string) (bool, error) {
	if err := CheckFingerprint(fingerprint); err != nil {
		return false, err
	}
	return digitsOf(fingerprint)[:fingerprintDigits] == digitsOf(k.Fingerprint), nil
}
