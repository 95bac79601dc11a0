package datadir

import (
	"context"
	"crypto/ed25519"
	"crypto/subtle"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"serasi/federation/link"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/revocation"
	"serasi/replication/ledger"
)

// identityRow is the row of Settings that holds who this node is. It is part of
// backups: a balai that lost its server keeps its signing key. The raft id in it
// is not used again after a restore.
var identityRow = stored.Setting[Identity]{ID: "identity"}

// An Identity is who a node is, for ever (code, zone of the setup) and in this incarnation (raft
// id, keys). It lies sealed in node.db. Only package member changes it.
type Identity struct {
	Code        ledger.NodeID `json:"code"`
	Zone        string        `json:"zone"`
	Sign        []byte        `json:"sign"` // Ed25519 seed
	TLS         []byte        `json:"tls"`  // PEM, see link.Identity
	Raft        ledger.RaftID `json:"raft"`
	Incarnation uint32        `json:"incarnation"` // grows with each restore
	Federation  ledger.Hash   `json:"federation"`
	Advertise   string        `json:"advertise"`
	Admitted    bool          `json:"admitted"`             // a founder, or activated
	Invitation  string        `json:"invitation,omitempty"` // while waiting to be admitted
	Renew       bool          `json:"renew,omitempty"`      // this incarnation is not in the ledger yet
	Seal        []byte        `json:"seal,omitempty"`       // public sealing key that goes with Renew
	Introduced  []Peer        `json:"introduced,omitempty"` // the members to trust until the ledger lists this incarnation
	Created     time.Time     `json:"created"`
	Next        *NextKeys     `json:"next,omitempty"`      // drawn, and in the ledger or on the way there
	TLSSince    time.Time     `json:"tlsSince,omitzero"`   // zero: since it was created
	Overruled   string        `json:"overruled,omitempty"` // the setting that the operator overruled with another address
	Given       string        `json:"given,omitempty"`     // the operator's address, while it fails and a guessed one is in force
	Closed      bool          `json:"closed,omitempty"`    // nobody could dial it when that was last tried

	SignSince time.Time `json:"signSince,omitzero"` // zero: it was never rotated, or by a release before 0.7

	// Succeeds goes with Renew if the node rejoins by itself: the only incarnations that it may replace.
	Succeeds []ledger.RaftID `json:"succeeds,omitempty"`
}

// NextKeys replace the current keys as soon as the ledger has them.
type NextKeys struct {
	Sign []byte `json:"sign,omitempty"`
	TLS  []byte `json:"tls,omitempty"`
}

// KeysSince is when the signing key or the TLS key was last replaced. The members refuse the keys of an earlier backup.
func (id Identity) KeysSince() time.Time {
	if id.SignSince.After(id.TLSSince) {
		return id.SignSince
	}
	return id.TLSSince
}

// A Peer is a member as the node remembers it outside the ledger.
type Peer struct {
	Code  string   `json:"code"`
	Certs [][]byte `json:"certs"`
	Addr  string   `json:"addr"`
	Voter bool     `json:"voter"`
	Raft  string   `json:"raft"`
}

// Balai returns the code of the balai as the use cases name it.
func (id Identity) Balai() domain.BalaiCode { return domain.BalaiCode(id.Code) }

// PrivateKey returns the signing key.
func (id Identity) PrivateKey() ed25519.PrivateKey {
	if key := lastKey.Load(); key != nil && subtle.ConstantTimeCompare((*key)[:ed25519.SeedSize], id.Sign) == 1 {
		return *key
	}
	key := ed25519.NewKeyFromSeed(id.Sign)
	lastKey.Store(&key)
	return key
}

// lastKey is the key that PrivateKey derived last: deriving takes as long as signing.
var lastKey atomic.Pointer[ed25519.PrivateKey]

// PublicKey returns the public half of the signing key.
func (id Identity) PublicKey() ed25519.PublicKey { return id.PrivateKey().Public().(ed25519.PublicKey) }

// SignBytes signs a message with the signing key.
func (id Identity) SignBytes(message []byte) []byte { return ed25519.Sign(id.PrivateKey(), message) }

// RevocationSigner signs revocations as this incarnation.
func (id Identity) RevocationSigner() revocation.Signer {
	return revocation.Signer{Origin: id.Balai(), Incarnation: id.Raft.String(), Key: id.PrivateKey()}
}

// SignCommand completes a command in the node's name and signs it. A genesis keeps its version, if it has one.
func (id Identity) SignCommand(c ledger.Command) (ledger.Signed, error) {
	c.Federation, c.Actor = id.Federation, id.Code
	if c.Act != ledger.Genesis {
		c.Version = ledger.MinVersion(c.Act, c.Subject.Kind)
	} else if c.Version == 0 {
		c.Version = min(ledger.Initial, ledger.Version)
	}
	if c.ID.IsZero() {
		c.ID = NewTimedID()
	}
	return ledger.Sign(id.PrivateKey(), c)
}

// TLSKey returns the key and the certificate for the port between balai.
func (id Identity) TLSKey() (link.Identity, error) {
	key, err := link.ParseIdentity(string(id.Code), id.TLS)
	if err != nil {
		return key, fmt.Errorf("read the node's key: %w", err)
	}
	return key, nil
}

// Entry returns what the ledger lists of this node, given its public sealing key.
func (id Identity) Entry(seal []byte) (ledger.MemberIdentity, error) {
	tls, err := id.TLSKey()
	if err != nil {
		return ledger.MemberIdentity{}, err
	}
	return ledger.MemberIdentity{
		Code: id.Code,
		Sign: id.PublicKey(),
		TLS:  tls.Certificate(),
		Seal: seal,
		Raft: id.Raft,
		Addr: id.Advertise,
	}, nil
}

var errNoIdentity = errors.New("this folder holds no node yet: run serasi init, or serasi join with an invitation")

// Identity reads the identity as it is stored now.
func (f *Folder) Identity() (id Identity, err error) {
	if err = f.Setting(identityRow, &id); err == nil && id.Code == "" {
		err = errNoIdentity
	}
	return id, err
}

// SaveIdentity replaces the stored identity.
func (f *Folder) SaveIdentity(ctx context.Context, id Identity) error {
	return f.SaveSetting(ctx, identityRow, id)
}

// StoredIdentity returns the identity as it is stored now. Folder.ID stays as it was when the folder was opened.
func (f *Folder) StoredIdentity() (id Identity, err error) {
	err = f.Setting(identityRow, &id)
	return id, err
}

// SaveIdentityWith is SaveIdentity with another change in the same transaction.
func (f *Folder) SaveIdentityWith(ctx context.Context, id Identity, change func(domain.Tx) error) error {
	return f.DB.Update(ctx, func(tx domain.Tx) error {
		if err := change(tx); err != nil {
			return err
		}
		return identityRow.Put(tx, id)
	})
}

// ChangeIdentity changes the stored identity in one transaction.
func (f *Folder) ChangeIdentity(ctx context.Context, change func(*Identity)) error {
	return f.DB.Update(ctx, func(tx domain.Tx) error {
		var id Identity
		if _, err := identityRow.Get(tx, &id); err != nil {
			return err
		}
		change(&id)
		return identityRow.Put(tx, id)
	})
}
