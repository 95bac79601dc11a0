package member

import (
	"crypto/ed25519"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// historyCache keeps the answers for which the ledger's history was read.
type historyCache struct {
	keys     sync.Map // domain.BalaiCode -> cachedKeys
	sittings atomic.Pointer[cachedSittings]
}

type cachedKeys struct {
	head ledger.Hash // of the member
	keys ledger.Keys
}

// Keys returns the signing keys of a balai, which say whether a signature counts. Callers share the result.
// It is empty while this node's ledger does not know the balai.
func (m *Member) Keys(code domain.BalaiCode) (keys ledger.Keys) {
	err := m.ledger.View(func(v ledger.View) error {
		balai, known := v.Member(ledger.NodeID(code))
		if !known {
			return nil
		}
		if cached, found := m.history.keys.Load(code); found && cached.(cachedKeys).head == balai.Head {
			keys = cached.(cachedKeys).keys
			return nil
		}
		keys = v.Keys(balai.Code)
		m.history.keys.Store(code, cachedKeys{balai.Head, keys})
		return nil
	})
	if err != nil {
		m.log.Debug("the keys of a balai cannot be read", "err", err)
	}
	return keys
}

// LetterKeys returns the keys among which the signer of a letter is found. This node's own letters
// can be checked before it is admitted.
func (m *Member) LetterKeys(code domain.BalaiCode) []ed25519.PublicKey {
	keys := m.Keys(code).All()
	if code == m.id.Balai() {
		keys = append(keys, m.id.PublicKey())
	}
	return keys
}

// KeyValidAt is Keys.ValidAtTime for a package that does not know the ledger.
func (m *Member) KeyValidAt(code domain.BalaiCode, key ed25519.PublicKey, signed time.Time) bool {
	return m.Keys(code).ValidAtTime(key, signed)
}
