package member

import (
	"bytes"
	"context"

	"serasi/federation/link"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/replication/ledger"
)

// After a rotation the ledger lists the new TLS certificate and the previous one. Only the rotating node
// needs the previous one: it may be switched off for weeks before it learns that the ledger took the new key.
// So that node ends the previous key itself, once it runs with the new one. Members apply events in order,
// so each has the new key before it drops the previous.
//
// It takes two ordinary rotations, which every release and every ledger version obeys:
//
//	new, previous  ->  second, new  ->  new, second
//
// "second" is another certificate of the new key. The last step puts the certificate in use first again,
// where the next rotation keeps it.

// previousTLSKey returns the certificate of another key that still speaks for a member, or nil.
func previousTLSKey(m ledger.Member) []byte {
	if len(m.TLS) < 2 {
		return nil
	}
	newest, _ := link.CheckCertificate(string(m.Code), m.TLS[0]) // what cannot be read equals no key
	previous, _ := link.CheckCertificate(string(m.Code), m.TLS[1])
	if newest == previous {
		return nil
	}
	return m.TLS[1]
}

// watchPreviousTLSKey keeps looking, because the ledger here may lack the rotation at the start.
func (rt *FederationRuntime) watchPreviousTLSKey() {
	var checked uint64
	for turn := range rt.folder.Changes.Every(rt.done, rt.retryInterval(), nil) {
		serial := rt.ledger.PresentSerial()
		if serial == checked {
			continue
		}
		if err := rt.endPreviousTLSKey(rt.done); err != nil {
			rt.log.Info("the previous TLS key has not ended yet", "err", err)
			turn.AgainIf(true)
			continue
		}
		checked = serial
	}
}

// endPreviousTLSKey takes the steps that are left. Each names the state that it follows, so callers may race.
func (rt *FederationRuntime) endPreviousTLSKey(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, proposeTimeout)
	defer cancel()
	for {
		var self ledger.Member
		rt.ledger.Present(func(v ledger.View) { self, _ = v.Member(rt.id.Code) })
		certificate, err := rt.nextCertificate(self)
		if certificate == nil {
			return err
		}
		result, err := rt.propose(ctx, ledger.Command{
			Act:     ledger.Rotate,
			Subject: ledger.MemberSubject(self.Code),
			Prev:    self.Head,
			Body:    &ledger.RotateBody{Use: ledger.ForTLS, Key: certificate},
		})
		switch {
		case err != nil:
			return err
		case result.Refused == ledger.NotRefused:
		case result.Refused != ledger.MovedOn:
			return refusal(result.Refused)
		case !loop.Pause(ctx, rt.retryInterval()/5, nil):
			return domain.Unavailable.Because("the federation did not take it now: %s", result.Refused)
		}
	}
}

// nextCertificate returns what the next step lists, or nil if this node has no step to take.
func (rt *FederationRuntime) nextCertificate(self ledger.Member) ([]byte, error) {
	if len(self.TLS) < 2 || self.Raft != rt.id.Raft || !bytes.Equal(self.CurrentKey(), rt.signKey) {
		return nil, nil
	}
	ended := previousTLSKey(self) == nil
	switch {
	case ended && bytes.Equal(self.TLS[1], rt.tlsCert):
		return rt.tlsCert, nil
	case ended || !bytes.Equal(self.TLS[0], rt.tlsCert):
		return nil, nil
	}
	key, err := rt.id.TLSKey()
	if err != nil {
		return nil, err
	}
	return key.SecondCertificate()
}
