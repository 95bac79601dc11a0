package member

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"fmt"
	"slices"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// A node replaces a key in three durable steps. After a crash it goes on with the next.
//
//  1. rotate draws the key and stores it as Identity.Next.
//  2. The ledger takes the key.
//  3. adoptKeys sees it there, makes it the current key, and has the node open again.
//
// Then the node ends its previous TLS key: see previouskey.go.

// Rotate replaces one key of the node: sign, tls or seal.
func (m *Member) Rotate(ctx context.Context, by domain.Actor, use string) (out membership.Membership, err error) {
	c, err := m.authorize(ctx, by, domain.ManageNode)
	if err != nil {
		return out, err
	}
	if use != "sign" && use != "tls" && use != "seal" {
		return out, domain.JoinFieldErrors(domain.FieldError{Field: "use", Words: "must be sign, tls or seal"})
	}
	if err := m.record(ctx, by, "rotate "+use); err != nil {
		return out, err
	}
	if use == "seal" {
		err = c.rotateSealKey(ctx)
	} else {
		err = c.rotate(ctx, use)
	}
	if err != nil {
		return out, err
	}
	return c.membership()
}

// rotateSealKey waits a while for the ledger to take the key, so that the caller sees the new fingerprint.
// Without a leader the key stays in the outbox.
func (rt *FederationRuntime) rotateSealKey(ctx context.Context) error {
	inForce := func() (id ledger.KeyID, err error) {
		err = rt.ledger.View(func(v ledger.View) error {
			self, _ := v.Member(rt.id.Code)
			id = self.SealKey()
			return nil
		})
		return id, err
	}
	news, unsubscribe := rt.ledger.Subscribe()
	defer unsubscribe()
	former, err := inForce()
	if err != nil {
		return err
	}
	if err := rt.deps.Handoffs.RotateKey(ctx); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, proposeTimeout)
	defer cancel()
	for rt.ledger.Status().Leader != "" {
		present, err := inForce()
		if err != nil {
			return err
		}
		if present != former {
			return nil
		}
		select {
		case <-news:
		case <-ctx.Done():
			return nil
		}
	}
	return nil
}

// RotateIfOld replaces a TLS key that is a year old.
func (m *Member) RotateIfOld(ctx context.Context) error {
	c := m.Connection()
	id, err := m.folder.Identity()
	if err != nil || c == nil || !rotationIsDue(domain.Elapsed(m.clock(), tlsSince(id)), c.peers()) {
		return err
	}
	m.log.Info("the TLS key is a year old and is replaced")
	return c.rotate(ctx, "tls")
}

// rotationIsDue waits up to 90 days for a member that is away. That member learns the new keys from one
// whose key it still knows, and balai that began together would otherwise all rotate in the same week.
func rotationIsDue(age time.Duration, peers []federation.Peer) bool {
	const day = 24 * time.Hour
	due := 365 * day
	if slices.ContainsFunc(peers, func(p federation.Peer) bool { return p.State == federation.Away }) {
		due += 90 * day
	}
	return age >= due
}

func tlsSince(id datadir.Identity) time.Time {
	if id.TLSSince.IsZero() {
		return id.Created
	}
	return id.TLSSince
}

// rotate draws a key, unless one waits already, and brings it to the ledger.
func (rt *FederationRuntime) rotate(ctx context.Context, use string) error {
	if rt.reopening.Load() {
		return domain.Unavailable.Because("the node is about to open again; ask in a moment")
	}
	var next datadir.NextKeys
	err := rt.folder.ChangeIdentity(ctx, func(id *datadir.Identity) {
		if id.Next == nil {
			id.Next = &datadir.NextKeys{}
		}
		switch {
		case use == "sign" && len(id.Next.Sign) == 0:
			id.Next.Sign = newSigningKey()
		case use == "tls" && len(id.Next.TLS) == 0:
			id.Next.TLS, _ = newTLSKey(id.Code) // reading it below reports a failure
		}
		next = *id.Next
	})
	if err != nil {
		return err
	}
	body := &ledger.RotateBody{Use: ledger.ForSigning}
	if use == "tls" {
		tls, err := link.ParseIdentity(string(rt.id.Code), next.TLS)
		if err != nil {
			return fmt.Errorf("read the next key: %w", err)
		}
		body.Use, body.Key = ledger.ForTLS, tls.Certificate()
	} else {
		key := ed25519.NewKeyFromSeed(next.Sign)
		body.Key, body.Proof = key.Public().(ed25519.PublicKey), ledger.ProveKey(key, rt.id.Federation, rt.id.Code)
	}
	err = rt.announce(ctx, rt.id.Code, ledger.Rotate, body)
	if err != nil && rt.ledgerLists(body.Key) { // the yearly rotation and an admin drew the same key
		return nil
	}
	return err
}

// ledgerLists reports whether key is the node's newest signing key or TLS certificate in the ledger.
func (rt *FederationRuntime) ledgerLists(key []byte) bool {
	var self ledger.Member
	rt.ledger.Present(func(v ledger.View) { self, _ = v.Member(rt.id.Code) })
	return len(self.TLS) > 0 && (bytes.Equal(self.TLS[0], key) || bytes.Equal(self.SignKey(), key))
}

// adoptKeys makes the next keys the current ones as soon as the ledger here has them.
// trustMembers calls it whenever the ledger moves.
func (rt *FederationRuntime) adoptKeys(members []ledger.Member) error {
	if rt.reopening.Load() {
		return nil
	}
	var self ledger.Member
	for _, m := range members {
		if m.Code == rt.id.Code {
			self = m
		}
	}
	if len(self.TLS) == 0 || bytes.Equal(self.SignKey(), rt.signKey) && bytes.Equal(self.TLS[0], rt.tlsCert) {
		return nil
	}
	id, err := rt.folder.Identity()
	if err != nil {
		return err
	}
	if promoteKeys(&id, self, rt.clock()) {
		err = rt.folder.ChangeIdentity(context.WithoutCancel(rt.done), func(id *datadir.Identity) { promoteKeys(id, self, rt.clock()) })
	}
	inUse := bytes.Equal(id.PublicKey(), rt.signKey) && bytes.Equal(certificateOf(id.Code, id.TLS), rt.tlsCert)
	if err == nil && !inUse { // also after a crash between storing the keys and opening again
		rt.reopen("it has a new key")
	}
	return err
}

// promoteKeys makes those next keys current that the ledger lists for self, and
// reports whether there were any.
func promoteKeys(id *datadir.Identity, self ledger.Member, now time.Time) (changed bool) {
	if id.Next == nil {
		return false
	}
	if len(id.Next.Sign) > 0 && bytes.Equal(self.SignKey(), ed25519.NewKeyFromSeed(id.Next.Sign).Public().(ed25519.PublicKey)) {
		id.Sign, id.SignSince, id.Next.Sign, changed = id.Next.Sign, now.UTC(), nil, true
	}
	if cert := certificateOf(id.Code, id.Next.TLS); cert != nil && len(self.TLS) > 0 && bytes.Equal(self.TLS[0], cert) {
		id.TLS, id.TLSSince, id.Next.TLS, changed = id.Next.TLS, now.UTC(), nil, true
	}
	if len(id.Next.Sign)+len(id.Next.TLS) == 0 {
		id.Next = nil
	}
	return changed
}

// certificateOf returns the certificate of a TLS key, or nil if the key is unreadable.
func certificateOf(code ledger.NodeID, key []byte) []byte {
	tls, err := link.ParseIdentity(string(code), key)
	if err != nil {
		return nil
	}
	return tls.Certificate()
}

// reopen has the node close and open again. It first lets the caller send its answer,
// and gives the others ten seconds to learn the news, so that none turns the node away.
func (rt *FederationRuntime) reopen(why string) {
	if !rt.reopening.CompareAndSwap(false, true) {
		return
	}
	event := rt.ledger.Status().Event
	rt.folder.ForgetStart()
	rt.workers.Go(func() {
		ctx, cancel := context.WithTimeout(rt.done, 10*time.Second)
		defer cancel()
		for loop.Pause(ctx, rt.retryInterval()/5, nil) {
			if rt.knownToOthers(event) {
				break
			}
		}
		if rt.done.Err() == nil {
			rt.deps.StopNode(fmt.Errorf("%s: %w", why, ErrAgain))
		}
	})
}

// knownToOthers reports whether all connected members have an event.
func (rt *FederationRuntime) knownToOthers(event uint64) bool {
	return !slices.ContainsFunc(rt.peers(), func(p federation.Peer) bool {
		return p.State == federation.Connected && p.Position.Event < event
	})
}
