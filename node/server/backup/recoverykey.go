package backup

import (
	"context"
	"crypto/subtle"
	"sync"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/recoverykey"
)

// typedBackRow is the row of Settings that says which recovery key was last typed back from paper.
var typedBackRow = stored.Setting[typedBack]{ID: "recovery key typed back"}

type typedBack struct {
	Fingerprint string    `json:"fingerprint"`
	At          time.Time `json:"at"`
}

// escrowState remembers for which recovery key this run of the node has stored the root key.
type escrowState struct {
	sync.Mutex
	recipient string
}

// escrowRootKey makes sure that the recovery key in force also opens the data folder.
func (s *Service) escrowRootKey() error {
	s.escrow.Lock()
	defer s.escrow.Unlock()
	recipient, err := s.Recipient()
	if err != nil || recipient == s.escrow.recipient {
		return err
	}
	if err := s.folder.EscrowRootKey(recipient); err != nil {
		return err
	}
	s.escrow.recipient = recipient
	return nil
}

// KeyTypedBack returns when the recovery key in force was last typed back from paper, or zero.
func (s *Service) KeyTypedBack(context.Context) (time.Time, error) {
	recipient, err := s.Recipient()
	if err != nil {
		return time.Time{}, err
	}
	var last typedBack
	if err := s.folder.Setting(typedBackRow, &last); err != nil || last.Fingerprint != KeyFingerprint(recipient) {
		return time.Time{}, err
	}
	return last.At, nil
}

// RecoveryKey describes the recovery key in force. It is zero while there is none.
func (s *Service) RecoveryKey(ctx context.Context, by domain.Actor) (key health.RecoveryKey, err error) {
	if err := s.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return key, err
	}
	recipient, answer, err := s.expectedAnswer()
	if err != nil || recipient == "" {
		return key, err
	}
	key.Fingerprint = KeyFingerprint(recipient)
	if key.Challenge, err = recoverykey.SealFor(recipient, answer); err != nil {
		return key, err
	}
	key.TypedBack, err = s.KeyTypedBack(ctx)
	return key, err
}

func (s *Service) expectedAnswer() (recipient string, answer []byte, err error) {
	if recipient, err = s.Recipient(); err != nil {
		return "", nil, err
	}
	answer, err = s.folder.DB.Secret("recovery key challenge "+KeyFingerprint(recipient), 32)
	return recipient, answer, err
}

// ProveRecoveryKey records that somebody has decrypted the challenge with the key as typed from paper.
// The key itself never reaches the node.
func (s *Service) ProveRecoveryKey(
	ctx context.Context, by domain.Actor, proof health.RecoveryKeyProof,
) (key health.RecoveryKey, err error) {
	if err := s.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return key, err
	}
	recipient, answer, err := s.expectedAnswer()
	if err != nil {
		return key, err
	}
	if recipient == "" || subtle.ConstantTimeCompare(answer, proof.Answer) != 1 {
		return key, domain.JoinFieldErrors(domain.FieldError{Field: "answer", Words: "this is not the recovery key in force"})
	}
	if err := s.escrowRootKey(); err != nil { // people will rely on this sheet alone from now on
		return key, err
	}
	typed := typedBack{Fingerprint: KeyFingerprint(recipient), At: s.folder.Clock().UTC()}
	if err := s.folder.Record(ctx, by.Did("check backup key", "")); err != nil {
		return key, err
	}
	if err := s.folder.SaveSetting(ctx, typedBackRow, typed); err != nil {
		return key, err
	}
	return s.RecoveryKey(ctx, by)
}
