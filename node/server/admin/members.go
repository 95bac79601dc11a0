package admin

import (
	"context"
	"encoding/json"
	"slices"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// Federation reads the ledger, and hands in what the federation officers have signed.
type Federation interface {
	List(ctx context.Context) ([]membership.Member, error)
	Realm(ctx context.Context) (membership.Realm, error)
	Estate(ctx context.Context, code domain.BalaiCode) (membership.Estate, error)
	Events(ctx context.Context, from uint64, limit int) ([]membership.Event, error)
	Head(ctx context.Context) (membership.Head, error)
	Invite(ctx context.Context, by domain.Actor, code domain.BalaiCode, hours int) (membership.Invitation, error)
	WithdrawInvitations(ctx context.Context, by domain.Actor, code domain.BalaiCode) error
	NameOfficers(ctx context.Context, by domain.Actor, signed []string) error
	Motion(ctx context.Context, m membership.Matter) (membership.Motion, error)
	Sign(ctx context.Context, by domain.Actor, m membership.Matter, s membership.Signature) (membership.Decision, error)
}

// Members returns the balai of the federation to anybody who may read the status.
func (s *Service) Members(ctx context.Context, by domain.Actor) ([]membership.Member, error) {
	if err := s.cfg.Allow(ctx, by, domain.ReadStatus); err != nil {
		return nil, err
	}
	return s.cfg.Federation.List(ctx)
}

// MembersAsAdmin is Members for the page that is only for whoever manages the node.
func (s *Service) MembersAsAdmin(ctx context.Context, by domain.Actor) ([]membership.Member, error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return nil, err
	}
	return s.cfg.Federation.List(ctx)
}

// Realm returns the officers, the voters and the open motions of the federation.
func (s *Service) Realm(ctx context.Context, by domain.Actor) (membership.Realm, error) {
	if err := s.cfg.Allow(ctx, by, domain.ReadStatus); err != nil {
		return membership.Realm{}, err
	}
	return s.cfg.Federation.Realm(ctx)
}

// Estate returns the cases and referrals for which the ledger holds a balai responsible.
func (s *Service) Estate(ctx context.Context, by domain.Actor, code domain.BalaiCode) (membership.Estate, error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return membership.Estate{}, err
	}
	return s.cfg.Federation.Estate(ctx, code)
}

// Events returns at most limit events of the ledger, beginning at the index from.
func (s *Service) Events(ctx context.Context, by domain.Actor, from uint64, limit int) ([]membership.Event, error) {
	if err := s.cfg.Allow(ctx, by, domain.ReadStatus); err != nil {
		return nil, err
	}
	return s.cfg.Federation.Events(ctx, from, limit)
}

// Head returns how far this node has followed the ledger.
func (s *Service) Head(ctx context.Context, by domain.Actor) (membership.Head, error) {
	if err := s.cfg.Allow(ctx, by, domain.ReadStatus); err != nil {
		return membership.Head{}, err
	}
	return s.cfg.Federation.Head(ctx)
}

// Invite lets one balai ask to join within some hours.
func (s *Service) Invite(ctx context.Context, by domain.Actor, code domain.BalaiCode, hours int) (membership.Invitation, error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return membership.Invitation{}, err
	}
	return s.cfg.Federation.Invite(ctx, by, code, hours)
}

// WithdrawInvitations makes this node refuse its unused invitations for a balai.
func (s *Service) WithdrawInvitations(ctx context.Context, by domain.Actor, code domain.BalaiCode) error {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return err
	}
	return s.cfg.Federation.WithdrawInvitations(ctx, by, code)
}

// NameOfficers hands in the names that officers have signed with their keys.
func (s *Service) NameOfficers(ctx context.Context, by domain.Actor, signed []string) error {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return err
	}
	return s.cfg.Federation.NameOfficers(ctx, by, signed)
}

// Motion returns what an officer signs to decide any matter.
func (s *Service) Motion(ctx context.Context, by domain.Actor, m membership.Matter) (membership.Motion, error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return membership.Motion{}, err
	}
	return s.cfg.Federation.Motion(ctx, m)
}

// Sign hands in one officer's signature on any matter. The matter takes effect once it has enough signatures.
//
// Unlike SignVerdict, it asks for no step-up, not even for a sanction. The authority is the officer's signature, which
// the caller can neither make nor change, and which the admin of any other balai could hand in as well. The threat model
// promises this to scripts, whose tokens need not have the scope for a step-up.
func (s *Service) Sign(ctx context.Context, by domain.Actor, m membership.Matter, sig membership.Signature) (membership.Decision, error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return membership.Decision{}, err
	}
	return s.cfg.Federation.Sign(ctx, by, m, sig)
}

// VerdictMotion is Motion for a verdict: a sanction against a balai, or setting the ledger's time back. The pages offer
// no other matter.
func (s *Service) VerdictMotion(ctx context.Context, by domain.Actor, m membership.Matter) (membership.Motion, error) {
	if err := s.cfg.Allow(ctx, by, domain.ManageNode); err != nil {
		return membership.Motion{}, err
	}
	if err := checkVerdict(m); err != nil {
		return membership.Motion{}, err
	}
	return s.cfg.Federation.Motion(ctx, m)
}

// SignVerdict is Sign for a verdict that a person hands in on a page. The person must have signed in again, and must
// type the code of the balai concerned. signatureJSON is the text that serasi officer sign wrote.
func (s *Service) SignVerdict(
	ctx context.Context, by domain.Actor, m membership.Matter, typedCode, signatureJSON string,
) (membership.Decision, error) {
	if err := s.cfg.Allow(ctx, by, domain.LeaveGroup); err != nil {
		return membership.Decision{}, err
	}
	var faults []domain.FieldError
	if typedCode != string(m.Code) {
		faults = append(faults, domain.FieldError{Field: "code", Words: "is not the code of that balai"})
	}
	var sig membership.Signature
	if err := json.Unmarshal([]byte(signatureJSON), &sig); err != nil {
		faults = append(faults, domain.FieldError{Field: "signature", Words: "is not a signature"})
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return membership.Decision{}, err
	}
	if err := checkVerdict(m); err != nil {
		return membership.Decision{}, err
	}
	return s.cfg.Federation.Sign(ctx, by, m, sig)
}

func checkVerdict(m membership.Matter) error {
	isSanction := slices.Contains(membership.Sanctions, m.Act)
	setsTimeBack := m == membership.Matter{Act: membership.SetBack}
	if !isSanction && !setsTimeBack {
		return domain.NotFound.Because("federation officers do not decide that")
	}
	return nil
}
